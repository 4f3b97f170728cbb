// The copy of an estate that goes into a share link.
import { diagnose } from '../diagnosis.mjs';
import { encodingOf } from '../local-files.mjs';
import { folderOf, withOptions, withoutFiles } from '../state.mjs';
import { withoutSecrets } from './secrets.mjs';

/** Converts between content and a string of its code units. Unlike decoding, this loses no byte. */
function codeUnits(content) {
    if (typeof content === 'string') return { text: content, contentOf: (text) => text };
    const shifts = { 'utf-16le': [0, 8], 'utf-16be': [8, 0], 'utf-8': [0] }[encodingOf(content)];
    const count = Math.floor(content.length / shifts.length);
    const unitAt = (index) => shifts.reduce((unit, shift, byte) => unit | (content[index * shifts.length + byte] << shift), 0);
    const bytesOf = (unit) => shifts.map((shift) => unit.charCodeAt(0) >> shift);
    return {
        text: Array.from({ length: count }, (_, index) => String.fromCharCode(unitAt(index))).join(''),
        contentOf: (text) => Uint8Array.from([...text.split('').flatMap(bytesOf), ...content.subarray(count * shifts.length)]),
    };
}

function withoutItsSecrets(estate) {
    const units = estate.files.map(({ content }) => codeUnits(content));
    const { scripts, variables } = withoutSecrets(units.map(({ text }) => text), estate.options.variables);
    const files = estate.files.map((file, index) => (scripts[index] === units[index].text ? file : { ...file, content: units[index].contentOf(scripts[index]) }));
    const changed = files.filter((file, index) => file !== estate.files[index]).map(({ name }) => name);
    return { estate: withOptions({ ...estate, files }, { variables }), changed: [...changed, ...(variables === estate.options.variables ? [] : ['SQLCMD variables'])] };
}

/** A file that only came with its folder, and is neither code nor read by a project or script. */
const isUnrelated = (file) => file.is_skipped && folderOf(file) && file.read_as !== `part of ${file.part_of}` && !/\.(?:sql|props|targets)$/iu.test(file.name);

const summaryOf = ({ result }) => JSON.stringify(result?.answers.map(({ verdict, diagnostics }) => [verdict, diagnostics.map(({ id }) => id)]));

/** Browsers follow addresses of up to 2 MB. */
const maxBytes = 1_000_000;

/**
 * Returns {estate, changed, omitted, hasSameDiagnosis}, or null if the files are too large. The estate has the time of the diagnosis.
 * Secrets were removed from the inputs named in `changed`. `omitted` names the unrelated files of folders, which may be private keys.
 */
export function shareable(ssbroute, original) {
    const diagnosis = diagnose(ssbroute, original);
    const { files = [], now = original.options.now } = diagnosis.result ?? {};
    const omitted = files.filter(isUnrelated).map(({ name }) => name);
    const used = withOptions(withoutFiles(original, omitted), { now });
    if (used.files.reduce((sum, { content }) => sum + content.length, 0) > maxBytes) return null;
    const { estate, changed } = withoutItsSecrets(used);
    return { estate, changed, omitted, hasSameDiagnosis: summaryOf(diagnose(ssbroute, estate)) === summaryOf(diagnosis) };
}
