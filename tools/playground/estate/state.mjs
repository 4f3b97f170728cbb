// The state of the estate view: files ({name, server, content}) and the options of `where`, as typed.

export const emptyEstate = {
    files: [],
    aliases: [],
    options: { to: '', from: '', from_service: '', identifier: '', database: '', variables: '', now: '' },
    isLenient: false,
    isExample: false,
};

/** The user's first files replace the example. A file never replaces another one, even of the same name. */
export function withFiles(estate, added) {
    const base = estate.isExample ? emptyEstate : estate;
    const names = new Set(base.files.map(({ name }) => name));
    const renamed = added.map((file) => {
        let { name } = file;
        for (let copy = 2; names.has(name); copy += 1) name = numbered(file.name, copy);
        names.add(name);
        return { server: '', ...file, name };
    });
    return { ...base, files: [...base.files, ...renamed] };
}

/** Files in a folder refer to each other by name, so a duplicate is numbered on its folder instead. */
const numbered = (name, copy) => name.replace(name.includes('/') ? /(?=\/)/u : /(?=\.[^.]*$)|$/u, ` (${copy})`);

/** The folder that a file was added with, if any. */
export const folderOf = ({ name }) => name.match(/^[^/]*(?=\/)/u)?.[0];

export const pastedFile = (content) => ({ name: 'Pasted text', content });

/** Applies `change`, a function of a file, to the named files. */
export function withChangedFiles(estate, names, change) {
    const files = estate.files.map((file) => (names.includes(file.name) ? { ...file, ...change(file) } : file));
    return { ...estate, files, isExample: false };
}

/** Assigns files to a server. Assigning a database project also assigns the files in its directory. */
export function withServer(estate, names, server) {
    const directories = names.flatMap((name) => name.match(/^(.*\/)[^/]*\.sqlproj$/iu)?.[1] ?? []);
    const members = estate.files.map(({ name }) => name).filter((name) => directories.some((directory) => name.startsWith(directory)));
    return withChangedFiles(estate, [...names, ...members], () => ({ server }));
}

export const withoutFiles = (estate, names) => ({
    ...estate,
    files: estate.files.filter(({ name }) => !names.includes(name)),
    isExample: false,
});

export const withOptions = (estate, options) => ({ ...estate, options: { ...estate.options, ...options } });

/** Suggests a server name for each file: the first path segment in which the files differ, without the extension. */
export function suggestedServers(names) {
    const paths = names.map((name) => name.replace(/\.[^./]*$/u, '').split('/'));
    const depth = paths[0].findIndex((part, index) => paths.some((path) => path[index] !== part));
    return new Map(names.map((name, index) => [name, paths[index][depth] ?? name]));
}

const isText = (value) => typeof value === 'string';

/** Pasted and edited files exist only in the page. */
export const hasUnsavedText = ({ files, isExample }) => !isExample && files.some(({ content }) => isText(content));

/** The estate as JSON, for a share link. */
export function toShared(estate) {
    const binary = (bytes) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
    const files = estate.files.map(({ content, ...file }) => ({ ...file, ...(isText(content) ? { text: content } : { bytes: binary(content) }) }));
    return { ...estate, files };
}

/** Throws if the link does not hold an estate. */
export function fromShared({ files, aliases, options, isLenient, isExample }) {
    const texts = [
        ...files.flatMap(({ name, server, text, bytes }) => [name, server, text ?? bytes]),
        ...aliases.flatMap(({ host, server }) => [host, server]),
        ...Object.values(options),
    ];
    if (!texts.every(isText)) throw new Error('this link holds no estate');
    return {
        files: files.map(({ text, bytes, ...file }) => ({ ...file, content: text ?? Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)) })),
        aliases,
        options: { ...emptyEstate.options, ...options },
        isLenient: isLenient === true,
        isExample: isExample === true,
    };
}
