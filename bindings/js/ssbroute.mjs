// The oracle of SQL Server Service Broker routing. ssbroute.d.ts says what each function takes and gives.
//
// All of it is ssbroute.wasm, the library's C interface (bindings/c/ssbroute.h) compiled to WebAssembly; here
// texts go into its memory and come back.

const url = new URL('ssbroute.wasm', import.meta.url);

// Bytes, not a stream: a server need not know the type of .wasm.
async function bytesOf(file) {
    if (file.protocol === 'file:') {
        // By a name that bundlers for browsers do not follow.
        const files = 'node:fs/promises';
        const { readFile } = await import(/* webpackIgnore: true */ /* @vite-ignore */ files);
        return readFile(file);
    }
    const response = await fetch(file);
    if (!response.ok) throw new Error(`${file}: ${response.status} ${response.statusText}`);
    return response.arrayBuffer();
}

const module = await WebAssembly.compile(await bytesOf(url));
const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

// --- what the module asks of its surroundings ---

const imports = {
    env: { emscripten_notify_memory_growth() {} },
    wasi_snapshot_preview1: {
        clock_time_get(_clock, _precision, place) {
            new DataView(wasm.memory.buffer).setBigUint64(place, BigInt(Date.now()) * 1_000_000n, true);
            return 0;
        },
        // There are no variables of an environment.
        environ_sizes_get(count, size) {
            const view = new DataView(wasm.memory.buffer);
            view.setUint32(count, 0, true);
            view.setUint32(size, 0, true);
            return 0;
        },
        environ_get() {
            return 0;
        },
        proc_exit(status) {
            throw new Error(`ssbroute.wasm ended with ${status}`);
        },
    },
};

let wasm;
// The oracle that was asked last, with its options.
let oracle;

function start(instance) {
    wasm = instance.exports;
    wasm._initialize();
    oracle = { options: null, handle: 0 };
}

start(await WebAssembly.instantiate(module, imports));

// --- texts ---

// Copies arguments into the module's memory for the length of one call.
class Arguments {
    #allocated = [];

    /** The C arguments for a number, a text, or a list of files. */
    of(value) {
        if (typeof value === 'number') return [value];
        return Array.isArray(value) ? this.#files(value) : this.#content(value);
    }

    free() {
        for (const place of this.#allocated) wasm.free(place);
    }

    // Address and size of a text or of bytes, followed by a zero byte. A UTF-16 code unit takes three bytes at most.
    #content(content) {
        const isText = typeof content === 'string';
        const capacity = (isText ? 3 : 1) * content.length + 1;
        const place = wasm.malloc(capacity);
        if (place === 0) throw new RangeError('the input does not fit in memory');
        this.#allocated.push(place);
        const memory = new Uint8Array(wasm.memory.buffer, place, capacity);
        if (!isText) memory.set(content);
        const size = isText ? encoder.encodeInto(content, memory).written : content.length;
        memory[size] = 0;
        return [place, size];
    }

    // Address and length of an array of ssbroute_file.
    #files(files) {
        const fields = files.flatMap(({ strings, content }) => [...strings.map((text) => this.#content(text)[0]), ...this.#content(content)]);
        const structs = new DataView(new ArrayBuffer(4 * fields.length));
        fields.forEach((field, index) => structs.setUint32(4 * index, field, true));
        return [this.#content(new Uint8Array(structs.buffer))[0], files.length];
    }
}

function read(place, size) {
    return decoder.decode(new Uint8Array(wasm.memory.buffer, place, size));
}

function readToZero(place) {
    return read(place, new Uint8Array(wasm.memory.buffer).indexOf(0, place) - place);
}

/** Input that cannot be used, or a question that cannot be answered. */
export class SsbrouteError extends Error {
    constructor(message, where = '') {
        super(message);
        this.name = 'SsbrouteError';
        this.where = where;
    }
}

const done = 0;

function take(result) {
    const text = read(wasm.ssbroute_result_text(result), wasm.ssbroute_result_size(result));
    const where = readToZero(wasm.ssbroute_result_where(result));
    const status = wasm.ssbroute_result_status(result);
    wasm.ssbroute_result_free(result);
    if (status !== done) throw new SsbrouteError(text, where);
    return text;
}

// The answer of a function of the C interface, which takes each text as its place and its size.
function call(name, ...args) {
    const copies = new Arguments();
    const result = wasm[name](...args.flatMap((one) => copies.of(one)));
    copies.free();
    return take(result);
}

// --- questions ---

// What breaks off in the middle, as where memory ends, leaves the module in no known state: it starts anew.
function answer(question) {
    try {
        return question();
    } catch (fault) {
        if (fault instanceof SsbrouteError) throw fault;
        start(new WebAssembly.Instance(module, imports));
        throw new SsbrouteError(`no answer: ${fault.message}`);
    }
}

function json(value) {
    try {
        return JSON.stringify(value) ?? 'null';
    } catch (fault) {
        throw new SsbrouteError(`the input cannot be converted to JSON: ${fault.message}`);
    }
}

// A text is taken as it is.
function textOf(value) {
    return typeof value === 'string' ? value : json(value);
}

// Questions often come with the same options.
function oracleWith(options) {
    if (oracle.options === options) return oracle.handle;
    const handle = wasm.malloc(4);
    try {
        call('ssbroute_oracle_new', options, handle);
        wasm.ssbroute_oracle_free(oracle.handle);
        oracle = { options, handle: new DataView(wasm.memory.buffer).getUint32(handle, true) };
    } finally {
        wasm.free(handle);
    }
    return oracle.handle;
}

function askOracle(name, scenario, options, ...more) {
    const texts = [scenario, ...more].map(textOf);
    const ofOracle = json(options);
    return answer(() => call(name, oracleWith(ofOracle), ...texts));
}

function checkedFile(file, index) {
    const { name, server, folder, content: given, ...unknown } = file ?? {};
    const content = given instanceof ArrayBuffer ? new Uint8Array(given) : given;
    const check = (isValid, member, problem) => {
        if (!isValid) throw new SsbrouteError(`/${index}/${member}: ${problem}`, `/${index}/${member}`);
    };
    check(typeof name === 'string', 'name', 'expected a string');
    check(typeof (server ?? '') === 'string', 'server', 'expected a string');
    check(typeof (folder ?? '') === 'string', 'folder', 'expected a string');
    check(typeof content === 'string' || content instanceof Uint8Array, 'content', 'expected a string, a Uint8Array or an ArrayBuffer');
    for (const member of Object.keys(unknown)) check(false, member, 'unknown member; a file has name, server, folder and content');
    return { strings: [name, server ?? '', folder ?? ''], content };
}

// Any other array is JSON, such as rows of sys.routes.
const isFileList = (value) => Array.isArray(value) && value.some((one) => one?.content !== undefined);

function askAbout(name, value, options) {
    const question = isFileList(value) ? [`${name}_files`, value.map(checkedFile)] : [name, textOf(value)];
    const optionsText = json(options);
    return JSON.parse(answer(() => call(...question, optionsText)));
}

// --- the interface ---

export const version = readToZero(wasm.ssbroute_version());

export function decide(scenario, options = {}) {
    return JSON.parse(askOracle('ssbroute_decide', scenario, options));
}

export function explain(scenario, options = {}) {
    return JSON.parse(askOracle('ssbroute_explain', scenario, options));
}

export function checkDecision(scenario, outcome, options = {}) {
    return JSON.parse(askOracle('ssbroute_check_decision', scenario, options, outcome));
}

export function follow(scenario, options = {}) {
    const { picks, outcome, ...ofOracle } = options ?? {};
    return JSON.parse(askOracle('ssbroute_follow', scenario, ofOracle, { picks, outcome }));
}

export function picture(scenario, options = {}) {
    const { picks, outcome, format, ...ofOracle } = options ?? {};
    return askOracle('ssbroute_picture', scenario, ofOracle, { picks, outcome, format });
}

export function importSql(text, options = {}) {
    return askAbout('ssbroute_import_sql', text, options);
}

export function emitSql(tables, options = {}) {
    return askAbout('ssbroute_emit_sql', tables, options);
}

export function lint(tables, options = {}) {
    return askAbout('ssbroute_lint', tables, options);
}

export function where(tables, options = {}) {
    return askAbout('ssbroute_where', tables, options);
}

export function rules() {
    return JSON.parse(answer(() => call('ssbroute_rules')));
}
