// A route leads to a host that no file describes: add its files, or declare it an alias.
import { useState } from 'preact/hooks';
import { Dialog } from '../fields.mjs';
import { html } from '../html.mjs';
import { Intake, useIntake } from './intake.mjs';
import { withFiles } from './state.mjs';

export function MissingServer({ host, servers, estate, onChange }) {
    const [isAdding, setAdding] = useState(false);
    const intake = useIntake((files) => {
        setAdding(false);
        onChange(withFiles({ ...estate, isExample: false }, files.map((file) => ({ ...file, server: host }))));
    });
    const aliased = (event) => {
        event.preventDefault();
        onChange({ ...estate, aliases: [...estate.aliases, { host, server: new FormData(event.currentTarget).get('server') }] });
    };
    return html`<form class="tools missing" onSubmit=${aliased}>
            <button type="button" class="main" onClick=${() => setAdding(true)}>Add this server</button>
            <label>
                or this is another name for${' '}
                <select name="server" required>
                    <option value="">choose a server</option>
                    ${servers.map(({ name }) => html`<option value=${name}>${name}</option>`)}
                </select>
            </label>
            <button>Add alias</button>
        </form>
        ${isAdding &&
        html`<div ...${intake.dropTarget}>
            <${Dialog} title=${`Add ${host}`} onClose=${() => setAdding(false)}><${Intake} intake=${intake} /><//>
        </div>`}`;
}
