// Asks the library about an estate.
import { problemOf } from '../problems.mjs';
import { isNow } from '../state.mjs';
import { listOf, today } from '../values.mjs';
import { emptyEstate, folderOf, withFiles, withOptions, withoutAlias, withoutFiles } from './state.mjs';
import { inPageWords, unnamedServer, withControlNames } from './wording.mjs';

const filledIn = (options) => Object.fromEntries(Object.entries(options).filter(([, value]) => value !== ''));

const variableLine = /^([^=\s]+)\s*=\s*(.*)$/u;
const variablesOf = (text) => Object.fromEntries(listOf(text).map((line) => line.trim().match(variableLine).slice(1)));

/** The answers for the places that could send to the target service, but that `result` does not cover. */
function otherSenders(result, where) {
    const senderOf = ({ instance, message }) => JSON.stringify([instance, message.origin_database]);
    const covered = new Set(result.answers.map(senderOf));
    return where({ known_senders: false }).answers.filter((answer) => !covered.has(senderOf(answer)));
}

/** Returns {result, otherSenders, where, lint, save}, {question} or {error}. */
function ask(ssbroute, estate) {
    const { database, now, variables, ...message } = estate.options;
    const invalid = listOf(variables).find((line) => !variableLine.test(line.trim()));
    if (invalid) return { error: { where: '/variables', message: `expected NAME=VALUE, found '${invalid}'` } };
    const files = estate.files.map(({ name, server, content }) => ({ name, content, server: server.trim(), folder: folderOf({ name }) }));
    const reading = {
        ...filledIn({ database, now: isNow(now) ? today() : now.trim() }),
        variables: variablesOf(variables),
        lenient: estate.isLenient,
        aliases: estate.aliases,
    };
    const asked = message.to !== '' && { ...filledIn(message), known_senders: true };
    const where = (more) => {
        const result = ssbroute.where(files, { ...reading, ...asked, distinct: true, ...more });
        return inPageWords(result, result.servers ?? []);
    };
    try {
        const { server_question: question, ...result } = where({ map: 'svg', ask_for_servers: true });
        if (!result.answers) return { question };
        // Further queries use the same time, even if a lifetime has passed since.
        reading.now = result.now;
        return {
            question,
            result,
            otherSenders: asked && message.from === '' ? otherSenders(result, where) : [],
            where,
            lint: () => inPageWords(ssbroute.lint(files, reading), result.servers),
            save: () => ssbroute.importSql(files, { ...reading, redact_statuses: true }),
        };
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return { error };
        throw error;
    }
}

/** How the location of an error in each option begins. */
const optionPlaces = { now: '/now', variables: '/variables', from: '--from ', from_service: '--from-service ' };

/** The library's name for a database that no file names, as in a plain SELECT * FROM sys.routes. A fix in it is never executable. */
const assumedDatabase = '(unnamed)';

/** Each one costs a diagnosis. */
const maxFileProblems = 50;

/** Whether the problem is in a file, or in the folder that it was added with. */
export const isProblemIn = ({ where }, file) => where === file.name || where.startsWith(`${file.name}:`) || where === folderOf(file);

/** The library stops at the first error, so this sets each invalid option, alias or file aside and asks again. */
function askUntilAccepted(ssbroute, estate, setAside = 0) {
    const { error, ...answer } = ask(ssbroute, estate);
    if (!error) return answer;
    const again = (changed, files = 0) => askUntilAccepted(ssbroute, changed, setAside + files);
    const message = withControlNames(error.message);
    const option = Object.keys(optionPlaces).find((name) => estate.options[name] !== '' && error.where.startsWith(optionPlaces[name]));
    if (option) {
        const { optionProblems = [], problems, unusedAliases } = again(withOptions(estate, { [option]: '' }));
        return { optionProblems: [{ ...problemOf(error), where: option, value: estate.options[option] }, ...optionProblems], problems, unusedAliases };
    }
    const alias = estate.aliases.find(({ host }) => error.where.startsWith(`${host}=`));
    if (alias) {
        const { unusedAliases = [], ...rest } = again(withoutAlias(estate, alias));
        return { ...rest, unusedAliases: [{ alias, reason: problemOf(error).message }, ...unusedAliases] };
    }
    if (estate.options.database === '' && message.includes('the Default database option')) {
        return { ...again(withOptions(estate, { database: assumedDatabase })), assumedDatabase };
    }
    if (estate.files.length === 0) return {};
    const problem = { where: error.where, message };
    const names = estate.files.filter((file) => isProblemIn(problem, file)).map(({ name }) => name);
    if (names.length === 0) return { problems: setAside === 0 ? [problem] : [] };
    const { problems = [] } = setAside < maxFileProblems ? again(withoutFiles(estate, names), 1) : {};
    return { problems: [problem, ...problems] };
}

/**
 * Returns one of these, each with the `unusedAliases`:
 * - {result, otherSenders, where, lint, save}, where the functions run further queries on the same input
 * - {question} if files need a server, with or without a result that assumes one
 * - {optionProblems} if options are invalid
 * - {problems} if files are
 * - {} if there are no files
 */
export const diagnose = (ssbroute, estate) => askUntilAccepted(ssbroute, estate);

/** The servers that a file names itself, as an export or `:connect` does. Empty if any part of it needs to be given one. */
function ownServers(ssbroute, file, read) {
    const { servers = [] } = read ?? diagnose(ssbroute, withFiles(emptyEstate, [file])).result?.files[0] ?? {};
    return servers.includes(unnamedServer) ? [] : servers;
}

/** Adds files for a host. Those that name their own server keep it. Returns {estate, others}, where `others` lists those as {name, servers}. */
export function withFilesOfHost(ssbroute, estate, files, host) {
    const { result, question } = diagnose(ssbroute, withFiles(withOptions(emptyEstate, { variables: estate.options.variables }), files));
    const read = new Map(result?.files.map((file) => [file.name, file]));
    const own = files.map((file) => (question?.files.includes(file.name) ? [] : ownServers(ssbroute, file, read.get(file.name))));
    const others = files.map(({ name }, index) => ({ name, servers: own[index] })).filter(({ servers }) => servers.length > 0);
    const isAllNamed = files.every((file, index) => own[index].length > 0 || read.get(file.name)?.is_skipped);
    return { estate: withFiles(estate, files.map((file, index) => ({ ...file, server: isAllNamed || own[index].length > 0 ? '' : host }))), others };
}
