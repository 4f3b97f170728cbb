// Forms that ask for the message, the server of each file, and the import options.
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Paged } from '../controls.mjs';
import { CheckField, LinesField, TextField } from '../fields.mjs';
import { html } from '../html.mjs';
import { guidWarning, spaceWarning, warningsAt } from '../problems.mjs';
import { linesOf, listOf } from '../values.mjs';
import { listText } from '../words.mjs';
import { serverGroups, withOptions, withServer } from './state.mjs';

export const optionLabels = {
    to: 'To service',
    from: 'From database',
    from_service: 'From service',
    identifier: 'To broker identifier',
    database: 'Default database',
    now: 'Time (UTC)',
    variables: 'SQLCMD variables',
};

export function OptionsForm({ ssbroute, estate, diagnosis: { optionProblems = [] }, onChange }) {
    const { options } = estate;
    const problems = [
        ...optionProblems,
        ...['to', 'from_service', 'database'].flatMap((name) => warningsAt(name, spaceWarning(options[name]))),
        ...warningsAt('identifier', options.identifier !== '' && guidWarning(ssbroute, options.identifier)),
    ];
    const set = (name, value) => onChange(withOptions(estate, { [name]: value }), name);
    // A share link sets the time, which must not go unnoticed.
    const details = useRef(null);
    const hasTime = options.now !== '';
    useLayoutEffect(() => {
        if (hasTime) details.current.open = true;
    }, [hasTime]);
    const field = (name, hint) =>
        html`<${TextField} required label=${optionLabels[name]} ...${{ hint, problems }} place=${name} value=${options[name]} onChange=${(value) => set(name, value)} />`;
    return html`<section class="stack" aria-labelledby="question-heading">
        <h2 id="question-heading">Message</h2>
        ${field('to', 'all messages in the files')}
        ${options.to !== '' && [
            field('from', 'any'),
            field('from_service', 'for the return path'),
            field('identifier', 'any'),
        ]}
        <details ref=${details}>
            <summary>Options</summary>
            <div class="stack">
                ${field('database', 'for files that name none')}
                ${field('now', 'now, or 2026-01-01T00:00:00Z')}
                <${LinesField}
                    label=${optionLabels.variables}
                    hint="NAME=VALUE"
                    place="variables"
                    value=${listOf(options.variables)}
                    problems=${problems}
                    onChange=${(lines) => set('variables', linesOf(lines))}
                />
                <${CheckField}
                    label="Lenient: accept invalid statements and skip unreadable rows"
                    checked=${estate.isLenient}
                    onChange=${(isLenient) => onChange({ ...estate, isLenient })}
                />
            </div>
        </details>
    </section>`;
}

const hostField = (label, name) =>
    html`<label class="file-server">${label} <input name=${name} required pattern="\\S+" title="A host name has no spaces." list="server-names" spellcheck=${false} /></label>`;

const formHandler = (handle) => (event) => {
    event.preventDefault();
    handle(new FormData(event.currentTarget));
};

/** Asks the library's question. The answer changes only the files that it lists. */
export function WhichServer({ estate, question: { files: names, reason }, onChange }) {
    const groups = serverGroups(names);
    const assign = (hostOf) => onChange(groups.filter(hostOf).reduce((changed, group) => withServer(changed, group.names, hostOf(group)), estate));
    const hosts = groups.map(({ host }) => host);
    return html`<div class="headline">
        <h2>Which server does each file belong to?</h2>
        <p>${reason.startsWith('this ') ? names[0] : 'Reason'}: ${reason}.</p>
        <form class="stack hosts" onSubmit=${formHandler((form) => assign(({ path }) => form.get(path)))}>
            <p>Enter the host name that routes use for each server. Fixes use these names.</p>
            <${Paged} items=${groups} size=${6}>${({ path }) => html`<div key=${path}>${hostField(`Host of ${path}`, path)}</div>`}<//>
            <p><button class="main">Use these host names</button></p>
        </form>
        ${groups.length > 1 &&
        html`${hosts.every(Boolean) &&
            new Set(hosts).size === hosts.length &&
            html`<p class="tools">
                If the files are named after their hosts:
                <button type="button" onClick=${() => assign(({ host }) => host)}>Separate servers: ${listText(hosts)}</button>
            </p>`}
            <form class="tools" onSubmit=${formHandler((form) => onChange(withServer(estate, names, form.get('host'))))}>
                ${hostField('Or one host for all', 'host')}
                <button>All on one server</button>
            </form>`}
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
