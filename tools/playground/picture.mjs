// The way of the message as a picture, through which one steps.
import { useContext, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Enlarge } from './controls.mjs';
import { html, marked } from './html.mjs';
import { RuleName, Rules } from './rules.mjs';
import { Choices, StepList } from './steps.mjs';
import { mentionedRules, outcomeText, stepText } from './words.mjs';
import { fallenAt, tablesOf } from './way.mjs';

/** Null is the whole way; the step behind the last rule is the outcome. */
const forward = (step, count) => (step === null ? 0 : Math.min(step + 1, count));
const back = (step, count) => (step === null ? count : Math.max(step - 1, 0));

function Drawing({ picture, step, way, linked, onLink, onPick }) {
    const place = useRef(null);
    const tables = tablesOf(way.trace);
    const partOf = (element) => element.closest('[data-step]');
    const tableOf = (element) => tables[Number(partOf(element)?.dataset.step)];

    useLayoutEffect(() => {
        const drawn = new DOMParser().parseFromString(picture, 'image/svg+xml').documentElement;
        // Its text is as large as that of the page, however wide the page is.
        drawn.style.width = `${drawn.viewBox.baseVal.width}px`;
        place.current.replaceChildren(document.importNode(drawn, true));
    }, [picture]);

    useLayoutEffect(() => {
        const svg = place.current.firstElementChild;
        svg?.classList.toggle('stepping', step !== null);
        for (const part of svg?.querySelectorAll('.step, .outcome') ?? []) {
            const index = part.classList.contains('outcome') ? way.trace.length : Number(part.dataset.step);
            part.classList.toggle('current', index === step);
            part.classList.toggle('ahead', step !== null && index > step);
            if (index === step) reveal(part);
        }
    }, [picture, step]);

    useLayoutEffect(() => {
        for (const route of place.current.querySelectorAll('[data-route]')) {
            const isLinked = linked !== null && linked.route === route.dataset.route && linked.table === tableOf(route);
            route.classList.toggle('linked', isLinked);
        }
    }, [picture, linked]);

    const pointed = ({ target }) => {
        const route = target.closest('[data-route]');
        onLink(route ? { table: tableOf(route), route: route.dataset.route } : null);
    };
    const rules = useContext(Rules);
    const clicked = ({ target }) => {
        if (target.matches('text.rule')) rules.open(target.textContent);
        const alternative = target.closest('[data-pick]');
        const choice = target.closest('[data-choice]');
        if (alternative && choice) onPick(Number(choice.dataset.choice), Number(alternative.dataset.pick));
    };
    return html`<div
        ref=${place}
        class="drawing"
        onPointerOver=${pointed}
        onPointerLeave=${() => onLink(null)}
        onClick=${clicked}
    ></div>`;
}

/** Scrolls so that a part of the picture is in sight, below the buttons, which stay where they are. */
function reveal(part) {
    const { top, bottom } = part.getBoundingClientRect();
    const upper = part.closest('.way').querySelector('.controls').getBoundingClientRect().bottom + 8;
    const lower = innerHeight - 56;
    (part.closest('dialog') ?? document.scrollingElement).scrollBy({ top: bottom > lower ? Math.min(bottom - lower, top - upper) : Math.min(top - upper, 0) });
}

/** Everything about one path through the rules: its choices, its diagram and its steps. */
export function WayView({ way, picture, linked, onLink, onPick }) {
    return html`<section class="stack" aria-labelledby="way-heading">
        <h2 id="way-heading">Step by step</h2>
        <${Choices} ...${{ way, onPick }} />
        <${Diagram} ...${{ way, picture, linked, onLink, onPick }} />
        <details>
            <summary>Steps as text</summary>
            <${StepList} ...${{ way, linked, onLink }} />
        </details>
    </section>`;
}

export function Diagram({ way, picture, linked, onLink, onPick }) {
    const { texts: ruleTexts } = useContext(Rules);
    const [step, setStep] = useState(null);
    const count = way.trace.length;
    const shownStep = step === null ? null : Math.min(step, count);
    const fallen = useMemo(() => fallenAt(way), [way]);
    const keys = {
        ArrowRight: () => forward(shownStep, count),
        ArrowLeft: () => back(shownStep, count),
        Home: () => 0,
        End: () => count,
        Escape: () => null,
    };
    const pressed = (event) => {
        if (!keys[event.key] || event.ctrlKey || event.metaKey || event.altKey) return;
        if (event.key === 'Escape' && step === null) return;
        event.preventDefault();
        setStep(keys[event.key]());
    };
    const button = (label, next, isIdle) =>
        html`<button type="button" aria-disabled=${isIdle ? 'true' : undefined} onClick=${() => !isIdle && setStep(next)}>
            ${label}
        </button>`;
    return html`<div class="way" onKeyDown=${pressed}>
        <div class="controls">
            <div class="steps" role="group" aria-label="Steps">
                ${button('Back', back(shownStep, count), shownStep === 0)}
                ${button('Forward', forward(shownStep, count), shownStep === count)}
                ${button('All steps', null, shownStep === null)}
            </div>
            <p class="told" aria-live="polite">
                ${shownStep === null
                    ? `${count} steps. Step through them with the buttons, or with the arrow keys in the picture.`
                    : html`<${Told} step=${shownStep} ...${{ way, fallen, ruleTexts }} />`}
            </p>
        </div>
        <${Enlarge} />
        <div class="frame" tabindex="0" role="group" aria-label="Routing steps; use the arrow keys to step through them">
            <${Drawing} step=${shownStep} ...${{ picture, way, linked, onLink, onPick }} />
        </div>
    </div>`;
}

function Told({ step, way, fallen, ruleTexts }) {
    const number = `Step ${step + 1} of ${way.trace.length + 1}`;
    if (step === way.trace.length) return html`${number}: <b>${outcomeText(way.outcome)}.</b>`;
    const one = way.trace[step];
    const rules = mentionedRules(`${one.rule} ${fallen[step].map(({ because }) => because).join(' ')}`);
    return html`${number}, <${RuleName} id=${one.rule} />: ${stepText(one, fallen[step])}
        ${rules.map((id) => html`<span class="rule"><${RuleName} id=${id} /> ${marked(ruleTexts.get(id))}</span>`)}`;
}
