// The outcomes of a decision. Selecting one shows the steps that lead to it.
import { html } from './html.mjs';
import { isSameOutcome } from './way.mjs';
import { outcomeMeaning, outcomeText, placeText, readingsText } from './words.mjs';

function Outcome({ outcome, isShown, onShow }) {
    return html`<li>
        <button
            type="button"
            class=${`outcome ${outcome.outcome}`}
            aria-pressed=${isShown ? 'true' : 'false'}
            onClick=${() => onShow(outcome)}
        >
            <b>${outcomeText(outcome)}</b>
            <span>${outcome.readings ? `if ${readingsText(outcome.readings)}` : outcomeMeaning(outcome)}</span>
        </button>
    </li>`;
}

function Outcomes({ title, note, outcomes, shown, onShow }) {
    if (outcomes.length === 0) return null;
    return html`<h3>${title}${note && html` <span class="aside">${note}</span>`}</h3>
        <ul class="outcomes" aria-label=${title}>
            ${outcomes.map((outcome) => html`<${Outcome} ...${{ outcome, onShow }} isShown=${isSameOutcome(outcome, shown)} />`)}
        </ul>`;
}

function Problem({ scenario, problem, onGoToProblem }) {
    return html`<div class="problem">
        <p><b>No answer yet.</b> ${placeText(scenario, problem.where)}: ${problem.message}</p>
        <button type="button" onClick=${onGoToProblem}>Go to it</button>
    </div>`;
}

/** `given` is what answerTo gives for `state`. */
export function AnswerView({ state, given, isBusy, onShow, onGoToProblem }) {
    const { problem } = given;
    const time = !problem && state.scenario.now;
    return html`<section class="answer" id="answer" aria-labelledby="answer-heading" aria-busy=${isBusy ? 'true' : 'false'} tabindex="-1">
        <h2 id="answer-heading">Outcome</h2>
        ${time && html`<p class="aside">At <time>${time}</time></p>`}
        ${state.isAsking && html`<p>Enter the target service of the message.</p>`}
        ${!state.isAsking && problem && html`<${Problem} scenario=${state.scenario} ...${{ problem, onGoToProblem }} />`}
        ${!state.isAsking &&
        !problem &&
        html`<div aria-live="polite">
            <${Outcomes} title="Permitted" outcomes=${given.answer.permitted} shown=${given.way.outcome} onShow=${onShow}
                note=${given.answer.permitted.length > 1 ? 'The documentation allows any of these.' : undefined} />
            <${Outcomes} title="Contested" outcomes=${given.answer.contested} shown=${given.way.outcome} onShow=${onShow}
                note="Possible if the documentation is read differently." />
        </div>`}
    </section>`;
}
