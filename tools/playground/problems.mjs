// Finds all invalid and suspicious fields of a scenario. A problem is {where, message}, with a JSON pointer.
import { pointer, put, stepsOf } from './pointer.mjs';
import { databasesOf, routesOf } from './scenario.mjs';

/** The library's message begins with the location, which the page shows in its own way. */
export function problemOf({ where, message }) {
    const start = `${where}: `;
    return { where, message: message.startsWith(start) ? message.slice(start.length) : message };
}

/** The library accepts empty names, but T-SQL does not, and the page tells databases and routes apart by their names. */
export function emptyNameProblem(scenario) {
    const ifEmpty = (name, message, ...steps) => (name === '' ? [{ where: pointer(...steps), message }] : []);
    return databasesOf(scenario).flatMap((database, index) => [
        ...ifEmpty(database.name, 'a database needs a name', 'instance', 'databases', index, 'name'),
        ...routesOf(database).flatMap(({ name }, row) => ifEmpty(name, 'a route needs a name', 'instance', 'databases', index, 'routes', row, 'name')),
    ])[0];
}

function firstProblem(ssbroute, scenario) {
    try {
        ssbroute.decide(scenario, { contested: false });
        return emptyNameProblem(scenario);
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return problemOf(error);
        throw error;
    }
}

const optionalMembers = ['service_broker_guid', 'lifetime', 'origin_database', 'conversation_begun_at'];

/** A repair makes a duplicate or empty name unique with a prefix, which the user must not see. */
export const withOwnNames = (text) => text.replaceAll(/ssbroute_copy_\d+_/gu, '');

/** The scenario with a valid value at `where`, or undefined if that is not the location of a field. */
function repair(scenario, where, today) {
    const steps = stepsOf(where);
    if (where === '/now') return put(scenario, steps, today);
    if (where === '/instance/databases') return put(scenario, steps, [...databasesOf(scenario), { name: 'msdb' }]);
    if (optionalMembers.includes(steps.at(-1))) return put(scenario, steps, null);
    if (steps.at(-1) !== 'name') return undefined;
    const name = steps.reduce((value, step) => value[step], scenario);
    return put(scenario, steps, `ssbroute_copy_${steps.at(-2)}_${name}`);
}

/** Each one costs a decision. */
const mostProblems = 100;

/**
 * The library stops at the first problem, so this repairs each one and asks again. Returns {problems, repaired}. `repaired` is a
 * valid scenario for lint, if one was reached.
 */
export function problemsIn(ssbroute, scenario, first, today) {
    const problems = [];
    let repaired = scenario;
    for (let problem = first; problem; problem = firstProblem(ssbroute, repaired)) {
        problems.push({ ...problem, message: withOwnNames(problem.message) });
        repaired = repair(repaired, problem.where, today);
        if (!repaired || problems.length === mostProblems) return { problems };
    }
    return { problems, repaired };
}

// Scenarios accept the following values, but they are probably typing errors.

export const warningsAt = (where, message) => (message ? [{ where, message }] : []);

export const spaceWarning = (name) => name !== name.trim() && `'${name}' has a leading or trailing space, which is part of the name`;

export function guidWarning(ssbroute, text) {
    const probe = { instance: { databases: [{ name: 'msdb', service_broker_guid: text }] }, message: { to_service_name: '' } };
    return firstProblem(ssbroute, probe) && `'${text}' is not a GUID, so it matches no database`;
}

function addressWarning(ssbroute, address) {
    const { findings } = ssbroute.lint({ databases: [{ name: 'msdb', routes: [{ name: 'Probe', address }] }] });
    return findings.some(({ id }) => ['malformed-address', 'port-missing'].includes(id)) && `'${address}' is not of the form TCP://host:port`;
}

export function warningsIn(ssbroute, scenario) {
    const { message, instance } = scenario;
    const check = (warn, value, ...steps) => warningsAt(pointer(...steps), typeof value === 'string' && warn(value));
    const checkEach = (warn, values, ...steps) => (values ?? []).flatMap((value) => check(warn, value, ...steps));
    return [
        ...check((name) => name === '' && 'the target service has no name', message.to_service_name, 'message', 'to_service_name'),
        ...check(spaceWarning, message.to_service_name, 'message', 'to_service_name'),
        ...check((text) => guidWarning(ssbroute, text), message.to_broker_instance, 'message', 'to_broker_instance'),
        ...checkEach((text) => addressWarning(ssbroute, text), instance.addresses, 'instance', 'addresses'),
        ...checkEach(spaceWarning, instance.pending_route_requests, 'instance', 'pending_route_requests'),
        ...databasesOf(scenario).flatMap((database, index) => {
            const steps = ['instance', 'databases', index];
            const ofRoute = ({ remote_service_name: name }, row) => check(spaceWarning, name, ...steps, 'routes', row, 'remote_service_name');
            return [...checkEach(spaceWarning, database.services, ...steps, 'services'), ...routesOf(database).flatMap(ofRoute)];
        }),
    ];
}
