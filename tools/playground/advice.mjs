// Asks the ssbroute package why a message does not arrive, and how to fix it.
import { asImport } from './takeaway.mjs';

/** The diagnosis of the state's message, or null if the state is invalid. */
export function adviceOn(ssbroute, state, now) {
    try {
        return ssbroute.where(asImport(state), { now: state.scenario.now ?? now }).answers[0] ?? null;
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return null;
        throw error;
    }
}

/** The scenario with the verified fixes applied. */
export function fixedScenario(ssbroute, state, now) {
    const { decision } = ssbroute.where(asImport(state), { now: state.scenario.now ?? now, after_fixes: true, decision: { answer: 0, hop: 0 } });
    return { ...state.scenario, instance: decision.scenario.instance };
}
