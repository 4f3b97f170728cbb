// The library's messages name command-line options, and call a single server "(local)". The page has its own names for both.

const controls = [
    [/ssbroute import --queries/gu, 'see “How to export a server”'],
    [/Run `ssbroute where` with/gu, 'Add'],
    [/(?<= )--alias(?= \S+=)/gu, 'the alias'],
    [/(?<= )--alias\b/gu, 'an alias'],
    [/(?<= )--instance( [A-Z]+=[A-Z]+)?\b|the file's server field/gu, 'the Server field'],
    [/(?<= )--database\b|the database option/gu, 'the Default database option'],
    [/(?<= )--lenient\b|the lenient option/gu, 'the Lenient option'],
    [/(?<= )--from-service\b/gu, 'From service'],
    [/(?<= )--from\b/gu, 'From database'],
    [/(?<= )--to\b/gu, 'To service'],
    [/(?<= )--now\b/gu, 'the Time (UTC) option'],
    [/(?<= )--exclude\b/gu, 'the Remove button'],
    [/(?<=[ (])-v (\S+=\w+)/gu, 'set $1 under SQLCMD variables'],
];

export const withControlNames = (text) => controls.reduce((changed, [option, control]) => changed.replace(option, control), text);

/** The members of a result that hold sentences or server names. Statements, scripts and scenarios stay as they are. */
const shownMembers = new Set([
    ...['advice', 'candidates', 'message', 'note', 'notes', 'question', 'read_as', 'reason', 'sentence', 'waiting'],
    ...['instance', 'server', 'servers'],
]);

export const unnamedServer = '(local)';

/** The name on the map: the one that a single export reports. */
export const shownName = ({ name, connection_name: reported }) => (name === unnamedServer && reported) || name;

/** A result of `where` or `lint` as the page shows it. `servers` are those of `where`. */
export function inPageWords(result, servers) {
    const localName = shownName(servers.find(({ name }) => name === unnamedServer) ?? { name: unnamedServer });
    const reworded = (value, member) => {
        if (Array.isArray(value)) return value.map((one) => reworded(one, member));
        if (typeof value === 'string') return shownMembers.has(member) ? withControlNames(value).split(unnamedServer).join(localName) : value;
        if (typeof value !== 'object' || value === null) return value;
        return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, reworded(one, name)]));
    };
    return reworded(result);
}
