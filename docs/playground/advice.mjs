// What keeps a message from arriving and what mends it, asked of the package ssbroute.
import { asImport } from './takeaway.mjs';

/** {causes, assumptions, transmission_status} for the message of a state; null while there is no answer. */
export function adviceOn(ssbroute, state, now) {
    try {
        return ssbroute.where(asImport(state), { now: state.scenario.now ?? now }).answers[0] ?? null;
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return null;
        throw error;
    }
}

/** The scenario with the verified fixes applied. */
export function repaired(ssbroute, state, now) {
    const { decision } = ssbroute.where(asImport(state), { now: state.scenario.now ?? now, after_fixes: true, decision: { answer: 0, hop: 0 } });
    return { ...state.scenario, instance: decision.scenario.instance };
}
