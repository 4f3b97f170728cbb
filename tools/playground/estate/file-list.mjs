// The list of files, each with its detected format and its server.
import { useState } from 'preact/hooks';
import { Disclosure, Paged } from '../controls.mjs';
import { html } from '../html.mjs';
import { countText } from '../words.mjs';
import { isProblemIn } from './diagnosis.mjs';
import { editableText } from './local-files.mjs';
import { AliasForm } from './missing-server.mjs';
import { folderOf, withServer, withText, withoutAlias, withoutFiles } from './state.mjs';
import { shownName } from './wording.mjs';

/** A row for one file, or for all the files of a folder. */
function Row({ title, detail, files, list: { estate, read, problem, onChange }, action, children }) {
    const names = files.map(({ name }) => name);
    const detected = new Set(names.flatMap((name) => read.get(name) ?? []).flatMap((file) => (file.is_server_assumed ? [] : file.servers)));
    const [{ server }] = files;
    const assigned = ({ currentTarget: { value } }) => onChange(withServer(estate, names, value), `server ${title}`);
    const hasProblem = problem && files.some((file) => isProblemIn(problem, file));
    const [state, status] = !hasProblem ? ['', detail] : problem.isAboutServers ? ['asked', '? Which server is it for?'] : ['rejected', '✕ Could not be used'];
    return html`<div class=${`file ${state}`} role="group" aria-label=${title}>
        <p class="file-name">
            <b>${title}</b>
            ${files[0].isExample && html`<span class="badge">Example</span>`}
            ${action}
            <button type="button" class="plain" onClick=${() => onChange(withoutFiles(estate, names))}>Remove</button>
        </p>
        <p class="aside">${status}</p>
        <label class="file-server">
            Server
            <input
                list="server-names"
                spellcheck=${false}
                value=${files.every((file) => file.server === server) ? server : ''}
                placeholder=${[...detected].join(', ')}
                onInput=${assigned}
            />
        </label>
        ${children}
    </div>`;
}

function FileRow({ file, list }) {
    const [isEditing, setEditing] = useState(false);
    const { name, content } = file;
    const read = list.read.get(name);
    const edited = ({ currentTarget: { value } }) => list.onChange(withText(list.estate, name, value), `text ${name}`);
    const edit = html`<button type="button" class="plain" aria-expanded=${isEditing} onClick=${() => setEditing(!isEditing)}>Edit</button>`;
    return html`<${Row} title=${name} detail=${read && (read.is_skipped ? read.read_as : `Read as ${read.read_as}`)} files=${[file]} list=${list} action=${edit}>
        ${isEditing &&
        html`<textarea aria-label=${`Text of ${name}`} rows="12" wrap="off" spellcheck=${false} value=${editableText(content)} onInput=${edited}></textarea>`}
    <//>`;
}

function FolderRow({ title, files, list }) {
    const used = files.flatMap(({ name }) => list.read.get(name) ?? []).filter((read) => !read.is_skipped);
    const kinds = [...new Set(used.map((read) => read.read_as))];
    return html`<${Row} ...${{ title, files, list }} detail=${kinds.length > 0 && `Read as ${kinds.join('; ')}`}>
        <${Disclosure} summary=${countText(files.length, 'file')}>
            ${() => html`<${Paged} items=${files} size=${20}>${(file) => html`<${FileRow} key=${file.name} ...${{ file, list }} />`}<//>`}
        <//>
    <//>`;
}

/** [title, files] for each loose file and each top-level folder. A folder's title ends with a slash. */
function entriesOf(files) {
    const entries = new Map();
    for (const file of files) {
        const title = folderOf(file) ? `${folderOf(file)}/` : file.name;
        if (!entries.has(title)) entries.set(title, []);
        entries.get(title).push(file);
    }
    return [...entries];
}

export function FileList({ estate, diagnosis: { result, problem, unusedAliases = [] }, onChange }) {
    const list = { estate, problem, onChange, read: new Map(result?.files.map((file) => [file.name, file])) };
    const servers = new Set([...(result?.servers.map(shownName) ?? []), ...estate.files.map(({ server }) => server)]);
    const whyUnused = new Map(unusedAliases.map(({ alias, reason }) => [alias, reason]));
    return html`<div class="files">
        <${Paged} items=${entriesOf(estate.files)} size=${8}>
            ${([title, files]) =>
                title.endsWith('/')
                    ? html`<${FolderRow} key=${title} ...${{ title, files, list }} />`
                    : html`<${FileRow} key=${title} file=${files[0]} list=${list} />`}
        <//>
        ${estate.aliases.map(
            (alias) => html`<p class="file-name">
                <span>
                    <b>${alias.host}</b> is another name for <b>${alias.server}</b>
                    ${whyUnused.has(alias) && html` <span class="assumed">(not used: ${whyUnused.get(alias)})</span>`}
                </span>
                <button type="button" class="plain" onClick=${() => onChange(withoutAlias(estate, alias))}>Remove</button>
            </p>`,
        )}
        ${result && html`<${Disclosure} summary="Add an alias">${() => html`<${AliasForm} servers=${result.servers} ...${{ estate, onChange }} />`}<//>`}
        <datalist id="server-names">${[...servers].map((name) => html`<option value=${name} />`)}</datalist>
    </div>`;
}
