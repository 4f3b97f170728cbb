// A route leads to a host that no file describes: add its files, or declare it an alias.
import { useState } from 'preact/hooks';
import { Dialog } from '../fields.mjs';
import { html } from '../html.mjs';
import { listText } from '../words.mjs';
import { diagnose, withFilesOfHost } from './diagnosis.mjs';
import { Intake, useIntake } from './intake.mjs';
import { shownName } from './wording.mjs';

/** Without `host`, it asks for one. `children` come first. */
export function AliasForm({ host, servers, estate, onChange, children }) {
    const submitted = (event) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        onChange({ ...estate, aliases: [...estate.aliases, { host: host ?? form.get('host').trim(), server: form.get('server') }] });
        event.currentTarget.reset();
    };
    return html`<form class="tools missing" onSubmit=${submitted}>
        ${children}
        ${!host && html`<input name="host" aria-label="Alias" placeholder="HOST or HOST:PORT" required spellcheck=${false} />`}
        <label>
            ${host && `or ${host} `}is another name for${' '}
            <select name="server" required>
                <option value="">choose a server</option>
                ${servers.map(shownName).map((name) => html`<option value=${name}>${name}</option>`)}
            </select>
        </label>
        <button>Add alias</button>
    </form>`;
}

/** Empty unless files that were added for the host name other servers, and the host is still missing. */
function noticeOf(ssbroute, host, { estate, others }) {
    if (others.length === 0) return '';
    const { unknown_hosts: hosts = {} } = diagnose(ssbroute, estate).result ?? {};
    if (!Object.values(hosts).includes(host)) return '';
    const described = listText(others.map(({ name, servers }) => `${name} describes ${listText(servers)}`));
    return `${described}, not ${host}. If ${host} is another name for that server, add an alias.`;
}

function MissingServer({ ssbroute, host, servers, estate, onChange }) {
    const [isAdding, setAdding] = useState(false);
    const intake = useIntake((files) => {
        setAdding(false);
        const added = withFilesOfHost(ssbroute, estate, files, host);
        onChange(added.estate, null, noticeOf(ssbroute, host, added));
    });
    return html`<${AliasForm} ...${{ host, servers, estate, onChange }}>
            <button type="button" class="main" onClick=${() => setAdding(true)}>Add this server</button>
        <//>
        ${isAdding &&
        html`<div data-dragging=${intake.isDragging} onDragOver=${intake.onDrag} onDragLeave=${intake.onDrag} onDrop=${intake.onDrag}>
            <${Dialog} title=${`Add ${host}`} onClose=${() => setAdding(false)}><${Intake} intake=${intake} /><//>
        </div>`}`;
}

/** An offer for each server that the diagnostic or its fix says was not given. */
export function MissingServers({ ssbroute, diagnostic: { address, message, notes = [], fix }, result, estate, onChange }) {
    const { servers, unknown_hosts: hosts } = result;
    const words = [message, ...notes, fix?.note ?? ''].filter((text) => text.includes('not given')).flatMap((text) => text.split(/[.,;]?(?: |$)/u));
    const missing = new Set([address, ...words].filter((word) => Object.hasOwn(hosts, word)).map((word) => hosts[word]));
    return [...missing].map((host) => html`<${MissingServer} key=${host} ...${{ ssbroute, host, servers, estate, onChange }} />`);
}
