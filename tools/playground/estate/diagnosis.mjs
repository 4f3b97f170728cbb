// Asks the library about an estate.
import { listOf } from '../values.mjs';
import { folderOf } from './state.mjs';

const filledIn = (options) => Object.fromEntries(Object.entries(options).filter(([, value]) => value !== ''));

function variableOf(line) {
    const [name, ...value] = line.split('=');
    return [name.trim(), value.join('=')];
}

function ask(ssbroute, estate, defaults) {
    const { database, now, variables, ...message } = estate.options;
    const files = estate.files.map((file) => ({ ...file, server: file.server.trim(), folder: folderOf(file) }));
    const reading = {
        ...defaults,
        ...filledIn({ database, now }),
        variables: Object.fromEntries(listOf(variables).map(variableOf)),
        lenient: estate.isLenient,
        aliases: estate.aliases,
    };
    const where = (more) => ssbroute.where(files, { ...reading, ...(message.to !== '' && filledIn(message)), distinct: true, ...more });
    try {
        return { result: where({ map: 'svg' }), where, lint: () => ssbroute.lint(files, reading), assumedDatabase: defaults.database };
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return { problem: error };
        throw error;
    }
}

/**
 * Returns {result, where, lint}, {problem} if the input is invalid, or {} if there are no files. `where` and `lint` run
 * further queries on the same input.
 */
export function diagnose(ssbroute, estate) {
    if (estate.files.length === 0) return {};
    const asGiven = ask(ssbroute, estate, {});
    if (asGiven.result) return asGiven;
    // A plain SELECT * FROM sys.routes does not name its database.
    const named = ask(ssbroute, estate, { database: 'MyDatabase' });
    return named.result ? named : asGiven;
}
