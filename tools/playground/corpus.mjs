// The golden corpus as a list of cases to start from.

/** "examples/1-default-configuration" becomes "Example 1: Default configuration". */
function exampleTitle(group) {
    const [number, ...words] = group.slice(group.indexOf('/') + 1).split('-');
    const name = words.join(' ');
    return `Example ${number}: ${name.charAt(0).toUpperCase()}${name.slice(1)}`;
}

/**
 * The golden groups, each with its section of the list, a title and its cases. Microsoft's examples come first, then the errata.
 * `conflicts` maps an id such as C-1 to its title, in the order in which errata are listed.
 */
export function startingPoints(jsonLines, conflicts) {
    const groups = new Map();
    for (const line of jsonLines.split('\n').filter((text) => text !== '')) {
        const { id, title, source, scenario, rules } = JSON.parse(line);
        const group = id.slice(0, id.lastIndexOf('/'));
        if (!groups.has(group)) groups.set(group, { group, section: 'others', title: group, source, cases: [] });
        groups.get(group).cases.push({ id, title, scenario, rules });
    }
    const examples = [...groups.values()]
        .filter(({ group }) => group.startsWith('examples/'))
        .map((one) => ({ ...one, section: 'examples', title: exampleTitle(one.group) }));
    const errata = Object.entries(conflicts).flatMap(([id, title]) => {
        const one = groups.get(`errata/${id.toLowerCase()}`);
        return one ? [{ ...one, section: 'errata', title: `${id}: ${title}` }] : [];
    });
    const leading = [...examples, ...errata];
    return [...leading, ...[...groups.values()].filter(({ group }) => !leading.some((one) => one.group === group))];
}

/** The groups with the cases that contain every search term. "example 5" is one term, and an id such as MATCH-3 must match whole. */
export function found(corpus, sought) {
    const terms = (sought.toLowerCase().match(/example\s*\d+|\S+/gu) ?? []).map((term) => term.replace(/^example\s*(?=\d)/u, 'example '));
    const matches = (group, { id, title, rules }) => {
        const text = `${id} ${title} ${group.title} ${group.source}`.toLowerCase();
        const ids = [...rules.map((rule) => rule.toLowerCase()), ...id.split('/')];
        return terms.every((term) => (/^[a-z]+-\d+$/u.test(term) ? ids.includes(term) : text.includes(term)));
    };
    return corpus
        .map((group) => ({ ...group, cases: group.cases.filter((one) => matches(group, one)) }))
        .filter(({ cases }) => cases.length > 0);
}

/** The case that the fragment `#case=ID` of an address names; undefined for another fragment, or if there is no such case. */
export function namedCase(corpus, fragment) {
    const id = decodeURIComponent(fragment).replace(/^#case=/u, '');
    return corpus.flatMap(({ cases }) => cases).find((one) => one.id === id);
}
