// A state in the forms in which it is used elsewhere.
import { readingsOfWay } from './state.mjs';
import { outcomeMembers } from './way.mjs';

const json = (value) => `${JSON.stringify(value, null, 2)}\n`;

export const asScenario = ({ scenario }) => json(scenario);

/**
 * A golden group with one case. What is expected of it is what ssbroute has answered, and so proves nothing yet: a golden case is
 * derived from the documents. `explained` is the answer under the preferred readings, with its ways.
 */
export function asGoldenCase({ scenario: { now, instance, message }, title }, { permitted, contested }) {
    return json({
        group: 'playground/my-table',
        source: 'TO BE DERIVED: cite the source document and section. The expected outcomes below are ssbroute output, not yet derived from it.',
        instance,
        cases: [
            {
                id: 'my-message',
                title: title ?? 'TO BE DERIVED: one sentence that says what the case demonstrates and why',
                ...(isGiven(now) && { now }),
                message,
                rules: [...new Set(permitted.flatMap(passedRules))],
                permitted: permitted.map(bare),
                contested: contested.map((outcome) => ({ ...bare(outcome), readings: outcome.readings })),
            },
        ],
    });
}

/** The rules that decided something on a way: a step that found nothing and handed on is not passed. The last one is. */
function passedRules({ trace }) {
    const isPassed = ({ routes }, index) => routes === undefined || routes.length > 0 || index === trace.length - 1;
    return trace.filter(isPassed).map(({ rule }) => rule);
}

function bare(outcome) {
    return Object.fromEntries(outcomeMembers.filter((name) => name in outcome).map((name) => [name, outcome[name]]));
}

/** The options that select the readings of the way that is shown, each with a leading space. */
export function readingOptions(state) {
    return Object.entries(readingsOfWay(state)).map(([id, answer]) => ` --reading ${id}=${answer}`).join('');
}

/** For a POSIX shell. */
export function asCommandLine(state) {
    return `cat > scenario.json <<'END'\n${asScenario(state)}END\nssbroute decide --explain${readingOptions(state)} scenario.json\n`;
}

/** The form in which the package ssbroute takes instances: one, with its message. */
export function asImport({ scenario: { instance, message }, beside }) {
    const given = Object.fromEntries(Object.entries(message).filter(([, value]) => isGiven(value)));
    return {
        instances: [{ name: '(local)', instance, ...beside }],
        messages: [{ instance: '(local)', ...given }],
    };
}

const isGiven = (value) => value !== undefined && value !== null;
