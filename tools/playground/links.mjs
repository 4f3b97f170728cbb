// The share link of each view, as {fragment, note, warning}.
import { shareable } from './estate/sharing/shareable.mjs';
import { fragmentOf, fragmentOfEstate } from './share.mjs';
import { withDefaultTime } from './state.mjs';
import { today } from './values.mjs';
import { listText } from './words.mjs';

const note = 'The link itself contains your input, so anyone who has it can read that. Nothing is uploaded.';

export const linkToDecision = async (ssbroute, state) => ({ fragment: await fragmentOf(withDefaultTime(state, today())), note });

/** Null if the files are too large. */
export async function linkToEstate(ssbroute, original) {
    const shared = shareable(ssbroute, original);
    if (!shared) return null;
    const { estate, changed, omitted, hasSameDiagnosis } = shared;
    const notes = [
        note,
        changed.length > 0 && `Passwords and secrets were removed from the link’s copy of ${listText(changed)}.`,
        omitted.length > 0 && `The link omits the files that were skipped: ${listText(omitted)}.`,
    ];
    return {
        fragment: await fragmentOfEstate(estate),
        note: notes.filter(Boolean).join(' '),
        warning: hasSameDiagnosis ? undefined : 'The link gives another diagnosis than this page, because the diagnosis depends on something that was removed.',
    };
}
