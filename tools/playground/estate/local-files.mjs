// Reads the files that the user chooses or drops. They are kept as bytes, which the library decodes.

const maxBytes = 256 * 2 ** 20;
const isHidden = (path) => path.includes('/.');

async function readAll(found) {
    const visible = found.filter(({ name }) => !isHidden(name));
    if (visible.length === 0) throw new Error('No files were found.');
    if (visible.reduce((sum, { file }) => sum + file.size, 0) > maxBytes) {
        throw new Error('These files total more than 256 MB. Choose only the scripts and exports, or use the command line.');
    }
    return Promise.all(visible.map(async ({ name, file }) => ({ name, content: new Uint8Array(await file.arrayBuffer()) })));
}

/** The order in which the library reads a folder: V2.sql comes before v10.sql. */
const sortKey = ({ name }) => name.toLowerCase().replaceAll('/', '\0').replaceAll(/\d+/gu, (digits) => digits.padStart(20, '0'));
const byPath = (one, other) => (sortKey(one) < sortKey(other) ? -1 : 1);

export function chosenFiles(files) {
    const found = [...files].map((file) => ({ name: file.webkitRelativePath || file.name, file }));
    return readAll(found[0]?.file.webkitRelativePath ? found.sort(byPath) : found);
}

async function filesUnderEntry(entry) {
    const name = entry.fullPath.slice(1);
    if (isHidden(name)) return [];
    if (entry.isFile) return [{ name, file: await new Promise((resolve, reject) => entry.file(resolve, reject)) }];
    const reader = entry.createReader();
    const nextBatch = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
    const entries = [];
    for (let batch = await nextBatch(); batch.length > 0; batch = await nextBatch()) entries.push(...batch);
    return (await Promise.all(entries.map(filesUnderEntry))).flat().sort(byPath);
}

async function filesUnderHandle(handle, name = handle.name) {
    if (isHidden(name)) return [];
    if (handle.kind === 'file') return [{ name, file: await handle.getFile() }];
    const found = [];
    for await (const child of handle.values()) found.push(await filesUnderHandle(child, `${name}/${child.name}`));
    return found.flat().sort(byPath);
}

/** Uses file system handles where they exist (Chromium), because Chromium cannot read entries on a file:// page. */
const filesOfItem = (item) => item.getAsFileSystemHandle?.().then(filesUnderHandle) ?? filesUnderEntry(item.webkitGetAsEntry());

export async function droppedFiles({ items, files }) {
    const dropped = [...items].filter(({ kind }) => kind === 'file');
    if (!dropped.some((item) => item.webkitGetAsEntry()?.isDirectory)) return chosenFiles(files);
    return readAll((await Promise.all(dropped.map(filesOfItem))).flat());
}

/** As in the library: UTF-8, unless the bytes begin with a UTF-16 byte order mark, or with two ASCII characters in little-endian UTF-16. */
export function encodingOf(bytes) {
    const isAscii = (at) => bytes[at] > 0 && bytes[at] < 0x80 && bytes[at + 1] === 0;
    return { 0xfffe: 'utf-16le', 0xfeff: 'utf-16be' }[bytes[0] * 256 + bytes[1]] ?? (isAscii(0) && isAscii(2) ? 'utf-16le' : 'utf-8');
}

export const editableText = (content) => (typeof content === 'string' ? content : new TextDecoder(encodingOf(content)).decode(content));
