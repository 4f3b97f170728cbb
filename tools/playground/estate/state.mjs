// The state of the estate view: files ({name, server, content, isExample}) and the options of `where`, as typed.

export const emptyEstate = {
    files: [],
    aliases: [],
    options: { to: '', from: '', from_service: '', identifier: '', database: '', variables: '', now: '' },
    isLenient: false,
};

/** A file with the name of a listed one is numbered. */
export function withFiles(estate, added) {
    const names = new Set(estate.files.map(({ name }) => name));
    const renamed = added.map((file) => {
        let { name } = file;
        for (let copy = 2; names.has(name); copy += 1) name = numbered(file.name, copy);
        names.add(name);
        return { server: '', ...file, name };
    });
    return { ...estate, files: [...estate.files, ...renamed] };
}

export const withoutExample = (estate) => ({ ...estate, files: estate.files.filter(({ isExample }) => !isExample) });

/** Files in a folder refer to each other by name, so a duplicate is numbered on its folder instead. */
const numbered = (name, copy) => name.replace(name.includes('/') ? /(?=\/)/u : /(?=\.[^.]*$)|$/u, ` (${copy})`);

/** The folder that a file was added with, if any. */
export const folderOf = ({ name }) => name.match(/^[^/]*(?=\/)/u)?.[0];

/** [title, files] for each loose file and each top-level folder, in reading order. A folder's title ends with a slash. */
export function entriesOf(files) {
    const entries = new Map();
    for (const file of files) {
        const title = folderOf(file) ? `${folderOf(file)}/` : file.name;
        if (!entries.has(title)) entries.set(title, []);
        entries.get(title).push(file);
    }
    return [...entries];
}

/** Moves one of those entries up (`step` is -1) or down (1). Inside a folder, the library decides the order. */
export function withMovedEntry(estate, index, step) {
    const entries = entriesOf(estate.files);
    entries.splice(index + step, 0, ...entries.splice(index, 1));
    return { ...estate, files: entries.flatMap(([, files]) => files) };
}

export const pastedName = 'Pasted text';
export const pastedFile = (content) => ({ name: pastedName, content });

function withChangedFiles(estate, names, change) {
    return { ...estate, files: estate.files.map((file) => (names.includes(file.name) ? { ...file, ...change } : file)) };
}

/** An example file that was edited is the user's own. */
export const withText = (estate, name, content) => withChangedFiles(estate, [name], { content, isExample: false });

export const withServer = (estate, names, server) => withChangedFiles(estate, names, { server });

export const withoutFiles = (estate, names) => ({ ...estate, files: estate.files.filter(({ name }) => !names.includes(name)) });

export const withoutAlias = (estate, alias) => ({ ...estate, aliases: estate.aliases.filter((other) => other !== alias) });

export const withOptions = (estate, options) => ({ ...estate, options: { ...estate.options, ...options } });

/**
 * Groups files that may be for different servers by the first path segment in which they differ. Returns [{path, names, host}].
 * `host` is that segment without its extension, if that can be a host name. The page's own labels, such as "Pasted text" and
 * "routes (2)", cannot.
 */
export function serverGroups(names) {
    const paths = names.map((name) => name.split('/'));
    const depth = paths[0]?.findIndex((part, index) => paths.some((path) => path[index] !== part));
    if (depth === -1) return [{ path: names[0], names }];
    const groups = new Map();
    for (const parts of paths) {
        const path = parts.slice(0, depth + 1).join('/');
        const stem = depth === parts.length - 1 ? parts[depth].replace(/\.[^.]*$/u, '') : parts[depth];
        if (!groups.has(path)) groups.set(path, { path, names: [], host: /^[\p{L}\d][\p{L}\d_.-]*$/u.test(stem) ? stem : undefined });
        groups.get(path).names.push(parts.join('/'));
    }
    return [...groups.values()];
}

const isText = (value) => typeof value === 'string';

/** Pasted and edited files exist only in the page. `linked` is the estate of the link that was opened, if any. */
export const hasUnsavedText = ({ files }, linked) => files.some((file) => !file.isExample && isText(file.content) && !linked?.files.includes(file));

const sharedFile = (configuration) => ({ name: 'Shared configuration.json', server: '', text: JSON.stringify(configuration, null, 1) });

/**
 * Throws if the link does not hold an estate. Links from before 0.13.0 have `files` instead of a `configuration`, and those from
 * before 0.11.0 have one `isExample` for all files.
 */
export function fromShared({ configuration, files = [sharedFile(configuration)], aliases, options, isLenient, isExample }) {
    const texts = [
        ...files.flatMap(({ name, server, text, bytes }) => [name, server, text ?? bytes]),
        ...aliases.flatMap(({ host, server }) => [host, server]),
        ...Object.values(options),
    ];
    if (!texts.every(isText)) throw new Error('this link holds no estate');
    return {
        files: files.map(({ text, bytes, ...file }) => ({
            ...(isExample === true && { isExample }),
            ...file,
            content: text ?? Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)),
        })),
        aliases,
        options: { ...emptyEstate.options, ...options },
        isLenient: isLenient === true,
    };
}
