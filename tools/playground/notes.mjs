// What is to be told at a cell: its problem, or what the review finds about one route.
import { stepsOf } from './pointer.mjs';
import { databasesOf, routesOf } from './scenario.mjs';

const rank = { note: 0, warning: 1, error: 2 };

/** If both addresses of a route are wrong, they share one finding. */
const columnsOf = ({ route_column: column = 'name', message }) => (column === 'address' && / and MIRROR_ADDRESS '/u.test(message) ? [column, 'mirror_address'] : [column]);

/**
 * The notes of the routing table at `index`: a map from `row/column` to {severity, message}. A cell shows its first
 * problem, or else its most severe finding. `linted` is the scenario that the findings are about, in which names are unique.
 */
export function notesOf(linted, index, findings, problems) {
    const database = databasesOf(linted)[index] ?? {};
    const rows = new Map(routesOf(database).map(({ name }, row) => [name, row]));
    const notes = new Map();
    for (const finding of findings) {
        const [route] = finding.routes;
        const row = route && route.database === database.name ? rows.get(route.route) : undefined;
        if (row === undefined) continue;
        for (const cell of columnsOf(finding).map((column) => `${row}/${column}`)) {
            const old = notes.get(cell);
            if (!old || rank[old.severity] < rank[finding.severity]) notes.set(cell, { severity: finding.severity, message: finding.message });
        }
    }
    for (const { where, message } of [...problems].reverse()) {
        const cell = cellOf(where, index);
        if (cell) notes.set(cell, { severity: 'error', message });
    }
    return notes;
}

/** `row/column` of the place in the routing table at `index`; undefined for other places. */
function cellOf(where, index) {
    const [instance, databases, database, routes, row, column] = stepsOf(where);
    const isHere = instance === 'instance' && databases === 'databases' && Number(database) === index && routes === 'routes';
    return isHere && row !== undefined ? `${row}/${column ?? 'name'}` : undefined;
}
