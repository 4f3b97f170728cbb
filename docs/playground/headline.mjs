// The first thing to read of an answer: what keeps the message from arriving, and what to change.
import { useMemo, useState } from 'preact/hooks';
import { Caveats, Diagnostic, hasVerifiedFix } from './diagnostic.mjs';
import { html } from './html.mjs';
import { outcomeText } from './words.mjs';

export function Headline({ answer, advice, onFix }) {
    const causes = advice?.diagnostics.filter(({ address }) => address === undefined) ?? [];
    return html`<div class=${`headline ${advice?.verdict ?? ''}`}>
        <p class="cause">${answer.permitted.map(outcomeText).join(', or ')}</p>
        ${causes.map((diagnostic) => html`<${Diagnostic} diagnostic=${diagnostic} />`)}
        ${causes.some(hasVerifiedFix) && html`<p><button type="button" class="main" onClick=${onFix}>Try the fix</button></p>`}
        ${advice && html`<${Caveats} answer=${advice} />`}
    </div>`;
}

/** The routes that were not used, and why not the one that was expected. */
export function ExpectedRoute({ way }) {
    const [expected, setExpected] = useState('');
    const others = way.why_not ?? [];
    const keyOf = ({ table, route }) => `${table}: ${route}`;
    // There may be thousands, which change with the way alone.
    const options = useMemo(() => others.map((one) => html`<option>${keyOf(one)}</option>`), [way]);
    if (others.length === 0) return null;
    const found = others.find((one) => keyOf(one) === expected);
    return html`<div class="field expected">
        <label for="expected-route">Which route did you expect?</label>
        <select id="expected-route" value=${expected} onChange=${(event) => setExpected(event.currentTarget.value)}>
            <option value="">choose one</option>
            ${options}
        </select>
        <p aria-live="polite">${found && html`It is not used: ${found.because}.`}</p>
    </div>`;
}
