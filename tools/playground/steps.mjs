// The rules that routed a message, as a compact list, and the arbitrary choices among them.
import { useContext, useMemo } from 'preact/hooks';
import { html } from './html.mjs';
import { RuleName, Rules } from './rules.mjs';
import { fallenAt, tablesOf } from './way.mjs';
import { isSkipped, listText, stepResult } from './words.mjs';

const maxEliminated = 4;

function Choice({ choice, index, onPick }) {
    const id = `choice-${index}`;
    return html`<div class="field choice">
        <label for=${id}>Arbitrary choice at ${choice.rule}</label>
        <select id=${id} onChange=${(event) => onPick(index, event.currentTarget.selectedIndex)}>
            ${choice.alternatives.map((name, pick) => html`<option selected=${pick === choice.pick}>${name}</option>`)}
        </select>
    </div>`;
}

export const Choices = ({ way, onPick }) => way.choices.map((choice, index) => html`<${Choice} key=${index} ...${{ choice, index, onPick }} />`);

function Eliminated({ routes, table, linked, onLink }) {
    const rest = routes.slice(maxEliminated).map(({ route }) => route);
    const line = ({ route, because }) => html`<p
        class=${`eliminated ${linked?.table === table && linked.route === route ? 'linked' : ''}`}
        onPointerOver=${() => onLink({ table, route })}
        onPointerLeave=${() => onLink(null)}
    >
        <b>${route}</b> was eliminated: ${because}
    </p>`;
    return html`${routes.slice(0, maxEliminated).map(line)}${rest.length > 0 && html`<p class="eliminated">Also eliminated: ${listText(rest)}</p>`}`;
}

/** `linked` is the {table, route} under the pointer, here or in a routing table. */
export function StepList({ way, linked, onLink }) {
    const { titles } = useContext(Rules);
    const eliminated = useMemo(() => fallenAt(way), [way]);
    const tables = tablesOf(way.trace);
    return html`<ol class="step-list" aria-label="Rules applied">
        ${way.trace.map(
            (step, index) => html`<li key=${index} class=${isSkipped(step) ? 'skipped' : ''} data-rule=${step.rule}>
                <${RuleName} id=${step.rule} />
                <div>
                    <p>${titles[step.rule]}${' '}<span class="result">${stepResult(step)}</span></p>
                    <${Eliminated} routes=${eliminated[index]} table=${tables[index]} ...${{ linked, onLink }} />
                </div>
            </li>`,
        )}
    </ol>`;
}
