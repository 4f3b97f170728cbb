// The part of a saved import (spec/schema/import.schema.json) that goes into a share link. It is built from a list of members that
// hold only the broker's own names and settings, so any other text is left out, including that of a member that is added later.

const omittedStatement = 'the link omits its text';

/** An assumption's own sentence can quote a statement or a saved import, so the link has one of these. */
const assumptionTexts = {
    'routes-not-given': (database) => `'${database}' started with only the default route, AutoCreatedLocal (its routes were not given)`,
    'services-not-given': () => 'the server has no other services (a full list was not given)',
    'port-not-given': () => 'the Service Broker endpoint listens on the port that routes use (its port was not given)',
    'statement-not-evaluated': () => `the effect of a statement is not known (${omittedStatement})`,
    'host-name-assumed': () => 'a short and a qualified host name mean the same server',
    'lifetimes-not-given': () => 'no route has expired (an export has no lifetime column)',
};

// A rule is a function that returns the shared copy of a value.

const name = (value) => (typeof value === 'string' ? value : undefined);
const listOf = (rule) => (values) => values.map(rule);
const mapValues = (object, copy) => Object.fromEntries(Object.entries(object).map(([key, value]) => [key, copy(value, key)]));
/** For an object whose keys are names of databases, services, routes, hosts or facts. */
const byName = (rule) => (object) => mapValues(object, (value) => rule(value));
const names = (...members) => Object.fromEntries(members.map((member) => [member, name]));

/** Numbers and Booleans hold no text, so they need no rule. */
const objectOf = (rules) => (object) =>
    mapValues(object, (value, member) => {
        if (value === null || typeof value === 'number' || typeof value === 'boolean') return value;
        return Object.hasOwn(rules, member) ? rules[member](value) : undefined;
    });

const route = objectOf(names('name', 'remote_service_name', 'broker_instance', 'lifetime', 'address', 'mirror_address'));
const database = objectOf({ ...names('name', 'service_broker_guid'), services: listOf(name), routes: listOf(route) });
const instance = objectOf({ addresses: listOf(name), pending_route_requests: listOf(name), databases: listOf(database) });

const assumption = ({ id, database: subject }) => ({ id, database: subject, message: assumptionTexts[id](subject) });

/** The rules that involve files. `file` is the rule for a file's name. */
function importRule(file) {
    const place = objectOf({ file });
    const doubt = objectOf({ reason: name, place, statement: () => omittedStatement });
    const doubts = byName(doubt);
    const fact = objectOf({ value: name, place });
    const listFact = objectOf({ value: listOf(name), place });
    const each = (rule, ...members) => Object.fromEntries(members.map((member) => [member, rule]));

    const serviceFacts = objectOf({ place, doubts, contracts: listFact, queue_schema: name, ...each(fact, 'queue', 'is_queue_enabled') });
    const databaseFacts = objectOf({
        place,
        group_id: name,
        bound_services: listFact,
        services: byName(serviceFacts),
        doubted_identifier: doubt,
        ...each(doubts, 'doubts', 'doubted_services', 'doubted_routes', 'doubted_routing'),
        ...each(byName(place), 'routes', 'dropped_services', 'dropped_routing', 'torn_down_services', 'torn_down_routing', 'procedure_services'),
        ...each(fact, 'broker', 'role', 'has_master_key', 'can_open_master_key', 'has_valid_owner'),
        ...each(fact, 'is_offline', 'is_read_only', 'is_single_user', 'is_trustworthy'),
    });
    const serverFacts = objectOf({
        exported_at: name,
        listener_groups: byName(name),
        endpoint: objectOf({ doubts, ...each(fact, 'exists', 'name', 'port', 'state', 'forwarding') }),
        databases: byName(databaseFacts),
        ...each(fact, 'server_name', 'is_managed_instance', 'login_sees_everything'),
        ...each(listOf(name), 'hosts', 'listeners', 'namesakes'),
        ...each(listOf(file), 'unnamed_scripts', 'reconnecting_scripts'),
        ...each(byName(listOf(file)), 'merged_names', 'describing_files'),
    });
    const server = objectOf({
        name,
        instance,
        facts: serverFacts,
        assumptions: listOf(assumption),
        services_without_contract: listOf(objectOf(names('database', 'service'))),
    });
    const message = objectOf({
        ...names('instance', 'origin_database', 'sent_by', 'from_service_name', 'to_service_name', 'to_broker_instance', 'conversation_begun_at'),
        // The library has reduced it to its own phrases.
        transmission_status: name,
        dialog: objectOf({ doubt, ...names('source', 'contract', 'notification', 'identifier_database', 'enqueue_time', 'newest_enqueue_time', 'exported_at') }),
    });
    return objectOf({ instances: listOf(server), messages: listOf(message), placeholders: listOf(name) });
}

/** `saved` is a result of `importSql` with `redact_statuses`. Its files become "file 1", "file 2" and so on. */
export function sharedImport(saved) {
    // The empty name is no file.
    const labels = new Map([['', '']]);
    const label = (file) => labels.get(file) ?? labels.set(file, `file ${labels.size}`).get(file);
    return importRule(label)(saved);
}
