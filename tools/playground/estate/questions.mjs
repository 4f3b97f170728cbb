// Forms that ask for the message, the server of each file, and the import options.
import { Paged } from '../controls.mjs';
import { CheckField, TextField } from '../fields.mjs';
import { html } from '../html.mjs';
import { listText } from '../words.mjs';
import { suggestedServers, withOptions, withServer } from './state.mjs';

export function OptionsForm({ estate, onChange }) {
    const { options } = estate;
    const set = (name, value) => onChange(withOptions(estate, { [name]: value }), name);
    const field = (name, label, hint) =>
        html`<${TextField} required ...${{ label, hint }} place=${name} value=${options[name]} onChange=${(value) => set(name, value)} />`;
    return html`<section class="stack" aria-labelledby="question-heading">
        <h2 id="question-heading">Message</h2>
        ${field('to', 'To service', 'all messages in the files')}
        ${options.to !== '' && [
            field('from', 'From database', 'any'),
            field('from_service', 'From service', 'for the return path'),
            field('identifier', 'To broker identifier', 'any'),
        ]}
        <details>
            <summary>Options</summary>
            <div class="stack">
                ${field('database', 'Default database', 'for files that name none')}
                ${field('now', 'Time (UTC)', 'now, or 2026-01-01T00:00:00Z')}
                <div class="field">
                    <label for="variables">SQLCMD variables, one NAME=VALUE per line</label>
                    <textarea id="variables" rows="2" value=${options.variables} onInput=${(event) => set('variables', event.currentTarget.value)}></textarea>
                </div>
                <${CheckField}
                    label="Lenient: accept invalid statements and skip unreadable rows"
                    checked=${estate.isLenient}
                    onChange=${(isLenient) => onChange({ ...estate, isLenient })}
                />
            </div>
        </details>
    </section>`;
}

export function WhichServer({ estate, files, onChange }) {
    const unnamed = files.filter((file) => file.is_server_assumed);
    const names = unnamed.map(({ name }) => name);
    const suggested = suggestedServers(names);
    const separate = () => onChange(names.reduce((changed, name) => withServer(changed, [name], suggested.get(name)), estate));
    const together = (event) => {
        event.preventDefault();
        // Also move the exports that were merged into the same server as the scripts.
        const companions = files.filter(({ servers }) => servers.length === 1 && servers[0] === unnamed[0].servers[0]).map(({ name }) => name);
        onChange(withServer(estate, [...names, ...companions], new FormData(event.currentTarget).get('host')));
    };
    return html`<div class="headline">
        <h2>Which server does each file belong to?</h2>
        <p>These files do not name a server: ${listText(names)}. Enter each server’s real host name in the file list. Fixes use these names.</p>
        <p class="tools">
            If the files are named after their hosts:
            <button type="button" onClick=${separate}>Separate servers: ${listText([...new Set(suggested.values())])}</button>
        </p>
        <form class="tools" onSubmit=${together}>
            <label class="file-server">Or one host for all <input name="host" required list="server-names" spellcheck=${false} /></label>
            <button>All on one server</button>
        </form>
    </div>`;
}

export function WhichMessage({ estate, services, onChange }) {
    return html`<div class="headline">
        <h2>Which service is the message for?</h2>
        <p>The files contain no waiting messages and no <code>BEGIN DIALOG</code>. Choose a target service, or enter one under Message.</p>
        <div class="tools">
            <${Paged} items=${services} size=${20}>
                ${({ name, database }) =>
                    html`<button type="button" onClick=${() => onChange(withOptions(estate, { to: name, from: database }))}>${name} from ${database}</button>`}
            <//>
        </div>
    </div>`;
}
