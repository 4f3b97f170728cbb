import assert from 'node:assert/strict';
import { test } from 'node:test';
import { emptyEstate, fromShared, suggestedServers, toShared, withChangedFiles, withFiles, withServer } from './state.mjs';

const named = (...names) => names.map((name) => ({ name, content: '' }));
const namesIn = ({ files }) => files.map(({ name }) => name);

test('files and folders with the same name are all kept', () => {
    const files = named('routes.sql', 'Pasted text', 'db.v1/a.sql');
    const twice = withFiles(withFiles(emptyEstate, files), files);
    assert.deepEqual(namesIn(twice).slice(3), ['routes (2).sql', 'Pasted text (2)', 'db.v1 (2)/a.sql']);
});

test('new files replace the example, unless it was edited', () => {
    const example = { ...withFiles(emptyEstate, named('example.sql')), isExample: true };
    assert.deepEqual(namesIn(withFiles(example, named('mine.sql'))), ['mine.sql']);
    const edited = withChangedFiles(example, ['example.sql'], () => ({ content: 'USE Mine' }));
    assert.deepEqual(namesIn(withFiles(edited, named('mine.sql'))), ['example.sql', 'mine.sql']);
});

test('a project moves to a server with its files', () => {
    const estate = withFiles(emptyEstate, named('db/A/A.sqlproj', 'db/A/Broker/r.sql', 'db/AB/r.sql'));
    assert.deepEqual(withServer(estate, ['db/A/A.sqlproj'], 'one').files.map(({ server }) => server), ['one', 'one', '']);
});

test('servers are suggested by file or by folder', () => {
    const suggested = (...names) => [...suggestedServers(names).values()];
    assert.deepEqual(suggested('sales.example.sql', 'parts.sql'), ['sales.example', 'parts']);
    assert.deepEqual(suggested('prod/a/1.sql', 'prod/a/2.sql', 'prod/b/1.sql'), ['a', 'a', 'b']);
    assert.deepEqual(suggested('a.sql', 'a.txt'), ['a.sql', 'a.txt']);
});

test('text and bytes survive sharing, and other data is rejected', () => {
    const estate = withFiles(emptyEstate, [{ name: 'a', content: 'Größe' }, { name: 'b', content: Uint8Array.of(255, 254, 0, 128) }]);
    assert.deepEqual(fromShared(JSON.parse(JSON.stringify(toShared(estate)))), estate);
    assert.throws(() => fromShared({ ...emptyEstate, files: [{ name: 7 }] }), /holds no estate/u);
});
