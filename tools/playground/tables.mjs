// The instance: its databases with their routing tables, and what it knows beside them.
import { useRef } from 'preact/hooks';
import { CheckField, LinesField, TextField, messagesAt } from './fields.mjs';
import { RoutesGrid } from './grid.mjs';
import { html, marked } from './html.mjs';
import { notesOf } from './notes.mjs';
import { pointer, put } from './pointer.mjs';
import { RuleName } from './rules.mjs';
import { addDatabase, databasesOf, removeDatabase, renameDatabase, routesOf, senderIndex, withRoutes } from './scenario.mjs';
import { fatesIn, tablesOf } from './way.mjs';
import { mentionedRules } from './words.mjs';

export const gridId = (index) => `routes-${index}`;

/** What became of a route, in words. */
function Fate({ name, fate, ruleTexts, inScope, isKnown }) {
    if (name === undefined || !isKnown) return html`<p class="fate-told"></p>`;
    if (fate === undefined) {
        const why = inScope ? 'was not reached' : 'is not considered, because this table is not in scope';
        return html`<p class="fate-told"><b>${name}</b> ${why}</p>`;
    }
    const { rule, because } = fate;
    const rules = mentionedRules(`${rule} ${because ?? ''}`);
    return html`<p class="fate-told">
        <b>${name}</b> ${fate.fate === 'chosen' ? `was chosen at ${rule}` : `was eliminated at ${rule}: ${because}`}.${' '}
        <span class="aside">${rules.map((id) => html`<${RuleName} id=${id} /> ${marked(ruleTexts.get(id))}${' '}`)}</span>
    </p>`;
}

function DatabaseSection({ scenario, linted, index, isSender, findings, problems, way, ruleTexts, linked, onLink, onChange }) {
    const database = databasesOf(scenario)[index];
    const place = (...steps) => pointer('instance', 'databases', index, ...steps);
    const set = (member, value) => onChange(put(scenario, ['instance', 'databases', index, member], value), place(member));
    const fates = way === undefined ? new Map() : fatesIn(database.name, way);
    const inScope = way !== undefined && tablesOf(way.trace).includes(database.name);
    const linkedHere = linked?.table === database.name ? linked.route : null;
    const headingId = `database-${index}`;
    return html`<section class=${`database ${inScope ? 'in-scope' : ''}`} aria-labelledby=${headingId}>
        <h3 id=${headingId}>
            <span>${database.name}</span>
            ${inScope && html`<span class="badge">in scope</span>`}
        </h3>
        <${RoutesGrid}
            id=${gridId(index)}
            label=${`Routes of ${database.name}`}
            routes=${routesOf(database)}
            notes=${notesOf(linted, index, findings, problems)}
            fates=${fates}
            linked=${linkedHere}
            onLink=${(route) => onLink(route === null ? null : { table: database.name, route })}
            onChange=${(routes, subject) => onChange(withRoutes(scenario, index, routes), subject)}
        >
            ${(name) => html`<${Fate} name=${name} fate=${fates.get(name)} isKnown=${way !== undefined} ...${{ ruleTexts, inScope }} />`}
        <//>
        <div class="fields">
            <${TextField}
                label="Database"
                required
                value=${database.name}
                place=${place('name')}
                problems=${problems}
                onChange=${(name) => onChange(renameDatabase(scenario, index, name, isSender), place('name'))}
            />
            <${TextField}
                label="service_broker_guid"
                value=${database.service_broker_guid}
                place=${place('service_broker_guid')}
                problems=${problems}
                hint="none"
                onChange=${(value) => set('service_broker_guid', value)}
            />
            <${LinesField}
                label="Services"
                value=${database.services}
                place=${place('services')}
                problems=${problems}
                hint="none"
                onChange=${(value) => set('services', value)}
            />
            <${CheckField}
                label="Broker enabled"
                checked=${database.is_broker_enabled ?? true}
                place=${place('is_broker_enabled')}
                onChange=${(value) => set('is_broker_enabled', value)}
            />
        </div>
        <button
            type="button"
            class="plain remove"
            data-removes
            onClick=${() => onChange(removeDatabase(scenario, index, isSender), null)}
            aria-label=${`Remove database ${database.name}`}
        >
            Remove database
        </button>
    </section>`;
}

/** The indexes of the databases, beginning with the one whose routing table is searched first. */
function searchedFirst(scenario, sender) {
    const databases = databasesOf(scenario);
    const first = sender >= 0 ? sender : databases.findIndex(({ name }) => name === 'msdb');
    const indexes = [...databases.keys()];
    return [...indexes.filter((index) => index === first), ...indexes.filter((index) => index !== first)];
}

export function InstanceView({ scenario, linted, findings, problems, way, ruleTexts, linked, onLink, onChange }) {
    const place = (member) => pointer('instance', member);
    const set = (member, value) => onChange(put(scenario, ['instance', member], value), place(member));
    const { is_message_forwarding_enabled: forwarding, addresses, pending_route_requests: pending } = scenario.instance;
    const sender = useRef(-1);
    sender.current = senderIndex(scenario, sender.current);
    return html`<section class="instance" aria-labelledby="instance-heading">
        <h2 id="instance-heading">Routing tables</h2>
        <p class="aside" id="grid-help">
            Each grid is one database’s <code>sys.routes</code>. Type, paste rows, or press Enter to edit a cell; Ctrl+Delete removes rows.
            Tab moves through the cells, and Ctrl+End skips to the last one.
        </p>
        ${searchedFirst(scenario, sender.current).map(
            (index) =>
                html`<${DatabaseSection}
                    key=${index}
                    isSender=${index === sender.current}
                    ...${{ scenario, linted, index, findings, problems, way, ruleTexts, linked, onLink, onChange }}
                />`,
        )}
        ${messagesAt(problems, '/instance/databases').map((message) => html`<p class="wrong">${message}</p>`)}
        <button type="button" class="add" onClick=${() => onChange(addDatabase(scenario), null)}>Add database</button>
        <div class="fields instance-fields">
            <${CheckField}
                label="Message forwarding enabled"
                checked=${forwarding ?? false}
                place=${place('is_message_forwarding_enabled')}
                onChange=${(value) => set('is_message_forwarding_enabled', value)}
            />
            <${LinesField}
                label="Addresses of this instance"
                value=${addresses}
                place=${place('addresses')}
                problems=${problems}
                hint="TCP://here.example:4022"
                onChange=${(value) => set('addresses', value)}
            />
            <${LinesField}
                label="Pending route requests"
                value=${pending}
                place=${place('pending_route_requests')}
                problems=${problems}
                hint="service names"
                onChange=${(value) => set('pending_route_requests', value)}
            />
        </div>
    </section>`;
}
