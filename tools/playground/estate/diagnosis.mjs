// Asks the library about an estate.
import { problemOf } from '../problems.mjs';
import { listOf, today } from '../values.mjs';
import { folderOf, withOptions, withoutAlias } from './state.mjs';
import { inPageWords, withControlNames } from './wording.mjs';

const filledIn = (options) => Object.fromEntries(Object.entries(options).filter(([, value]) => value !== ''));

const variableLine = /^\s*([^=\s]+)\s*=(.*)$/u;
const variablesOf = (text) => Object.fromEntries(listOf(text).map((line) => line.match(variableLine).slice(1)));
const timeOf = (text) => (text.trim().toLowerCase() === 'now' ? today() : text.trim());

/** Returns {result, where, lint}, or {error}. */
function ask(ssbroute, estate) {
    const { database, now, variables, ...message } = estate.options;
    const invalid = listOf(variables).find((line) => !variableLine.test(line));
    if (invalid) return { error: { where: '/variables', message: `expected NAME=VALUE, found '${invalid}'` } };
    const files = estate.files.map(({ name, server, content }) => ({ name, content, server: server.trim(), folder: folderOf({ name }) }));
    const reading = {
        ...filledIn({ database, now: timeOf(now) }),
        variables: variablesOf(variables),
        lenient: estate.isLenient,
        aliases: estate.aliases,
    };
    const where = (more) => {
        const result = ssbroute.where(files, { ...reading, ...(message.to !== '' && filledIn(message)), distinct: true, ...more });
        return inPageWords(result, result.servers);
    };
    try {
        const result = where({ map: 'svg' });
        return { result, where, lint: () => inPageWords(ssbroute.lint(files, reading), result.servers) };
    } catch (error) {
        if (error instanceof ssbroute.SsbrouteError) return { error };
        throw error;
    }
}

/** How the location of an error in each option begins. */
const optionPlaces = { now: '/now', variables: '/variables', from: '--from ', from_service: '--from-service ' };

/** A plain SELECT * FROM sys.routes does not name its database. */
const assumedDatabase = 'MyDatabase';

/** The library stops at the first error, so this sets each invalid option or alias aside and asks again. */
function askUntilAccepted(ssbroute, estate) {
    const { error, ...answer } = ask(ssbroute, estate);
    if (!error) return answer;
    const message = withControlNames(error.message);
    const option = Object.keys(optionPlaces).find((name) => estate.options[name] !== '' && error.where.startsWith(optionPlaces[name]));
    if (option) {
        const { optionProblems = [], unusedAliases } = askUntilAccepted(ssbroute, withOptions(estate, { [option]: '' }));
        return { optionProblems: [{ ...problemOf(error), where: option }, ...optionProblems], unusedAliases };
    }
    const alias = estate.aliases.find(({ host }) => error.where.startsWith(`${host}=`));
    if (alias) {
        const { unusedAliases = [], ...rest } = askUntilAccepted(ssbroute, withoutAlias(estate, alias));
        return { ...rest, unusedAliases: [{ alias, reason: problemOf(error).message }, ...unusedAliases] };
    }
    if (estate.options.database === '' && message.includes('the Default database option')) {
        return { ...askUntilAccepted(ssbroute, withOptions(estate, { database: assumedDatabase })), assumedDatabase };
    }
    return { problem: { where: error.where, message, isAboutServers: message.includes('the Server field') } };
}

/**
 * Returns one of these, each with the `unusedAliases`:
 * - {result, where, lint}, where the two functions run further queries on the same input
 * - {optionProblems} if options are invalid
 * - {problem} if the files are
 * - {} if there are no files
 */
export function diagnose(ssbroute, estate) {
    const diagnosis = askUntilAccepted(ssbroute, estate);
    return estate.files.length === 0 && diagnosis.problem ? {} : diagnosis;
}

/** Whether the problem is in a file, or in the folder that it was added with. */
export const isProblemIn = ({ where }, file) => where === file.name || where.startsWith(`${file.name}:`) || where === folderOf(file);

/** Whether the problem is in a file, or names that file or one of its folders. */
export function isMentioned({ where, message }, { name }) {
    const paths = name.split('/').map((_, index, parts) => parts.slice(0, index + 1).join('/'));
    return where === name || paths.some((path) => [' ', ','].some((end) => `${message} `.includes(` ${path}${end}`)));
}
