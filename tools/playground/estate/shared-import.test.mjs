import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { sharedImport } from './shared-import.mjs';

const schemaNamed = (name) => JSON.parse(readFileSync(new URL(`../../../spec/schema/${name}`, import.meta.url), 'utf8'));
const importSchema = schemaNamed('import.schema.json');

/** A value with every member that the schema allows. Each free string is the path of members that leads to it. */
function fullValue(schema, root, path) {
    if (schema.$ref) {
        const [file, pointer] = schema.$ref.split('#');
        const document = file ? schemaNamed(file) : root;
        return fullValue(pointer.split('/').slice(1).reduce((part, step) => part[step], document), document, path);
    }
    if (schema.enum) return schema.enum[0];
    if (schema.properties) return Object.fromEntries(Object.entries(schema.properties).map(([name, one]) => [name, fullValue(one, root, `${path}/${name}`)]));
    if (schema.additionalProperties) return { key: fullValue(schema.additionalProperties, root, path) };
    if (schema.items) return [fullValue(schema.items, root, path)];
    return { string: path, integer: 1, boolean: true }[[schema.type].flat()[0]];
}

const leavesOf = (value, path = '') => (typeof value === 'object' ? Object.entries(value).flatMap(([key, one]) => leavesOf(one, `${path}/${key}`)) : [[path, value]]);
const shared = (saved) => JSON.parse(JSON.stringify(sharedImport(saved)));

test('a link has every member of the schema, except for those that hold text or a file name', () => {
    const full = fullValue(importSchema, importSchema, '');
    const kept = new Map(leavesOf(shared(full)));
    const isText = /^\/(?:\$schema|reported)|\/version\/|\/(?:file|statement|message)$|\/(?:\w+_scripts|describing_files|merged_names)\//u;
    for (const [path, value] of leavesOf(full)) assert.equal(kept.get(path) === value, !isText.test(path), path);
});

test('text in an unknown member is left out, but a number or Boolean is kept', () => {
    const unknown = { text: 'hush', list: ['hush'], constructor: { text: 'hush' }, format: 2, is_new: true };
    assert.deepEqual(shared({ instances: [{ name: 'a', ...unknown }] }), { instances: [{ name: 'a', format: 2, is_new: true }] });
});

test('a file has the same label everywhere', () => {
    const facts = { unnamed_scripts: ['b.sql', 'a.sql'], describing_files: { Sales: ['a.sql', ''] } };
    assert.deepEqual(shared({ instances: [{ facts }] }).instances[0].facts, { unnamed_scripts: ['file 1', 'file 2'], describing_files: { Sales: ['file 2', ''] } });
});

test('each kind of assumption has a sentence', () => {
    const assumptions = importSchema.$defs.assumption.properties.id.enum.map((id) => ({ id, database: 'Sales', message: 'hush' }));
    const sentences = shared({ instances: [{ assumptions }] }).instances[0].assumptions.map(({ message }) => message);
    assert.equal(new Set(sentences).size, assumptions.length);
    assert.doesNotMatch(sentences.join(), /hush|undefined/u);
});
