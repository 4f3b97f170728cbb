// Splits T-SQL into tokens. It accepts any text, because comments and string literals are searched as code too.
import { sliced, unescaped } from './excerpts.mjs';

const patterns = {
    command: /^[ \t]*(?::[a-z]|!!).*/u,
    comment: /--.*|\/\*/u,
    string: /N?'[^']*(?:''[^']*)*'?|"[^"]*(?:""[^"]*)*"?/u,
    binary: /0x[\da-f]+/u,
    variable: /@[\p{L}\d_@#$]+|\$\([^\s()]+\)/u,
    word: /[\p{L}\d_#]+|\[[^\]\n]*\]/u,
    symbol: /\+=|\S/u,
};
const anyToken = Object.entries(patterns).map(([kind, { source }]) => `(?<${kind}>${source})`).join('|');

/** Block comments nest. */
function endOfComment(text, start) {
    const marks = /\/\*|\*\//gu;
    marks.lastIndex = start;
    for (let depth = 1; depth > 0; ) {
        const mark = marks.exec(text);
        if (!mark) return text.length;
        depth += mark[0] === '/*' ? 1 : -1;
    }
    return marks.lastIndex;
}

/** Returns [{kind, text, from, to}]. `text` is in lowercase, and a word has no brackets. */
export function tokensOf({ text }) {
    const pattern = new RegExp(anyToken, 'gimu');
    const tokens = [];
    for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
        if (match[0] === '/*') pattern.lastIndex = endOfComment(text, pattern.lastIndex);
        const kind = Object.keys(patterns).find((name) => match.groups[name] !== undefined);
        const spelling = kind === 'word' ? match[0].replaceAll(/^\[|\]$/gu, '') : match[0];
        tokens.push({ kind, text: spelling.toLowerCase(), from: match.index, to: pattern.lastIndex });
    }
    return tokens;
}

/** The value of a string, or the text of a comment. */
export function contentOf(code, { kind, text, from, to }) {
    if (kind === 'comment') return sliced(code, from + 2, text === '/*' && code.text.endsWith('*/', to) ? to - 2 : to);
    const start = text.startsWith('n') ? 1 : 0;
    const quote = text[start];
    const isClosed = text.split(quote).length % 2 === 1;
    return unescaped(sliced(code, from + start + 1, isClosed ? to - 1 : to), quote);
}
