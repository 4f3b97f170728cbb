// What can be told of a way of the process: the table that each step looks at, and where each route ended.

/** The name of the table that each step of a trace is about; undefined before any is in scope. */
export function tablesOf(trace) {
    let table;
    return trace.map((step) => (table = step.table ?? table));
}

/**
 * For each step of a way, the routes that fell out there. A rule may be met twice, in two tables; a route falls out of its own.
 */
export function fallenAt({ trace, why_not: whyNot }) {
    const tables = tablesOf(trace);
    return trace.map(({ rule }, index) =>
        (whyNot ?? []).filter((fallen) => fallen.rule === rule && fallen.table === tables[index] && isLast(trace, tables, index)),
    );
}

/** After going back the same rule is met again in the same table; what fell out is told at the last time. */
function isLast(trace, tables, index) {
    return !trace.some((step, later) => later > index && step.rule === trace[index].rule && tables[later] === tables[index]);
}

/** What became of each route of a table: a map by name to {fate: 'chosen' or 'fallen', rule, because}. */
export function fatesIn(table, { trace, why_not: whyNot }) {
    const fates = new Map();
    for (const { table: other, route, rule, because } of whyNot ?? []) {
        if (other === table) fates.set(route, { fate: 'fallen', rule, because });
    }
    const tables = tablesOf(trace);
    trace.forEach(({ rule, chosen }, index) => {
        if (chosen !== undefined && tables[index] === table && !fates.has(chosen)) fates.set(chosen, { fate: 'chosen', rule });
    });
    return fates;
}

export const outcomeMembers = ['outcome', 'database', 'address', 'mirror_address', 'route_requested'];

/** Whether two outcomes are the same one; an absent member is as good as null or false, an empty text is not. */
export const isSameOutcome = (one, other) => outcomeMembers.every((name) => present(one[name]) === present(other[name]));

const present = (value) => (value === false ? null : (value ?? null));
