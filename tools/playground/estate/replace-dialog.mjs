// Asks whether added files replace the listed ones of the same name.
import { Paged } from '../controls.mjs';
import { Dialog } from '../fields.mjs';
import { html } from '../html.mjs';
import { listText } from '../words.mjs';
import { replacementsFor, withReplacements } from './replacing.mjs';
import { withFiles } from './state.mjs';

export function ReplaceDialog({ estate, added, onChange, onClose }) {
    const button = (pairs) =>
        html`<button type="button" class="main" onClick=${() => onChange(withReplacements(estate, added, pairs))}>
            Replace ${listText(pairs.map(([, listed]) => listed))}
        </button>`;
    return html`<${Dialog} title="This name is already listed" onClose=${onClose}>
        <p>A replacement keeps the position and the server of the listed copy. If you keep both, both are read, as for two servers.</p>
        <div class="tools replacements">
            <${Paged} items=${replacementsFor(estate, added)} size=${6}>${button}<//>
            <button type="button" onClick=${() => onChange(withFiles(estate, added))}>Keep both</button>
        </div>
    <//>`;
}
