// An excerpt is text that remembers its origin: {text, spans}. Each character has a span {source, from, to}, unless it was made up.

/** Zero characters are left out, so that UTF-16 is readable even if it was taken for UTF-8. */
export function excerptOf(text, source) {
    const characters = [...text.matchAll(/[^\0]\0*/g)];
    const spans = characters.map(({ 0: { length }, index }) => ({ source, from: index, to: index + length }));
    return { text: text.replaceAll('\0', ''), spans };
}

export const madeUp = (text) => ({ text, spans: Array.from({ length: text.length }) });

export const sliced = ({ text, spans }, from, to) => ({ text: text.slice(from, to), spans: spans.slice(from, to) });

export const joined = (excerpts) => ({ text: excerpts.map(({ text }) => text).join(''), spans: excerpts.flatMap(({ spans }) => spans) });

/** The part that a group matched. The pattern needs the flag `d`. */
export const groupOf = (excerpt, match, group) => sliced(excerpt, ...match.indices[group]);

/** Turns each doubled quote into one character that spans both. */
export function unescaped({ text, spans }, quote) {
    const kept = [];
    for (let at = 0; at < text.length; at += 1) {
        const first = spans[at];
        if (text[at] === quote) at += 1;
        kept.push(first && spans[at] ? { ...first, to: spans[at].to } : first);
    }
    return { text: text.replaceAll(quote + quote, quote), spans: kept };
}

export function quoted({ text, spans }) {
    const escaped = { text: text.replaceAll("'", "''"), spans: spans.flatMap((span, at) => (text[at] === "'" ? [span, span] : [span])) };
    return joined([madeUp("'"), escaped, madeUp("'")]);
}
