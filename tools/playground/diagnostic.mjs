// Shows one diagnostic with its graded fix.
import { unnamedServer } from './estate/wording.mjs';
import { html } from './html.mjs';

const grades = {
    verified: ['✓ Verified fix', 'Checked against the routing model and your input, not on a server.'],
    'needs-a-value': ['✎ Needs a value', 'Not applied until you supply the value.'],
    'your-decision': ['! Your decision', 'Not applied automatically. Review the consequence first.'],
};

export const hasVerifiedFix = ({ fix }) => fix?.grade === 'verified';

function Fix({ statement, grade, instance, database, note, candidates, question }) {
    const [title, meaning] = grades[grade];
    return html`<div class="fix">
        <p><span class=${`badge ${grade}`}>${title}</span> Run on <b>${instance}</b>${database && html` in database <b>${database}</b>`}</p>
        <pre class="sql"><code>${statement}</code></pre>
        ${note && html`<p>${note}</p>`}
        ${candidates && html`<ul>${candidates.map((candidate) => html`<li>${candidate}</li>`)}</ul>`}
        ${question && html`<p><b>${question}</b></p>`}
        <p class="aside">${meaning}</p>
    </div>`;
}

/** `children` are controls that act on it. For a server that was not given, they replace the advice. */
export function Diagnostic({ diagnostic: { id, severity, instance, location, address, message, notes = [], advice, fix }, children }) {
    const place = [severity, id, instance, location && `${location.file}:${location.line}`];
    return html`<div class="diagnostic">
        <p class="cause">${message}</p>
        <p class="aside">${place.filter(Boolean).join(' · ')}</p>
        ${notes.map((note) => html`<p>${note}</p>`)}
        ${fix ? html`<${Fix} ...${fix} />` : !(address && children) && html`<p>${advice}</p>`}
        ${children}
    </div>`;
}

/** The assumptions behind an answer, the age of its messages, the server's own transmission_status, and what was not checked. */
export function Caveats({ answer: { assumptions, waiting, transmission_status: status, not_checked: notChecked } }) {
    const label = (server) => (server && server !== unnamedServer ? `Assumption for ${server}` : 'Assumption');
    return html`${assumptions.map(({ instance, sentence }) => html`<p class="assumed">${label(instance)}: ${sentence}</p>`)}
        ${waiting && (waiting.state !== 'backlog' || !status) && html`<p class="aside">${waiting.sentence}</p>`}
        ${status && html`<p class="aside">${status.sentence}</p>`}
        ${notChecked && html`<p class="aside">${notChecked}</p>`}`;
}
