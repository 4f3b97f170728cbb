// Dialogs: cases to start from, and the state in other forms.
import { useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { CopyButton } from './controls.mjs';
import { found } from './corpus.mjs';
import { Dialog } from './fields.mjs';
import { html, marked } from './html.mjs';
import { Rules } from './rules.mjs';
import { countText } from './words.mjs';

const sectionTitles = { examples: 'Microsoft’s examples', errata: 'Errata', others: 'Other golden cases' };

function CaseGroup({ group, title, source, cases, isOpen, onLoad }) {
    return html`<details open=${isOpen}>
        <summary>${title}</summary>
        <p class="aside">${source}</p>
        <ul>
            ${cases.map(
                (one) => html`<li key=${one.id}>
                    <button type="button" class="plain" data-case=${one.id} onClick=${() => onLoad(one)}>
                        ${one.title} <span class="aside">${one.id.slice(group.length + 1)}</span>
                    </button>
                </li>`,
            )}
        </ul>
    </details>`;
}

function CaseSection({ section, groups, isOpen, onLoad }) {
    if (groups.length === 0) return null;
    return html`<section class=${section}>
        <h3>${sectionTitles[section]}</h3>
        ${groups.map((group) => html`<${CaseGroup} key=${group.group} ...${{ ...group, isOpen, onLoad }} />`)}
    </section>`;
}

/** The groups start collapsed. A search expands those that match. */
export function CasesDialog({ corpus, onLoad, onClose }) {
    const [sought, setSought] = useState('');
    const groups = useMemo(() => found(corpus, sought), [corpus, sought]);
    const count = groups.reduce((sum, { cases }) => sum + cases.length, 0);
    const { titles, texts } = useContext(Rules);
    const rule = sought.trim().toUpperCase();
    const isSearching = rule !== '';
    return html`<${Dialog} title="Start from a case" onClose=${onClose} wide>
        <div class="field">
            <label for="case-search">Search</label>
            <input
                id="case-search"
                type="search"
                placeholder="example 5, C-1, MATCH-3 or any words"
                value=${sought}
                onInput=${(event) => setSought(event.currentTarget.value)}
                autofocus
            />
        </div>
        <p class="aside" role="status">${countText(count, 'case')}</p>
        ${texts.has(rule) && html`<p class="found-rule"><b>${rule}: ${titles[rule]}.</b> ${marked(texts.get(rule))}</p>`}
        <div class=${isSearching ? 'cases' : 'cases overview'}>
            ${Object.keys(sectionTitles).map(
                (section) => html`<${CaseSection}
                    key=${section}
                    ...${{ section, onLoad }}
                    groups=${groups.filter((group) => group.section === section)}
                    isOpen=${isSearching}
                />`,
            )}
        </div>
    <//>`;
}

/** Text to take away. `note` says what is to be known of it. */
export function TextDialog({ title, text, note, warning, onClose }) {
    const area = useRef(null);
    useEffect(() => area.current.focus(), []);
    return html`<${Dialog} title=${title} onClose=${onClose} wide>
        ${note && html`<p class="aside">${note}</p>`}
        ${warning && html`<div class="headline"><p>${marked(warning)}</p></div>`}
        <textarea ref=${area} aria-label=${title} readonly rows="18" spellcheck=${false} value=${text}></textarea>
        <footer><${CopyButton} text=${text}>Copy<//></footer>
    <//>`;
}
