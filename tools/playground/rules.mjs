// Shows the id of a rule or reading as a button that opens its text.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { Dialog } from './fields.mjs';
import { html, marked } from './html.mjs';

/** `titles`, `texts` and `places` in the manual are keyed by id. `open(id)` shows a rule's text. */
export const Rules = createContext({ titles: {}, places: {}, texts: new Map(), open: () => {} });

export function RuleName({ id }) {
    const { titles, open } = useContext(Rules);
    return html`<button type="button" class="plain rule-name" title=${titles[id]} onClick=${() => open(id)}>${id}</button>`;
}

/** Only a reading has `answers`. */
export function RuleDialog({ rule: { id, text, details, answers }, onClose }) {
    const { titles, places } = useContext(Rules);
    const isServed = location.protocol !== 'file:';
    return html`<${Dialog} title=${answers ? id : `${id}: ${titles[id]}`} onClose=${onClose}>
        <p><b>${marked(text)}</b></p>
        ${details.split(/\n\n|\n(?=- )/u).map((paragraph) => html`<p>${marked(paragraph.replace(/^- /u, ''))}</p>`)}
        ${isServed && html`<p><a href=${`../${places[id].address}`}>Code, cases and tests for ${id}</a></p>`}
    <//>`;
}
