// Removes passwords and other secrets from scripts. It follows them through variables, parameters and dynamic SQL.
import { excerptOf, groupOf, joined } from './excerpts.mjs';
import { contentOf, tokensOf } from './tokens.mjs';
import { valuesIn } from './values.mjs';

/** A plain word is valid in a string, in a comment and as an expression. */
const replacement = 'REMOVED';

const secretWord = '(?:password|passwd|passphrase|pwd|secret|(?:api|access|account|sas)_?(?:key|token))';
const secretName = new RegExp(`${secretWord}_?\\d*$|(?:^@?|_)(?:pass|pw)$|^(?:key_source|identity_value|encrypted_value)$`, 'u');

/** The positions of the secret arguments of system procedures and functions. */
const secretArguments = new Map(
    Object.entries({
        certprivatekey: [1, 2],
        decryptbyasymkey: [2],
        decryptbycert: [2],
        decryptbykeyautoasymkey: [1],
        decryptbykeyautocert: [1],
        decryptbypassphrase: [0],
        encryptbypassphrase: [0],
        pwdcompare: [0],
        pwdencrypt: [0],
        signbyasymkey: [2],
        signbycert: [2],
        sp_addapprole: [1],
        sp_adddistributor: [2],
        sp_addlinkedsrvlogin: [4],
        sp_addlogin: [1],
        sp_approlepassword: [1],
        sp_change_users_login: [3],
        sp_changedistributor_password: [0],
        sp_control_dbmasterkey_password: [1],
        sp_password: [0, 1],
        sp_setapprole: [1],
        sp_xp_cmdshell_proxy_account: [1],
    }),
);

const pattern = (source) => new RegExp(source, 'dgimu');

// In these patterns, the last group is the secret.
const passwordOption = pattern(String.raw`(?::connect|\b(?:sqlcmd|osql|bcp)\b).{0,500}?[ \t][-/]P[ \t]*("(?:[^"\n]|"")*"|\S+)`);
/** The password can come before or after the options, so everything after the share goes. */
const netUse = pattern(String.raw`\bnet(?:\.exe)?[ \t]+use\b.{0,100}?\\\\\S+[ \t]+(\S.*)`);
const connectionString = pattern(String.raw`(?:${secretWord}=|[?&]sig=|;\s*${secretWord}\s*=[ \t]*)(?!N?'|["@]|0x)(\{.*?\}|(?:(?!</)[^;\r\n])+)`);
const labeled = pattern(String.raw`\b${secretWord}:[ \t]+(\S.*)`);
const inProse = pattern(String.raw`${secretWord}[ \t]*(?:[:=]|\bis\b)[ \t]*(\S.*)`);
/** Does not depend on the tokens, which a stray apostrophe earlier in the file can shift. */
const plainLiteral = pattern(String.raw`${secretWord}\s*=\s*N?'(?![\s'+,);])((?:[^'\r\n]|'')*)'`);

// In these, the groups are the name and the value of a SQLCMD variable.
const definitions = [
    pattern(String.raw`:setvar[ \t]+(\S+)[ \t]+("(?:[^"\n]|"")*"|\S+)`),
    pattern(String.raw`<SqlCmdVariable\s+Include="([^"]*)"\s*>\s*<(?:Default)?Value>([^<]*)`),
    pattern(String.raw`<SqlCmdVariable\s+Include="([^"]*)"\s*>\s*<DefaultValue>[^<]*</DefaultValue>\s*<Value>([^<]*)`),
];
const variableLine = pattern(String.raw`^\s*([^=\s]+)\s*=(.*)$`);

const reference = /\$\(([^\s()]+)\)/gu;
/** Each level of dynamic SQL doubles its quotes, so real scripts stay far below this. */
const maxDepth = 8;

/** A T-SQL variable belongs to its file. A SQLCMD variable is shared. */
const variableKey = (name, source) => (name.startsWith('@') ? `${source} ${name}` : name).toLowerCase();

class Search {
    /** Excerpts. */
    secrets = [];
    #pending = [];
    #values = new Map();
    #calls = [];
    #procedures = new Map();

    #addSecret(value, source) {
        this.#pending.push({ excerpt: joined(value), source });
    }

    /** The value is in the file `source`, and the variable in the file `owner`. */
    #assign(name, value, source, owner = source) {
        if (secretName.test(name.toLowerCase())) this.#addSecret(value, source);
        const key = variableKey(name, owner);
        if (!this.#values.has(key)) this.#values.set(key, []);
        this.#values.get(key).push({ value, source });
    }

    addDefinitions(text, patterns, source) {
        for (const one of patterns) {
            for (const match of text.text.matchAll(one)) this.#assign(match[1], [groupOf(text, match, 2)], source);
        }
    }

    /** Skips the matches that begin in a string, which is searched on its own. */
    #addMatches(text, patterns, tokens, source) {
        const isInString = new Uint8Array(text.text.length);
        for (const { kind, from, to } of tokens) if (kind === 'string') isInString.fill(1, from, to);
        for (const one of patterns) {
            for (const match of text.text.matchAll(one)) if (!isInString[match.index]) this.#addSecret([groupOf(text, match, 1)], source);
        }
    }

    addCode(code, source, depth = 0) {
        if (depth > maxDepth) return;
        const tokens = tokensOf(code);
        this.#addMatches(code, [plainLiteral], [], source);
        this.#addMatches(code, [passwordOption, netUse, connectionString, ...(depth > 0 ? [labeled] : [])], tokens, source);
        const { assignments, calls, procedures, strings } = valuesIn(code, tokens);
        for (const { name, previous, value } of assignments) {
            const isPrivateKey = name === 'binary' && previous !== 'from';
            if (isPrivateKey || secretName.test(name)) this.#addSecret(value, source);
            else if (name.startsWith('@')) this.#assign(name, value, source);
        }
        for (const call of calls) this.#calls.push({ ...call, source });
        for (const { name, parameters } of procedures) this.#procedures.set(name, { parameters, source });
        for (const string of strings) if (string.some(({ spans }) => spans.some(Boolean))) this.addCode(joined(string), source, depth + 1);
        for (const token of tokens.filter(({ kind }) => kind === 'comment')) {
            const comment = contentOf(code, token);
            this.#addMatches(comment, [inProse], [], source);
            this.addCode(comment, source, depth + 1);
        }
    }

    #passArguments({ name, values, named = new Map(), source }) {
        for (const position of secretArguments.get(name) ?? []) this.#addSecret(values[position] ?? [], source);
        // OPENROWSET('provider', 'server'; 'login'; 'password', 'query')
        if (name === 'openrowset' && values[1]?.length === 3) this.#addSecret(values[1].slice(2), source);
        const declared = name === 'sp_executesql' && joined(values[1] ?? []).text.toLowerCase().match(/@[^\s,]+/gu);
        const procedure = declared ? { parameters: ['@stmt', '@params', ...declared], source } : this.#procedures.get(name);
        procedure?.parameters.forEach((parameter, position) => this.#assign(parameter, values[position] ?? named.get(parameter) ?? [], source, procedure.source));
    }

    #followVariables() {
        while (this.#pending.length > 0) {
            const { excerpt, source } = this.#pending.pop();
            this.secrets.push(excerpt);
            for (const [, name] of excerpt.text.matchAll(reference)) {
                const key = variableKey(name, source);
                for (const assigned of this.#values.get(key) ?? []) this.#addSecret(assigned.value, assigned.source);
                this.#values.delete(key);
            }
        }
    }

    /** REPLACE and FORMATMESSAGE can put a value in the place of a secret. */
    #fillTemplates() {
        const found = this.secrets.map(({ text }) => text).join('\n');
        for (const { name, values, source } of this.#calls) {
            const placeholder = name === 'replace' ? joined(values[1] ?? []).text : '';
            if (placeholder.length > 1 && found.includes(placeholder)) this.#addSecret(values[2] ?? [], source);
            if (name === 'formatmessage' && found.includes('%s')) for (const value of values.slice(1)) this.#addSecret(value, source);
        }
    }

    finish() {
        for (const call of this.#calls) this.#passArguments(call);
        this.#followVariables();
        this.#fillTemplates();
        this.#followVariables();
    }
}

/** The spans of a secret, without its references to variables, whose names are not secret. */
function spansOf({ text, spans }) {
    const isReference = new Uint8Array(text.length);
    for (const { 0: { length }, index } of text.matchAll(reference)) isReference.fill(1, index, index + length);
    return spans.filter((span, at) => span && !isReference[at]);
}

/** A secret that is unlikely to be a name or a word too. It is removed wherever it appears. */
const isDistinctive = (text) => text.length >= 6 && /\d/u.test(text) && /\p{L}/u.test(text) && !text.includes('$(');

function withoutMarked(text, isMarked) {
    const shown = text.split('').map((character, at) => {
        if (!isMarked[at] || character === '\n') return character;
        return isMarked[at - 1] ? '' : replacement;
    });
    return shown.join('');
}

/** `scripts` is a list of texts, and `variables` has a line NAME=VALUE for each SQLCMD variable. Returns both without their secrets. */
export function withoutSecrets(scripts, variables) {
    const texts = [...scripts, variables];
    const search = new Search();
    scripts.forEach((script, source) => {
        const code = excerptOf(script, source);
        search.addDefinitions(code, definitions, source);
        search.addCode(code, source);
    });
    const lines = excerptOf(variables, scripts.length);
    search.addDefinitions(lines, [variableLine], scripts.length);
    search.addCode(lines, scripts.length);
    search.finish();

    const marks = texts.map(({ length }) => new Uint8Array(length));
    for (const { source, from, to } of search.secrets.flatMap(spansOf)) marks[source].fill(1, from, to);
    for (const secret of new Set(search.secrets.map(({ text }) => text).filter(isDistinctive))) {
        texts.forEach((text, source) => {
            for (let at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + 1)) marks[source].fill(1, at, at + secret.length);
        });
    }
    const cleaned = texts.map((text, source) => withoutMarked(text, marks[source]));
    return { scripts: cleaned.slice(0, -1), variables: cleaned.at(-1) };
}
