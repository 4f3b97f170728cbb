import assert from 'node:assert/strict';
import { test } from 'node:test';
import { emptyEstate, fromShared, serverGroups, withFiles, withMovedEntry, withServer, withText, withoutExample } from './state.mjs';

const named = (...names) => names.map((name) => ({ name, content: '' }));
const namesIn = ({ files }) => files.map(({ name }) => name);

test('files and folders with the same name are all kept', () => {
    const files = named('routes.sql', 'Pasted text', 'db.v1/a.sql');
    const twice = withFiles(withFiles(emptyEstate, files), files);
    assert.deepEqual(namesIn(twice).slice(3), ['routes (2).sql', 'Pasted text (2)', 'db.v1 (2)/a.sql']);
});

test("only an example file that was edited is the user's", () => {
    const example = withFiles(emptyEstate, named('a.sql', 'b.sql').map((file) => ({ ...file, isExample: true })));
    assert.deepEqual(namesIn(withoutExample(withServer(example, ['a.sql'], 'host'))), []);
    assert.deepEqual(namesIn(withoutExample(withText(example, 'a.sql', 'USE Mine'))), ['a.sql']);
});

test('an earlier link to the example opens as the example', () => {
    const shared = { ...emptyEstate, files: [{ name: 'a.sql', server: '', text: '' }], isExample: true };
    assert.deepEqual(namesIn(withoutExample(fromShared(shared))), []);
});

test('a folder moves as a whole', () => {
    const estate = withFiles(emptyEstate, named('a.sql', 'db/1.sql', 'db/2.sql', 'z.sql'));
    assert.deepEqual(namesIn(withMovedEntry(estate, 1, -1)), ['db/1.sql', 'db/2.sql', 'a.sql', 'z.sql']);
    assert.deepEqual(namesIn(withMovedEntry(estate, 0, 1)), ['db/1.sql', 'db/2.sql', 'a.sql', 'z.sql']);
});

test("hosts are suggested by file or by folder, but never by the page's own labels", () => {
    const hosts = (...names) => serverGroups(names).map(({ host }) => host);
    assert.deepEqual(hosts('sales.example.sql', 'parts.sql'), ['sales.example', 'parts']);
    assert.deepEqual(hosts('prod/a.x/1.sql', 'prod/a.x/2.sql', 'prod/b/1.sql'), ['a.x', 'b']);
    assert.deepEqual(hosts('Pasted text', 'a.sql', 'a (2).sql'), [undefined, 'a', undefined]);
    assert.deepEqual(hosts('a.sql'), [undefined]);
    assert.deepEqual(hosts(), []);
});

test('an earlier link has its text and bytes, and other data is rejected', () => {
    const estate = withFiles(emptyEstate, [{ name: 'a', content: 'Größe' }, { name: 'b', content: Uint8Array.of(255, 254, 0, 128) }]);
    const files = [{ name: 'a', server: '', text: 'Größe' }, { name: 'b', server: '', bytes: '\xff\xfe\x00\x80' }];
    assert.deepEqual(fromShared({ ...emptyEstate, files }), estate);
    assert.throws(() => fromShared({ aliases: [], options: {} }), /holds no estate/u);
    assert.throws(() => fromShared({ ...emptyEstate, files: [{ name: 7 }] }), /holds no estate/u);
});
