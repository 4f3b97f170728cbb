import assert from 'node:assert/strict';
import { test } from 'node:test';
import { replacementsFor, withReplacements } from './replacing.mjs';
import { emptyEstate, pastedFile, withFiles } from './state.mjs';

const estateOf = (servers) => withFiles(emptyEstate, Object.entries(servers).map(([name, server]) => ({ name, server, content: 'old' })));
const added = (...names) => names.map((name) => ({ name, content: 'new' }));
const rowsOf = ({ files }) => files.map(({ name, server, content }) => `${name} ${server} ${content}`);
const results = (estate, files) => replacementsFor(estate, files).map((pairs) => rowsOf(withReplacements(estate, files, pairs)));

test('a replacement keeps the position and the server, and other files are added', () => {
    assert.deepEqual(results(estateOf({ 'a.sql': 'A', 'b.sql': 'B' }), added('c.sql', 'a.sql')), [['a.sql A new', 'b.sql B old', 'c.sql  new']]);
});

test('each listed file with the name is offered, in a folder or as a numbered copy', () => {
    const offered = replacementsFor(estateOf({ 'r.sql': '', 'r (2).sql': '', 'db/x/r.sql': '', 'db/other.sql': '' }), added('r.sql'));
    assert.deepEqual(offered.map(([[, listed]]) => listed), ['r.sql', 'r (2).sql', 'db/x/r.sql']);
    assert.deepEqual(results(estateOf({ 'db/r.sql': 'A', 'db/s.sql': 'B' }), added('r.sql')), [['db/r.sql A new', 'db/s.sql B old']]);
});

test('a name that ends in a number of its own can be replaced', () => {
    assert.deepEqual(results(estateOf({ 'r (1).sql': 'A' }), added('r (1).sql')), [['r (1).sql A new']]);
});

test('a folder is replaced as a whole', () => {
    const files = added('db/a.sql', 'db/c.sql');
    assert.deepEqual(results(estateOf({ 'db/a.sql': 'A', 'db/b.sql': 'A', 'z.sql': 'Z' }), files), [['db/a.sql A new', 'db/c.sql A new', 'z.sql Z old']]);
    assert.deepEqual(results(estateOf({ 'db (2)/a.sql': 'A', 'db (2)/b.sql': 'B' }), files), [['db (2)/a.sql A new', 'db (2)/c.sql  new']]);
});

test('pasted text and new names replace nothing', () => {
    assert.deepEqual(replacementsFor(withFiles(estateOf({ 'a.sql': '' }), [pastedFile('')]), [pastedFile(''), ...added('b.sql', 'db/a.sql')]), []);
});
