// Everything that the page says about a state, asked of the package ssbroute.
import { adviceOn } from './advice.mjs';
import { problemOf, emptyNameProblem, withOwnNames } from './problems.mjs';
import { readingsOfWay, withDefaultTime } from './state.mjs';
import { isSameOutcome } from './way.mjs';

/**
 * {answer, way, picture, advice}; or {problem: {where, message}} if the scenario is wrong. `ssbroute` is the package,
 * or what stands in for it in tests; `today` is for the advice on a scenario without `now`.
 */
export function answerTo(ssbroute, state, today) {
    const { scenario } = state;
    const problem = emptyNameProblem(scenario);
    if (problem) return { problem };
    const options = { readings: readingsOfWay(state), picks: state.picks };
    try {
        return {
            answer: ssbroute.decide(scenario, { readings: state.readings }),
            way: ssbroute.follow(scenario, options),
            picture: ssbroute.picture(scenario, options),
            advice: adviceOn(ssbroute, state, today),
        };
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return { problem: problemOf(error) };
        throw error;
    }
}

/** The {assumed, picks} that lead to one of the outcomes of a state. */
export function wayTo(ssbroute, state, { readings: assumed = {}, ...outcome }) {
    const { choices } = ssbroute.follow(state.scenario, { readings: readingsOfWay({ ...state, assumed }), outcome });
    return { assumed, picks: choices.map(({ pick }) => pick) };
}

/** The lint findings for a valid or repaired scenario. Their `routes` and `database` keep the names in that scenario. */
export function findingsIn(ssbroute, { instance, now }, today) {
    const { findings } = ssbroute.lint(instance, { now: now ?? today });
    return findings.map((finding) => ({ ...finding, message: withOwnNames(finding.message), advice: withOwnNames(finding.advice) }));
}

/** Lint applies the preferred readings. A finding says so if the state has another answer to a reading behind it. */
export function withReadingCaveat(finding, state) {
    const switched = finding.rules.filter((id) => id in readingsOfWay(state));
    return switched.length === 0 ? finding : { ...finding, message: `Under the preferred answer to ${switched.join(' and ')}: ${finding.message}` };
}

/** A state that came by a link, without readings that there are not, and without picks that lead nowhere. */
export function soundState(ssbroute, state, catalogue, today) {
    const isKnown = ([id, answer]) => catalogue.some((one) => one.id === id && one.answers.some((other) => other.answer === answer));
    const known = (readings) => Object.fromEntries(Object.entries(readings).filter(isKnown));
    const sound = { ...state, readings: known(state.readings), assumed: known(state.assumed) };
    try {
        ssbroute.follow(withDefaultTime(sound, today).scenario, { readings: readingsOfWay(sound), picks: sound.picks });
        return sound;
    } catch {
        return { ...sound, picks: [] };
    }
}

/** Whether a reading has been switched, or leads to a contested outcome. Unlike `matters`, this takes no further decision. */
export const isInvolved = (id, readings, contested) => id in readings || contested.some((outcome) => id in outcome.readings);

/**
 * Whether a reading matters to an answer: another answer to it changes what is permitted, or has already; or a contested outcome hangs
 * on it. It takes as many decisions as the reading has answers.
 */
export function matters(ssbroute, { scenario, readings }, { permitted, contested }, { id, answers }) {
    if (isInvolved(id, readings, contested)) return true;
    return answers.some(({ answer }) => {
        const other = ssbroute.decide(scenario, { readings: { ...readings, [id]: answer }, contested: false });
        return !areSameOutcomes(other.permitted, permitted);
    });
}

function areSameOutcomes(some, others) {
    return some.length === others.length && some.every((outcome, index) => isSameOutcome(outcome, others[index]));
}
