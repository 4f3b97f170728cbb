// The list of files, each with its detected format and its server.
import { useId, useState } from 'preact/hooks';
import { Disclosure, Paged } from '../controls.mjs';
import { html } from '../html.mjs';
import { countText } from '../words.mjs';
import { isProblemIn } from './diagnosis.mjs';
import { editableText } from './local-files.mjs';
import { AliasForm } from './missing-server.mjs';
import { entriesOf, withMovedEntry, withServer, withText, withoutAlias, withoutFiles } from './state.mjs';
import { shownName } from './wording.mjs';

function MoveButtons({ title, index, list: { estate, count, onChange } }) {
    const button = (step, label, arrow) => {
        const isPossible = index + step >= 0 && index + step < count;
        return html`<button
            type="button"
            class="plain"
            aria-label=${`Move ${title} ${label}`}
            title=${`Move ${label}`}
            aria-disabled=${isPossible ? undefined : 'true'}
            onClick=${() => isPossible && onChange(withMovedEntry(estate, index, step))}
        >${arrow}</button>`;
    };
    return count > 1 && html`${button(-1, 'up', '↑')}${button(1, 'down', '↓')}`;
}

/** The row's class and its status line. */
function statusOf(files, detail, { problems, asked }) {
    if (problems.some((problem) => files.some((file) => isProblemIn(problem, file)))) return ['rejected', '✕ Could not be used'];
    return files.some(({ name }) => asked.has(name)) ? ['asked', '? Which server is it for?'] : ['', detail];
}

/** A row for one file, or for all the files of a folder. Only a top-level row has an `index`. */
function Row({ title, index, detail, files, list, action, children }) {
    const { estate, read, hostless, onChange } = list;
    const messageId = useId();
    const names = files.map(({ name }) => name);
    const detected = new Set(names.flatMap((name) => read.get(name) ?? []).flatMap((file) => (file.is_server_assumed ? [] : file.servers)));
    const [{ server }] = files;
    const assigned = ({ currentTarget: { value } }) => onChange(withServer(estate, names, value), `server ${title}`);
    const [state, status] = statusOf(files, detail, list);
    const isHostless = hostless.has(server.trim());
    return html`<div class=${`file ${state}`} role="group" aria-label=${title}>
        <p class="file-name">
            <b>${title}</b>
            ${files[0].isExample && html`<span class="badge">Example</span>`}
            ${action}
            <button type="button" class="plain" data-removes onClick=${() => onChange(withoutFiles(estate, names))}>Remove</button>
            ${index !== undefined && html`<${MoveButtons} ...${{ title, index, list }} />`}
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
                ...${isHostless && { 'aria-invalid': 'true', 'aria-describedby': messageId }}
            />
        </label>
        ${isHostless && html`<p class="wrong" id=${messageId}>'${server.trim()}' is not a host name that routes can use. Enter one such as sales01.example.com.</p>`}
        ${children}
    </div>`;
}

function FileRow({ file, index, list }) {
    const [isEditing, setEditing] = useState(false);
    const { name, content } = file;
    const read = list.read.get(name);
    const edited = ({ currentTarget: { value } }) => list.onChange(withText(list.estate, name, value), `text ${name}`);
    const edit = html`<button type="button" class="plain" aria-expanded=${isEditing} onClick=${() => setEditing(!isEditing)}>Edit</button>`;
    return html`<${Row} title=${name} detail=${read && (read.is_skipped ? read.read_as : `Read as ${read.read_as}`)} files=${[file]} ...${{ index, list }} action=${edit}>
        ${isEditing &&
        html`<textarea aria-label=${`Text of ${name}`} rows="12" spellcheck=${false} value=${editableText(content)} onInput=${edited}></textarea>`}
    <//>`;
}

function FolderRow({ title, index, files, list }) {
    const used = files.flatMap(({ name }) => list.read.get(name) ?? []).filter((read) => !read.is_skipped);
    const kinds = [...new Set(used.map((read) => read.read_as))];
    return html`<${Row} ...${{ title, index, files, list }} detail=${kinds.length > 0 && `Read as ${kinds.join('; ')}`}>
        <${Disclosure} summary=${countText(files.length, 'file')}>
            ${() => html`<${Paged} items=${files} size=${20}>${(file) => html`<${FileRow} key=${file.name} ...${{ file, list }} />`}<//>`}
        <//>
    <//>`;
}

export function FileList({ estate, diagnosis: { result, question, problems = [], unusedAliases = [] }, onChange }) {
    const entries = entriesOf(estate.files);
    const list = {
        estate,
        problems,
        onChange,
        count: entries.length,
        read: new Map(result?.files.map((file) => [file.name, file])),
        asked: new Set(question?.files),
        hostless: new Set(result?.servers.filter((server) => server.connection_name === '').map(({ name }) => name)),
    };
    const servers = new Set([...(question?.servers ?? result?.servers.map(shownName) ?? []), ...estate.files.map(({ server }) => server)]);
    const whyUnused = new Map(unusedAliases.map(({ alias, reason }) => [alias, reason]));
    return html`<div class="files">
        <${Paged} items=${entries} size=${8}>
            ${([title, files], index) =>
                title.endsWith('/')
                    ? html`<${FolderRow} key=${title} ...${{ title, index, files, list }} />`
                    : html`<${FileRow} key=${title} file=${files[0]} ...${{ index, list }} />`}
        <//>
        ${estate.aliases.map(
            (alias) => html`<p class="file-name">
                <span>
                    <b>${alias.host}</b> is another name for <b>${alias.server}</b>
                    ${whyUnused.has(alias) && html` <span class="assumed">(not used: ${whyUnused.get(alias)})</span>`}
                </span>
                <button type="button" class="plain" data-removes onClick=${() => onChange(withoutAlias(estate, alias))}>Remove</button>
            </p>`,
        )}
        ${result && html`<${Disclosure} summary="Add an alias">${() => html`<${AliasForm} servers=${result.servers} ...${{ estate, onChange }} />`}<//>`}
        <datalist id="server-names">${[...servers].map((name) => html`<option value=${name} />`)}</datalist>
    </div>`;
}
