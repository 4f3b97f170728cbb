// Types of the npm package ssbroute. The formats follow spec/schema. A null member is equivalent to an absent one.

// --- scenarios ---

/** A row of `sys.routes`. */
export interface Route {
    name: string;
    /** The service that the route leads to, compared byte by byte. If absent, the route matches any service. */
    remote_service_name?: string | null;
    /** The identifier of the database that the route leads to. If absent, the route matches any identifier. */
    broker_instance?: string | null;
    /** The expiration time (RFC 3339, UTC by default). If absent, the route never expires. */
    lifetime?: string | null;
    /** `LOCAL`, `TRANSPORT`, or `TCP://host:port`. */
    address: string;
    mirror_address?: string | null;
    /** Columns that do not affect routing. */
    route_id?: number | null;
    principal_id?: number | null;
}

export interface Database {
    name: string;
    service_broker_guid?: string | null;
    /** Defaults to true. */
    is_broker_enabled?: boolean | null;
    services?: string[] | null;
    routes?: Route[] | null;
}

export interface Instance {
    is_message_forwarding_enabled?: boolean | null;
    /** The network addresses that resolve to this instance. */
    addresses?: string[] | null;
    /** The services for which a request to the dynamic routing service is pending. */
    pending_route_requests?: string[] | null;
    /** Must include `msdb`. */
    databases: Database[];
}

export interface Message {
    /** The sending database. If absent, the message arrived from outside the instance. */
    origin_database?: string | null;
    /** Defaults to `initiator`. */
    sent_by?: 'initiator' | 'target' | null;
    to_service_name: string;
    to_broker_instance?: string | null;
    conversation_begun_at?: string | null;
}

/** One routing decision: the state of an instance and a message. */
export interface Scenario {
    /** The time of the decision. Required if a route has a lifetime. */
    now?: string | null;
    instance: Instance;
    message: Message;
}

// --- answers ---

/** Answers to readings (questions that the documentation leaves open), by id: `{"absent-service-outgoing": "drop"}`. `rules()` lists them. */
export type Readings = Record<string, string>;

export type Outcome =
    | { outcome: 'deliver'; database: string }
    | { outcome: 'send' | 'forward'; address: string; mirror_address?: string }
    | { outcome: 'delay'; route_requested?: true }
    | { outcome: 'drop' };

/** An outcome that requires non-preferred answers to readings. `readings` is a minimal set of such answers. */
export type ContestedOutcome = Outcome & { readings: Readings };

export interface Answer {
    permitted: Outcome[];
    contested: ContestedOutcome[];
}

/** A rule that was applied, and its result. */
export interface TraceStep {
    rule: string;
    /** The database whose routing table is used. */
    table?: string;
    /** Routes that were ignored because they have expired. */
    expired?: string[];
    routes?: string[];
    chosen?: string;
    database?: string;
    address?: string;
    mirror_address?: string;
    /** At LOOP-1, the broker identifier that the message takes from its route. */
    identifier?: string;
    reason?: string;
}

/** A route that was in scope but was not chosen. */
export interface WhyNot {
    /** The database that contains the route. */
    table: string;
    route: string;
    /** The first rule that eliminated it. */
    rule: string;
    /** A description of the values that were compared. */
    because: string;
}

export interface Explanation {
    trace: TraceStep[];
    why_not: WhyNot[];
    /** What `sys.transmission_queue` shows while the message waits, if known. */
    transmission_status?: { number: number; meaning: string };
}

export interface ExplainedAnswer {
    permitted: (Outcome & Explanation)[];
    contested: (ContestedOutcome & Explanation)[];
}

export interface OracleOptions {
    /** Overrides the preferred answers to readings. */
    readings?: Readings | null;
    /** Set to false to omit contested outcomes. */
    contested?: boolean | null;
    /** Reject a message with more possible paths than this. Defaults to 1,000,000. */
    ways?: number | null;
    /** `explain` rejects an answer if the number of outcomes times the number of routes exceeds this. Defaults to 250,000. */
    explanations?: number | null;
}

/** Returns the permitted outcomes, and the contested ones that require a different reading of the documentation. */
export function decide(scenario: Scenario | string, options?: OracleOptions): Answer;

/** Like `decide`, with the rules behind each outcome and the reason that each other route was eliminated. */
export function explain(scenario: Scenario | string, options?: OracleOptions): ExplainedAnswer;

export interface DecisionVerdict {
    /** Whether the outcome is permitted or tolerated. */
    passed: boolean;
    verdict: 'permitted' | 'tolerated' | 'contested' | 'not permitted';
    /** Why the outcome is tolerated. */
    reason?: string;
    /** The fewest changes to the readings that would permit a contested outcome. */
    permitted_under?: Readings;
    /** For a failure, the id of a convention that the scenario depends on. */
    convention?: string;
    /** For a failure, the expected outcomes and steps. The wording can change. */
    explanation?: string;
}

export interface CheckOptions extends OracleOptions {
    /** Set to true to fail outcomes that are only tolerated. */
    optional?: boolean | null;
}

/** Judges the outcome that a router chose. A wrong outcome does not throw: check `passed`. */
export function checkDecision(scenario: Scenario | string, outcome: Outcome | string, options?: CheckOptions): DecisionVerdict;

/** A choice that the documentation leaves to the server. */
export interface Choice {
    rule: string;
    /** Routes, databases or identifiers by name, or descriptions of how to continue. */
    alternatives: string[];
    /** The index of the alternative taken. */
    pick: number;
}

export interface WayOptions {
    readings?: Readings | null;
    /** The index of the alternative to take at each choice. Defaults to the first. */
    picks?: number[] | null;
    /** Instead of `picks`: a permitted outcome to find a path to. */
    outcome?: Outcome | null;
}

/** One path through the rules. */
export interface Way extends Explanation {
    outcome: Outcome;
    choices: Choice[];
}

/** Follows one path under the preferred answers to the readings. A pick that is out of range is an error. */
export function follow(scenario: Scenario | string, options?: WayOptions): Way;

/** SVG, Mermaid or Graphviz. */
export type PictureFormat = 'svg' | 'mmd' | 'dot';

/** Draws the path that `follow` takes. */
export function picture(scenario: Scenario | string, options?: WayOptions & { format?: PictureFormat | null }): string;

// --- routing tables ---

/** A remark about the input. Lines and columns count from 1. */
export interface Remark {
    file: string;
    line: number;
    column: number;
    severity: 'note' | 'warning' | 'error';
    message: string;
    /** A part of the input was left out, although it could affect an answer. */
    is_omission?: boolean;
    /** True for a warning that never fails a check. */
    is_advisory?: boolean;
}

/** The instances that scripts and exports describe. */
export interface Import {
    /** The version of the format. Releases before 0.13.0 did not write it. */
    ssbroute_import?: 1 | null;
    instances: { name: string; instance: Instance }[];
    /** Messages that scripts would send, and those that wait in `sys.transmission_queue`. */
    messages?: (Message & { instance?: string | null; from_service_name?: string | null; transmission_status?: string | null })[] | null;
    reported?: Remark[] | null;
}

/** A file in memory. */
export interface InputFile {
    /** Its path, by which messages, projects and `:r` refer to it. A `.md` file is Markdown that contains T-SQL. */
    name: string;
    /** Text, or bytes in UTF-8 or UTF-16. */
    content: string | Uint8Array | ArrayBuffer;
    /** The server that it describes. Exports name their own. */
    server?: string | null;
    /** The folder that the user chose, if any. Unrelated files in a folder are skipped. */
    folder?: string | null;
}

export interface ReadOptions {
    /** The database to use when the input names none. */
    database?: string | null;
    /** Overrides `database` for a server that a file names, or for a file name, folder or wildcard. */
    database_for?: Record<string, string> | null;
    /** The current time, for route lifetimes. Defaults to the system clock; `where` and `lint` prefer the `now` of a scenario. */
    now?: string | null;
    /** SQLCMD variables. */
    variables?: Record<string, string> | null;
    /** Accept statements that SQL Server rejects, and skip unreadable rows. */
    lenient?: boolean | null;
}

export interface ImportOptions extends ReadOptions {
    /** The file name to use if the input is a string. */
    name?: string | null;
    /** The server name to use if the input names none. */
    instance?: string | null;
    /** Other names under which scripts connect to servers. They are not saved in the import. */
    aliases?: { host: string; server: string }[] | null;
    /** Reduce each `transmission_status` to the phrases that ssbroute recognizes. */
    redact_statuses?: boolean | null;
}

/**
 * Reads T-SQL scripts, exports of catalog views, database projects, or JSON (an import, an instance or a scenario).
 * `:r` can include only files in the list.
 */
export function importSql(input: string | InputFile[], options?: ImportOptions): Required<Import>;

/** Anything that `importSql` reads or returns, or a single instance. */
export type Tables = Import | Instance | string | InputFile[];

export interface EmitOptions extends ReadOptions {
    /**
     * Keeps the hosts in route addresses, and TRANSPORT routes.
     * False by default, so that a test copy cannot reach the original servers.
     */
    keep_hosts?: boolean | null;
}

/** A script that recreates the databases, services and routes, and a list of what T-SQL cannot express. */
export function emitSql(tables: Tables, options?: EmitOptions): { text: string; left_out: string[] };

export interface Fix {
    statement: string;
    /** `verified` means checked against the routing model and the input, not on a server. */
    grade: 'verified' | 'needs-a-value' | 'your-decision';
    /** The server and database in which to run the statement. */
    instance: string;
    database?: string;
    /** A side effect, the missing value, or the consequence. */
    note?: string;
    /** For `your-decision`: the databases that may be meant, each with its evidence, and the question to settle. */
    candidates?: string[];
    question?: string;
}

export type Leg = 'message' | 'acknowledgement' | 'reply';

/** A problem that `lint` or `where` reports. */
export interface Finding {
    id: string;
    severity: 'note' | 'warning' | 'error';
    /** The rules and readings behind it. */
    rules: string[];
    instance: string;
    database?: string;
    routes: { instance: string; database: string; route: string }[];
    /** The column of the first route that is at fault. */
    route_column?: keyof Route;
    message: string;
    advice: string;
    location?: { file: string; line: number; column: number };
    leg?: Leg;
    /** An address that matches no server in the input. */
    address?: string;
    notes?: string[];
    assumptions?: { id: string; instance: string; database?: string; message: string }[];
    fix?: Fix;
}

export interface EstateOptions extends ReadOptions {
    /** Other names for servers, such as listeners and IP addresses. */
    aliases?: { host: string; server: string }[] | null;
}

export interface LintOptions extends EstateOptions {
    /** Report routes that expire within this many days. Defaults to 7. */
    soon?: number | null;
    /** Ids of findings to omit. */
    ignore?: string[] | null;
}

/** Checks the configuration for errors and risks. */
export function lint(tables: Tables, options?: LintOptions): { findings: Finding[]; reported: Remark[]; waiting?: string };

export interface WhereOptions extends EstateOptions {
    /** Ask about this target service instead of the messages in the input. */
    to?: string | null;
    /** The sending database. By default: outside the instance, and each database that mentions the service. */
    from?: string | null;
    /** Without `from`, use only the senders that the input has messages from, or else only databases. */
    known_senders?: boolean | null;
    /** The sending service, which the return path leads to. */
    from_service?: string | null;
    identifier?: string | null;
    sent_by?: 'initiator' | 'target' | null;
    /** Overrides the preferred answers to readings. */
    readings?: Readings | null;
    /** Answer as if the verified fixes had been applied. */
    after_fixes?: boolean | null;
    /** Answer identical messages only once. */
    distinct?: boolean | null;
    /** Add a map to the result. */
    map?: PictureFormat | null;
    /** Draw only the group with this index. */
    map_group?: number | null;
    /** Add the decision behind one hop. The indexes refer to the distinct answers, as `data-answer` and `data-hop` in the SVG map do. */
    decision?: { answer: number; hop: number } | null;
}

/** The short form of a diagnostic that blocks a message. */
export interface Cause {
    id: string;
    sentence: string;
    repair?: Fix;
    advice?: string;
}

/** One outcome of one routing decision on a round trip. */
export interface Hop {
    leg: Leg;
    instance: string;
    message: Message;
    /** The database whose routes decide, and the chosen route. */
    table?: string;
    route?: string;
    result: 'passed-on' | 'delivered' | 'blocked' | 'unknown';
    address?: string;
    next_instance?: string;
    /** The receiving database. */
    database?: string;
    /** An index into the answer's diagnostics. */
    diagnostic?: number;
}

export interface MessageAnswer {
    instance: string;
    message: Message;
    from_service_name?: string;
    /** The result of the whole round trip. */
    verdict: 'arrives' | 'blocked' | 'cannot-tell';
    /** What `arrives` does not cover. */
    not_checked?: string;
    /** The outcomes on the sending server. */
    permitted: Outcome[];
    contested: ContestedOutcome[];
    /** All problems, in the order in which to fix them. */
    diagnostics: Finding[];
    /** What blocks the message on the sending server. */
    causes: Cause[];
    /** The first problem after that. */
    obstacle?: { what: Leg; instance: string; unknown_address?: string; causes: Cause[] };
    path: Hop[];
    /** Assumptions that the answer depends on but the input does not state. */
    assumptions: { id: string; instance: string; database: string; sentence: string }[];
    /** The count and age of the messages in `sys.transmission_queue` that have this answer. With `to`, of those for that service. */
    waiting?: {
        state: 'in-flight' | 'delayed' | 'backlog' | 'unknown-age' | 'copy';
        count: number;
        enqueue_time?: string;
        seconds?: number;
        sentence: string;
    };
    /** The status in `sys.transmission_queue`, and whether it agrees with the answer. */
    transmission_status?: { number?: number; agrees?: boolean; sentence: string };
}

/** The files that need a `server`, the servers that the input already has, and why the files need one. */
export interface ServerQuestion {
    files: string[];
    servers: string[];
    reason: string;
}

export interface Diagnosis {
    answers: MessageAnswer[];
    /** Messages with the same cause, largest group first: their count, and indexes into `answers`. */
    groups: { messages: number; answers: number[] }[];
    /** All fixes. Only the verified ones execute. */
    script: string;
    /** The time at which route lifetimes were evaluated. */
    now: string;
    /** The host name for each address that matches no server in the input. */
    unknown_hosts: Record<string, string>;
    /** `part_of` is the project or script that reads a skipped file. `is_server_assumed` marks the files of `server_question`. */
    files: { name: string; read_as: string; servers: string[]; is_skipped: boolean; part_of: string; is_server_assumed: boolean }[];
    /** Present if the answers assume the server of some files. */
    server_question?: ServerQuestion;
    reported: Remark[];
    /** A single server is named `(local)`. `connection_name` is the name for `sqlcmd -S`, or empty if the input gives none. */
    servers: { name: string; connection_name: string }[];
    /** Candidates for the options `to` and `from`. */
    services: { name: string; database: string }[];
    map?: string;
    /** Input for `follow` and `picture`. */
    decision?: { server: string; scenario: Scenario; picks: number[] };
}

/** Follows messages and their replies across servers, and reports what blocks them and how to fix it. */
export function where(tables: Tables, options?: WhereOptions): Diagnosis;
/** If files are refused for lack of a server, this returns the question instead of throwing. */
export function where(tables: Tables, options: WhereOptions & { ask_for_servers: true }): Diagnosis | { server_question: ServerQuestion };

// --- the specification ---

export interface Rule {
    id: string;
    /** The rule itself, or the question of a reading. */
    text: string;
    /** Explanation and sources, in plain text. */
    details: string;
}

export interface Reading extends Rule {
    answers: { answer: string; preferred: boolean }[];
}

/** Returns the specification's text for the rules, and for the readings that `decide` accepts. */
export function rules(): { rules: Rule[]; readings: Reading[] };

/** The version of ssbroute. */
export const version: string;

/** Input that cannot be used, or a question that cannot be answered. */
export class SsbrouteError extends Error {
    /** The location of the error: a file name, a JSON pointer, or a line and column. May be empty. */
    readonly where: string;
}
