// Asks the ssbroute package why a message does not arrive, and how to fix it.
import { readingsOfWay } from './state.mjs';
import { asImport } from './takeaway.mjs';

const where = (ssbroute, state, today, more = {}) =>
    ssbroute.where(asImport(state), { now: state.scenario.now ?? today, readings: readingsOfWay(state), ...more });

/** The diagnosis of the state's message, under the readings of the steps that are shown. Null if the state is invalid. */
export function adviceOn(ssbroute, state, today) {
    try {
        return where(ssbroute, state, today).answers[0] ?? null;
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return null;
        throw error;
    }
}

/** The instance with the verified fixes applied. */
export const fixedInstance = (ssbroute, state, today) =>
    where(ssbroute, state, today, { after_fixes: true, decision: { answer: 0, hop: 0 } }).decision.scenario.instance;
