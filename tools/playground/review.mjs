// The panels beside the answer: readings (ambiguities in the documentation) and lint findings.
import { html } from './html.mjs';
import { withOwnNames } from './problems.mjs';
import { RuleName } from './rules.mjs';
import { countText } from './words.mjs';

function Reading({ reading, answer, onAnswer }) {
    return html`<fieldset class="reading">
        <legend><${RuleName} id=${reading.id} /></legend>
        ${reading.answers.map(
            (one) => html`<label class="check">
                <input
                    type="radio"
                    name=${reading.id}
                    checked=${answer === undefined ? one.preferred : one.answer === answer}
                    onChange=${() => onAnswer(reading, one.answer)}
                />
                ${one.answer}${one.preferred && html` <span class="aside">preferred</span>`}
            </label>`,
        )}
    </fieldset>`;
}

const readingList = (some, readings, onAnswer) =>
    some.map((reading) => html`<${Reading} key=${reading.id} ...${{ reading, onAnswer }} answer=${readings[reading.id]} />`);

/** The readings that affect this message. */
export function Readings({ applying, readings, onAnswer }) {
    if (applying.length === 0) return null;
    return html`<section class="readings" aria-labelledby="readings-heading">
        <h2 id="readings-heading">Readings <span class="aside">Open questions that affect this message</span></h2>
        ${readingList(applying, readings, onAnswer)}
    </section>`;
}

export function OtherReadings({ others, readings, onAnswer }) {
    return html`<details>
        <summary>${countText(others.length, 'reading')} that this message does not depend on</summary>
        ${readingList(others, readings, onAnswer)}
    </details>`;
}

const maxFindings = 100;

export function Findings({ findings, onGoTo }) {
    const errors = findings.filter(({ severity }) => severity === 'error').length;
    const summary =
        findings.length === 0
            ? 'Lint: no findings'
            : `Lint: ${countText(findings.length, 'finding')}${errors > 0 ? `, ${countText(errors, 'error')}` : ''}`;
    const goTo = (text, place) => html`<button type="button" class="plain" onClick=${() => onGoTo(place)}>${withOwnNames(text)}</button>`;
    return html`<details class="findings">
        <summary>${summary}</summary>
        <ul>
            ${findings.slice(0, maxFindings).map(
                (finding) => html`<li class=${finding.severity}>
                    <p><b>${finding.severity}</b> ${finding.message} <span class="aside">${finding.advice}</span></p>
                    ${finding.routes.slice(0, 6).map((route) => goTo(`${route.database}: ${route.route}`, route))}
                    ${finding.routes.length === 0 && finding.database && goTo(finding.database, { database: finding.database })}
                </li>`,
            )}
            ${findings.length > maxFindings && html`<li>and ${findings.length - maxFindings} more</li>`}
        </ul>
    </details>`;
}
