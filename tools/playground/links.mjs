// The share link of each view, as {fragment, note}, or as {refusal} with the reason that there is none.
import { diagnose } from './estate/diagnosis.mjs';
import { sharedImport } from './estate/shared-import.mjs';
import { fromShared } from './estate/state.mjs';
import { fragmentOf, fragmentOfEstate } from './share.mjs';

export async function linkToDecision(state) {
    return { fragment: await fragmentOf(state), note: 'The link itself contains your input, so anyone who has it can read that. Nothing is uploaded.' };
}

const estateNote =
    'The link itself contains the configuration: the names of servers, databases, services, queues and routes, their addresses and settings, ' +
    'and the messages’ senders and targets. Anyone who has the link can read that. It omits your files, their names and the remarks about them. ' +
    'Nothing is uploaded.';

const refusals = {
    unanswered: 'There is no diagnosis to share yet. Add files, and settle any question or error that the page shows.',
    preview: 'No link was made, because it would show the configuration without the fix. Select Show without the fix, or share the saved map.',
    tooLarge: 'This configuration is too large for a link. Share the saved map or the fix script instead.',
    different:
        'No link was made, because it would give another diagnosis. A link holds only the resulting configuration, and this diagnosis also ' +
        'depends on the files, as a preview of a script does. Share the saved map instead, or remove the previewed script.',
};

/** The verdict and the causes of each conversation. Answers that differ only in the wording of a status count once. */
function summaryOf({ result }) {
    const summaries = result?.answers.map(({ instance, message, verdict, diagnostics }) => JSON.stringify([instance, message, verdict, diagnostics.map(({ id }) => id)]));
    return [...new Set(summaries)].sort().join();
}

/** Of the options, a link has only the question and the time. The import has already applied the others. */
function sharedPart({ aliases, options: { to, from, from_service, identifier } }, { result, save, unusedAliases = [] }) {
    return {
        configuration: sharedImport(save()),
        aliases: aliases.filter((alias) => !unusedAliases.some((unused) => unused.alias === alias)),
        options: { now: result.now, ...(to !== '' && { to, from, from_service, identifier }) },
    };
}

/** `shown` is the {estate, diagnosis, isPreview} on the page, which lags behind the estate after an edit. */
export async function linkToEstate(ssbroute, estate, shown) {
    if (shown.estate === estate && shown.isPreview) return { refusal: refusals.preview };
    const diagnosis = shown.estate === estate ? shown.diagnosis : diagnose(ssbroute, estate);
    if (diagnosis.question || !diagnosis.result?.answers.length) return { refusal: refusals.unanswered };
    const shared = sharedPart(estate, diagnosis);
    const fragment = await fragmentOfEstate(shared);
    if (!fragment) return { refusal: refusals.tooLarge };
    const opened = diagnose(ssbroute, fromShared(shared));
    return !opened.question && summaryOf(opened) === summaryOf(diagnosis) ? { fragment, note: estateNote } : { refusal: refusals.different };
}
