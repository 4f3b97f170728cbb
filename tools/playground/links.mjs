// The share link of each view, as {fragment, note}, or as {refusal} with the reason that there is none.
import { diagnose } from './estate/diagnosis.mjs';
import { editableText } from './estate/local-files.mjs';
import { sharedImport } from './estate/shared-import.mjs';
import { fromShared } from './estate/state.mjs';
import { fragmentOf, fragmentOfEstate, multilineName } from './share.mjs';

/** The message gives the line of the script on which the name opens, or else quotes its first line. */
function multilineRefusal(multiline, files = []) {
    const [first] = linesOf(multiline);
    const opensName = (line) => ['[', '"', "'"].some((delimiter) => line.endsWith(delimiter + first));
    const places = files.map(({ name, content }) => ({ name, line: linesOf(editableText(content)).findIndex(opensName) + 1 }));
    const place = places.find(({ line }) => line > 0);
    const which = place ? `on line ${place.line} of ${place.name}` : `that begins with '${first}'`;
    return `No link was made, because the name ${which} has a line break, and may contain other statements and their passwords. Check for a missing ] or quote.`;
}

const linesOf = (text) => text.split(/\r\n?|\n/u);

export async function linkToDecision(state) {
    const name = multilineName(state.scenario);
    if (name) return { refusal: multilineRefusal(name) };
    return { fragment: await fragmentOf(state), note: 'The link itself contains your input, so anyone who has it can read that. Nothing is uploaded.' };
}

const estateNote =
    'The link itself contains the configuration: the names of servers, databases, services, queues and routes, their addresses and settings, ' +
    'and the messages’ senders and targets. Anyone who has the link can read that. It omits your files, their names and the remarks about them. ' +
    'Nothing is uploaded.';

const refusals = {
    unanswered: 'There is no diagnosis to share yet. Add files, and settle any question or error that the page shows.',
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

/** `shown` is the {estate, diagnosis} on the page, which lags behind the estate after an edit. */
export async function linkToEstate(ssbroute, estate, shown) {
    const diagnosis = shown.estate === estate ? shown.diagnosis : diagnose(ssbroute, estate);
    if (diagnosis.question || !diagnosis.result?.answers.length) return { refusal: refusals.unanswered };
    const shared = sharedPart(estate, diagnosis);
    const name = multilineName(shared);
    if (name) return { refusal: multilineRefusal(name, estate.files) };
    const fragment = await fragmentOfEstate(shared);
    if (!fragment) return { refusal: refusals.tooLarge };
    const opened = diagnose(ssbroute, fromShared(shared));
    return !opened.question && summaryOf(opened) === summaryOf(diagnosis) ? { fragment, note: estateNote } : { refusal: refusals.different };
}
