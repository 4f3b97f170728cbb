// Checks that the package and the command line agree on lists of named files.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

import { faultOf, now, root, run, ssbroute } from './given.mjs';

const { emitSql, follow, importSql, lint, where } = ssbroute;
const guideFile = (name, server) => ({ name: `docs/guide/${name}`, server, content: readFileSync(join(root, 'docs/guide', name)) });
const files = [guideFile('sales-by-edge.sql', 'sales.example'), guideFile('edge.sql', 'edge.example'), guideFile('parts.sql', 'parts.example')];
const printed = (...args) => run([...args, '--now', now, ...files.flatMap(({ name, server }) => ['--instance', `${server}=${name}`])]).stdout;

for (const format of ['svg', 'mmd', 'dot']) {
    test(`three servers get the command line's answer, script and ${format} map`, (t) => {
        const folder = mkdtempSync(join(tmpdir(), 'ssbroute-'));
        t.after(() => rmSync(folder, { recursive: true }));
        const mapFile = join(folder, `map.${format}`);
        const { answers, script, map } = where(files, { now, map: format });
        assert.equal(answers[0].obstacle.instance, 'edge.example');
        assert.deepEqual(answers, [JSON.parse(printed('where', '--json', '--diagram', mapFile))]);
        assert.equal(script, printed('where', '--fix', '-'));
        assert.equal(map, readFileSync(mapFile, 'utf8'));
    });
}

test('the other functions take files too', () => {
    assert.deepEqual(importSql(files, { now }), JSON.parse(printed('import')));
    assert.deepEqual(lint(files, { now }), JSON.parse(printed('lint', '--format', 'json')));
    assert.equal(emitSql(files, { now }).text, printed('import', '--emit', 'tsql'));
});

test('text, UTF-16 bytes and an ArrayBuffer give the same result', () => {
    for (const convert of [String, (bytes) => Buffer.from(`\uFEFF${bytes}`, 'utf16le'), (bytes) => Uint8Array.from(bytes).buffer]) {
        assert.deepEqual(where(files.map((file) => ({ ...file, content: convert(file.content) })), { now }), where(files, { now }));
    }
});

test('the forwarder drops the message before the fixes and forwards it afterward', () => {
    const atForwarder = (options) => {
        const { scenario, picks } = where(files, { decision: { answer: 0, hop: 1 }, ...options }).decision;
        return follow(scenario, { picks }).outcome.outcome;
    };
    assert.deepEqual([atForwarder({}), atForwarder({ after_fixes: true })], ['drop', 'forward']);
});

test('scripts that each create an endpoint need server names', () => {
    const unnamed = files.map(({ name, content }) => ({ name, content }));
    for (const call of [where, lint, importSql]) assert.match(faultOf(() => call(unnamed)).message, /each create a Service Broker endpoint.*server field/u);
});

test('a fix is applied after the exports before it, whichever of them are named', () => {
    const verdict = (...list) => where(list).answers[0].verdict;
    for (const [sales, parts] of [[], ['SALES01'], [undefined, 'PARTS01'], ['SALES01', 'PARTS01']]) {
        const exported = [guideFile('exports/sales01.json', sales), guideFile('exports/parts01.json', parts)];
        const fix = { name: 'fix.sql', content: where(exported).script };
        assert.deepEqual([verdict(...exported, fix), verdict(fix, ...exported)], ['arrives', 'blocked'], `${sales}, ${parts}`);
    }
});

test('a malformed file is rejected with its location', () => {
    const locationOf = (file) => faultOf(() => where([files[0], file])).where;
    assert.equal(locationOf(null), '/1/name');
    assert.equal(locationOf({ name: 'a.sql', content: 7 }), '/1/content');
    assert.equal(locationOf({ name: 'a.sql', content: '', host: 'a' }), '/1/host');
    assert.match(locationOf({ name: 'a.json', content: '{"instances": 7}' }), /^a\.json/u);
});
