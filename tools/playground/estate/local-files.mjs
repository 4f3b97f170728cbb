// Reads the files that the user chooses or drops. They are kept as bytes, because the library detects their encoding.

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

const byPath = (one, other) => (one.name < other.name ? -1 : 1);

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

/** A file's content for the editor. */
export function editableText(content) {
    if (typeof content === 'string') return content;
    const [first, second] = content;
    if (first === 0xff || second === 0) return new TextDecoder('utf-16le').decode(content);
    if (first === 0xfe || first === 0) return new TextDecoder('utf-16be').decode(content);
    try {
        return new TextDecoder('utf-8', { fatal: true }).decode(content);
    } catch {
        // Joined files can have UTF-8 byte order marks, which become these three letters.
        return new TextDecoder('windows-1252').decode(content).replaceAll('\xEF\xBB\xBF', '');
    }
}
