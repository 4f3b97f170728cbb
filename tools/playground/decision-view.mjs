// The decision view: one editable server, one message, and every rule that routes it.
import { useContext, useState } from 'preact/hooks';
import { fixedInstance } from './advice.mjs';
import { AnswerView } from './answer.mjs';
import { answerTo, findingsIn, isInvolved, matters, wayTo, withReadingCaveat } from './answering.mjs';
import { Causes } from './causes.mjs';
import { Disclosure } from './controls.mjs';
import { goToAnswer, goToPlace, goToRoute } from './focus.mjs';
import { useBackgroundQuery, useAnswer, useSteadyPane } from './hooks.mjs';
import { html } from './html.mjs';
import { MessageView } from './message.mjs';
import { Diagram } from './picture.mjs';
import { problemsIn, warningsIn } from './problems.mjs';
import { Findings, OtherReadings, Readings } from './review.mjs';
import { Rules } from './rules.mjs';
import { readingsOfWay, withAssumedReadings, withMessage, withPick, withReading, withScenario, withWay } from './state.mjs';
import { Choices, StepList } from './steps.mjs';
import { InstanceView } from './tables.mjs';
import { asCommandLine, asGoldenCase, asImport, asScenario, readingOptions } from './takeaway.mjs';
import { today } from './values.mjs';
import { outcomeText } from './words.mjs';

function Exports({ ssbroute, state, isInvalid, onText }) {
    const button = (title, disabled, content) =>
        html`<button type="button" disabled=${disabled} onClick=${() => onText({ title, ...content() })}>${title}</button>`;
    const sql = () => {
        const { text, left_out: omitted } = ssbroute.emitSql(asImport(state), { now: state.scenario.now ?? today(), keep_hosts: true });
        return { text, note: omitted.length === 0 ? undefined : `Not reproduced: ${omitted.join('; ')}` };
    };
    const options = readingOptions(state);
    const warning = options && `This format cannot hold the readings that you chose. To get the outcome shown, run \`ssbroute decide${options} FILE\`.`;
    return html`<section class="take" aria-labelledby="take-heading">
        <h2 id="take-heading">Export</h2>
        <div class="tools">
            ${button('As scenario', false, () => ({ text: asScenario(state), note: 'Input for ssbroute decide and for the libraries.', warning }))}
            ${button('As golden case', isInvalid, () => ({
                text: asGoldenCase(state, ssbroute.explain(state.scenario)),
                note: 'These expected outcomes come from ssbroute, under the preferred readings. Derive them from the documentation before you add the case.',
                warning,
            }))}
            ${button('As command line', false, () => ({ text: asCommandLine(state) }))}
            ${button('As T-SQL', isInvalid, sql)}
        </div>
    </section>`;
}

/** The answer, with `problems` for all fields and a `repaired` scenario for lint. */
function answerWithProblems(ssbroute, state) {
    const given = answerTo(ssbroute, state, today());
    const { problems, repaired } = problemsIn(ssbroute, state.scenario, given.problem, today());
    return { ...given, repaired, problems: [...problems, ...warningsIn(ssbroute, state.scenario)] };
}

/** Edits apply to the present state. Everything that is decided or exported uses `timed`, which is that state with its time. */
export function DecisionView({ ssbroute, catalogue, past, timed, onChange, onText }) {
    const state = past.present;
    const { scenario } = state;
    const inputPane = useSteadyPane();
    const [linked, onLink] = useState(null);
    const { texts: ruleTexts } = useContext(Rules);
    const { given, of: settled } = useAnswer({ ...past, present: timed }, (asked) => answerWithProblems(ssbroute, asked));
    const findings = useBackgroundQuery(given, given.repaired ? [given.repaired] : [], (linted) =>
        findingsIn(ssbroute, linted, today()).map((finding) => withReadingCaveat(finding, settled)),
    );
    const mattering = useBackgroundQuery(given, given.answer ? catalogue.readings : [], (reading) =>
        matters(ssbroute, settled, given.answer, reading) ? [reading.id] : [],
    );
    const edited = withAssumedReadings(state, catalogue.readings);
    const edit = (next, subject) => onChange(withScenario(edited, next), subject);
    const select = (next) => onChange({ ...next, pickedAt: timed.scenario.now });
    const { problem, problems } = given;
    const way = state.isAsking ? undefined : given.way;
    const readings = readingsOfWay(state);
    const applies = ({ id }) => mattering.includes(id) || isInvolved(id, readings, given.answer?.contested ?? []);
    const onAnswer = (reading, answer) => onChange(withReading(state, reading, answer));
    const onPick = (choice, pick) => select(withPick(state, way, choice, pick));

    // The result comes first in the document, so that phones show it at the top. Wide screens show it on the right.
    return html`<div class="explorer">
        <div class="result-pane">
            <${AnswerView}
                state=${settled}
                given=${given}
                isBusy=${settled !== timed}
                onShow=${(outcome) => select(withWay(state, wayTo(ssbroute, timed, outcome)))}
                onGoToProblem=${() => goToPlace(problem.where)}
            />
            <${Readings} applying=${catalogue.readings.filter(applies)} ...${{ readings, onAnswer }} />
            ${way &&
            html`<section class="stack" aria-labelledby="steps-heading">
                    <h2 id="steps-heading">Steps</h2>
                    <${Choices} ...${{ way, onPick }} />
                    <${StepList} ...${{ way, linked, onLink }} />
                </section>
                <${Causes} advice=${given.advice} onFix=${() => edit({ ...scenario, instance: fixedInstance(ssbroute, timed, today()) }, null)} />`}
        </div>
        <div class="input-pane" ref=${inputPane}>
            <${MessageView} ...${{ scenario, problems, today }} onChange=${(next, subject) => onChange(withMessage(edited, next), subject)} />
            <${InstanceView} ...${{ scenario, problems, way, ruleTexts, linked, onLink, findings }} linted=${given.repaired ?? scenario} onChange=${edit} />
            <div class="stack">
                <${Disclosure} summary="Diagram of the steps">
                    ${() => way && html`<${Diagram} ...${{ way, linked, onLink, onPick }} picture=${given.picture} />`}
                <//>
                <${Findings} findings=${findings} onGoTo=${(route) => goToRoute(given.repaired ?? scenario, route)} />
                <${OtherReadings} others=${catalogue.readings.filter((reading) => !applies(reading))} ...${{ readings, onAnswer }} />
            </div>
            <${Exports} ...${{ ssbroute, onText }} state=${timed} isInvalid=${Boolean(problem)} />
            <a class="summary" href="#answer" onClick=${goToAnswer}>
                ${way ? given.answer.permitted.map(outcomeText).join(', or ') : 'No answer yet'}
            </a>
        </div>
    </div>`;
}
