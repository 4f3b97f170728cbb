// Controls shared by the decision and estate views.
import { useEffect, useState } from 'preact/hooks';
import { html } from './html.mjs';

/** Falls back to execCommand, because pages served over plain HTTP have no navigator.clipboard. */
async function copy(text) {
    try {
        await navigator.clipboard.writeText(text);
        return true;
    } catch {
        const supply = (event) => {
            event.clipboardData.setData('text/plain', text);
            event.preventDefault();
        };
        document.addEventListener('copy', supply);
        const isCopied = document.execCommand('copy');
        document.removeEventListener('copy', supply);
        return isCopied;
    }
}

export function CopyButton({ text, children }) {
    const [status, setStatus] = useState('');
    useEffect(() => setStatus(''), [text]);
    const clicked = async () => setStatus((await copy(text)) ? 'Copied.' : 'The browser blocked copying. Select the text and press Ctrl+C.');
    return html`<span><button type="button" onClick=${clicked}>${children}</button> <span role="status" class="aside">${status}</span></span>`;
}

/** `content` is a function that returns the file's text. */
export function SaveButton({ name, content, children }) {
    const save = () => {
        const href = URL.createObjectURL(new Blob([content()], { type: 'application/octet-stream' }));
        Object.assign(document.createElement('a'), { href, download: name }).click();
        setTimeout(() => URL.revokeObjectURL(href), 60_000);
    };
    return html`<button type="button" onClick=${save}>${children}</button>`;
}

/** A diagram fits its frame. On a narrow screen, this switches the frame after it to the diagram's full size. */
export const Enlarge = () => html`<label class="check enlarge"><input type="checkbox" /> Enlarge</label>`;

/** The first items of a long list, and a button for more. `children` is a function that renders one item. */
export function Paged({ items, size, children }) {
    const [count, setCount] = useState(size);
    return html`${items.slice(0, count).map(children)}
        ${items.length > count &&
        html`<button type="button" class="plain" onClick=${() => setCount(count * 4)}>Show more (${items.length - count} hidden)</button>`}`;
}

/** A <details> element. `children` is a function, and is called only while the element is open. */
export function Disclosure({ summary, children }) {
    const [isOpen, setOpen] = useState(false);
    return html`<details onToggle=${(event) => setOpen(event.currentTarget.open)}><summary>${summary}</summary>${isOpen && children()}</details>`;
}
