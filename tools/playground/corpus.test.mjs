import assert from 'node:assert/strict';
import { test } from 'node:test';
import { found, namedCase, startingPoints } from './corpus.mjs';

const line = (id, title, rules = []) => JSON.stringify({ id, title, source: 'Documents', scenario: { of: id }, rules, permitted: [], contested: [] });
const lines = [
    line('choices/routes/two', 'Two routes match'),
    line('examples/2-network/one', 'The route names the service'),
    line('choices/routes/mirrored', 'A mirrored route matches'),
].join('\n');

test('the documented examples come first, and cases stand in their groups', () => {
    const groups = startingPoints(`${lines}\n`, {});
    assert.deepEqual(groups.map(({ group }) => group), ['examples/2-network', 'choices/routes']);
    assert.deepEqual(groups[1].cases[1], {
        id: 'choices/routes/mirrored', title: 'A mirrored route matches', scenario: { of: 'choices/routes/mirrored' }, rules: [],
    });
});

test('a case is found by words of its id, its title and its source, in either case', () => {
    const ids = (sought) => found(startingPoints(lines, {}), sought).flatMap(({ cases }) => cases.map(({ id }) => id));
    assert.equal(ids('').length, 3);
    assert.deepEqual(ids('MATCH routes'), ['choices/routes/two', 'choices/routes/mirrored']);
    assert.deepEqual(ids('mirrored documents'), ['choices/routes/mirrored']);
    assert.deepEqual(found(startingPoints(lines, {}), 'nothing'), []);
});

test('the id of a rule or an erratum finds its cases, and not those of a longer id', () => {
    const corpus = startingPoints([line('errata/c-10/one', 'One', ['DEFINE-10']), line('errata/c-1/two', 'Two', ['DEFINE-1'])].join('\n'), {});
    const ids = (sought) => found(corpus, sought).flatMap(({ cases }) => cases.map(({ id }) => id));
    assert.deepEqual(ids('define-1'), ['errata/c-1/two']);
    assert.deepEqual(ids('C-1'), ['errata/c-1/two']);
});

test('examples and errata have titles, and errata follow the order of their page', () => {
    const groups = ['errata/c-1', 'errata/c-39', 'choices/routes', 'examples/1-default-configuration'];
    const corpus = startingPoints(groups.map((group) => line(`${group}/one`, 'One')).join('\n'), { 'C-39': 'First', 'C-1': 'Second', 'C-2': 'No cases' });
    assert.deepEqual(corpus.map(({ section, title }) => [section, title]), [
        ['examples', 'Example 1: Default configuration'],
        ['errata', 'C-39: First'],
        ['errata', 'C-1: Second'],
        ['others', 'choices/routes'],
    ]);
});

test('"example 5" finds that example, not other examples that contain a 5', () => {
    const corpus = startingPoints([line('examples/1-default/one', 'Step 5 matches'), line('examples/5-balanced/two', 'Two routes')].join('\n'), {});
    for (const sought of ['example 5', ' Example  5 ', 'example5', 'routes example 5']) {
        assert.deepEqual(found(corpus, sought).map(({ group }) => group), ['examples/5-balanced'], sought);
    }
});

test('an address names a case', () => {
    const corpus = startingPoints(lines, {});
    assert.equal(namedCase(corpus, '#case=choices/routes/two').title, 'Two routes match');
    assert.equal(namedCase(corpus, '#case=choices/routes/three'), undefined);
    assert.equal(namedCase(corpus, ''), undefined);
});
