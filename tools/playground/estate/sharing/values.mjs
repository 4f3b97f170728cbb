// Finds the values in T-SQL, and where each one goes. A value is a list of excerpts, in which a variable appears as $(NAME) or $(@name).
import { joined, madeUp, quoted, sliced } from './excerpts.mjs';
import { contentOf } from './tokens.mjs';

/** A prefix of the system procedures, which scripts also call without EXEC. */
const systemProcedure = /^sp_/u;

/** One value that contains all of these, each on its own line. */
const anyOf = (values) => values.filter(({ length }) => length > 0).flatMap((value, index) => (index === 0 ? value : [madeUp('\n'), ...value]));

class ValueReader {
    found = { assignments: [], calls: [], procedures: [], strings: [] };
    #at = 0;
    #code;
    #tokens;
    /** The string that each variable holds, which later statements may continue. */
    #held = new Map();

    constructor(code, tokens) {
        this.#code = code;
        this.#tokens = tokens.filter(({ kind }) => kind !== 'comment' && kind !== 'command');
        while (this.#peek().kind) this.#list();
    }

    #peek(ahead = 0) {
        return this.#tokens[this.#at + ahead] ?? {};
    }

    #accept(...texts) {
        const isNext = texts.includes(this.#peek().text);
        if (isNext) this.#at += 1;
        return isNext;
    }

    /** The values between commas, up to a closing parenthesis. */
    #list() {
        const items = [[]];
        while (this.#peek().kind && !this.#accept(')')) {
            if (this.#accept(',')) items.push([]);
            else for (const piece of this.#next()) items.at(-1).push(piece);
        }
        return items;
    }

    /** Reads at least one token. */
    #next() {
        const start = this.#at;
        if (this.#assignment() || this.#procedureCall()) return [];
        if (this.#accept('proc', 'procedure')) this.#noteParameters();
        const value = this.#at === start ? this.#expression() : [];
        if (this.#at === start) this.#at += 1;
        return value;
    }

    /** `PASSWORD = value`, `@name [AS] [type] = value`, or JSON's `"name": value`. */
    #assignment(isArgument = false) {
        const { kind, text } = this.#peek();
        const isMember = text?.startsWith('"');
        if (kind !== 'word' && kind !== 'variable' && !isMember) return false;
        let ahead = 1;
        if (kind === 'variable') {
            if (this.#peek(ahead).text === 'as') ahead += 1;
            if (this.#peek(ahead).kind === 'word') ahead += this.#peek(ahead + 1).text === '(' ? 4 : 1;
        }
        const operator = this.#peek(ahead).text;
        if (!['=', '+=', isMember ? ':' : '='].includes(operator)) return false;
        const previous = this.#peek(-1).text;
        this.#at += ahead + 1;
        const value = isArgument ? this.#argument() : this.#expression(text, operator === '+=');
        this.found.assignments.push({ name: isMember ? text.slice(1, -1) : text, previous, value });
        return true;
    }

    #name() {
        while (this.#peek(1).text === '.') this.#at += this.#peek(2).text === '.' ? 3 : 2;
        this.#at += 1;
        return this.#peek(-1).text;
    }

    #noteParameters() {
        const name = this.#name();
        const parameters = [];
        for (let ahead = 0; this.#peek(ahead).kind; ahead += 1) {
            const { kind, text } = this.#peek(ahead);
            if (['as', 'go', ';', 'proc', 'procedure'].includes(text) && this.#peek(ahead - 1).kind !== 'variable') break;
            if (kind === 'variable') parameters.push(text);
        }
        if (parameters.length > 0) this.found.procedures.push({ name, parameters });
    }

    /** A procedure also accepts a string without quotes, and ODBC's {ENCRYPT 'text'}. */
    #argument() {
        if (this.#accept('{')) this.#accept('encrypt');
        if (this.#accept('null', 'default')) return [];
        const { kind, from, to } = this.#peek();
        if (kind !== 'word') return this.#expression();
        this.#at += 1;
        return [sliced(this.#code, from, to)];
    }

    #procedureCall() {
        const isExecuted = this.#peek(1).text !== '(' && this.#accept('exec', 'execute');
        if (!isExecuted && !systemProcedure.test(this.#peek().text)) return false;
        if (this.#peek(1).text === '=') this.#at += 2;
        const call = { name: this.#name(), values: [], named: new Map() };
        do {
            const { kind, text } = this.#peek();
            const isNextStatement = kind === 'word' && call.values.length === 0 && this.#peek(1).text !== ',';
            if (isNextStatement) break;
            if (this.#assignment(true)) call.named.set(text, this.found.assignments.at(-1).value);
            else call.values.push(this.#argument());
        } while (this.#accept(','));
        this.found.calls.push(call);
        return true;
    }

    /** `target` is the variable that receives the value. */
    #expression(target, isAppended) {
        const continued = this.#held.get(isAppended ? target : this.#peek(1).text === '+' && this.#peek().text);
        const value = [];
        do for (const piece of this.#operand()) value.push(piece);
        while (this.#accept('+'));
        const string = continued ?? [];
        for (const piece of value.slice(continued && !isAppended ? 1 : 0)) string.push(piece);
        if (!continued) this.found.strings.push(string);
        if (target?.startsWith('@')) this.#held.set(target, string);
        return value;
    }

    #operand() {
        const token = this.#peek();
        if (this.#accept('(')) return anyOf(this.#list());
        if (this.#accept('case')) return this.#caseResults();
        if (token.kind === 'word' && this.#peek(1).text === '(') return this.#functionCall();
        if (!['string', 'binary', 'variable'].includes(token.kind)) return [];
        this.#at += 1;
        if (token.kind === 'string') return [contentOf(this.#code, token)];
        return [token.text.startsWith('@') ? madeUp(`$(${token.text})`) : sliced(this.#code, token.from, token.to)];
    }

    #caseResults() {
        const results = [];
        while (this.#peek().kind && !this.#accept('end')) {
            if (this.#accept('then', 'else')) results.push(this.#expression());
            else this.#next();
        }
        return anyOf(results);
    }

    #functionCall() {
        const [{ text: name }, { text: firstArgument }] = [this.#peek(), this.#peek(2)];
        this.#at += 2;
        const values = this.#list();
        this.found.calls.push({ name, values });
        if (['char', 'nchar'].includes(name)) return [madeUp(firstArgument === '39' ? "'" : '\n')];
        if (name === 'quotename') return values.length > 1 ? [quoted(joined(values[0]))] : values[0];
        if (name === 'concat') return values.flat();
        return ['replace', 'formatmessage'].includes(name) ? values[0] : anyOf(values);
    }
}

/**
 * Returns these lists, with all names in lowercase:
 * - `assignments`: {name, previous, value}, where `previous` is the token before the name
 * - `calls` of procedures and functions: {name, values, named}, with the arguments by position and by name
 * - `procedures` that are defined: {name, parameters}
 * - `strings`: each expression's value, joined with what later statements append to it
 */
export const valuesIn = (code, tokens) => new ValueReader(code, tokens).found;
