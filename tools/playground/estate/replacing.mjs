// Replacing listed files with added ones of the same name.
import { entriesOf, folderOf, pastedName, withFiles } from './state.mjs';

/** The name of a file or folder without its parent folders, with and without the number of a copy. */
function namesOf(title) {
    const name = title.replace(/^.*\/(?=.)/u, '');
    return new Set([name, name.replace(/ \(\d+\)(?=\/$|\.[^.]*$|$)/u, '')]);
}

/**
 * The ways in which added files can replace listed ones. Each is a list of [added title, listed title], with titles as in `entriesOf`.
 * There are several ways if several listed files have the name, as when each server has a routes.sql.
 */
export function replacementsFor(estate, added) {
    const listed = new Map();
    for (const title of new Set([...entriesOf(estate.files).map(([entry]) => entry), ...estate.files.map(({ name }) => name)])) {
        for (const name of namesOf(title)) {
            if (!listed.has(name)) listed.set(name, []);
            listed.get(name).push(title);
        }
    }
    const matches = entriesOf(added).flatMap(([title]) => (title !== pastedName && listed.has(title) ? [[title, listed.get(title)]] : []));
    const count = Math.max(0, ...matches.map(([, titles]) => titles.length));
    return Array.from({ length: count }, (_, index) => matches.map(([title, titles]) => [title, titles[index] ?? titles[0]]));
}

/** The new files take the position, the name and the server of the old ones. A file that is new in a folder takes the folder's server. */
function withReplacedEntry(estate, title, files) {
    const isReplaced = (file) => file.name === title || `${folderOf(file)}/` === title;
    const servers = new Map(estate.files.filter(isReplaced).map(({ name, server }) => [name, server]));
    const [common, ...others] = new Set(servers.values());
    const replacements = files.map((file) => {
        const name = title.endsWith('/') ? file.name.replace(/^[^/]*\//u, () => title) : title;
        return { name, content: file.content, server: servers.get(name) ?? (others.length === 0 ? common : '') };
    });
    const position = estate.files.findIndex(isReplaced);
    const rest = estate.files.filter((file) => !isReplaced(file));
    return { ...estate, files: [...rest.slice(0, position), ...replacements, ...rest.slice(position)] };
}

/** Applies one of `replacementsFor`, and adds the other files. */
export function withReplacements(estate, added, pairs) {
    const entries = new Map(entriesOf(added));
    const replaced = pairs.reduce((changed, [title, listed]) => withReplacedEntry(changed, listed, entries.get(title)), estate);
    for (const [title] of pairs) entries.delete(title);
    return withFiles(replaced, [...entries.values()].flat());
}
