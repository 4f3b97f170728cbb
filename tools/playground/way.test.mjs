import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fallenAt, fatesIn, isSameOutcome, tablesOf } from './way.mjs';

const looped = {
    trace: [
        { rule: 'SCOPE-1', table: 'Sales' },
        { rule: 'MATCH-2', routes: ['ToHere'] },
        { rule: 'CHOOSE-3', routes: ['ToHere'], chosen: 'ToHere' },
        { rule: 'LOOP-1', address: 'TCP://here:1' },
        { rule: 'SCOPE-2', table: 'msdb' },
        { rule: 'MATCH-2', routes: ['AutoCreatedLocal'] },
    ],
    why_not: [
        { table: 'Sales', route: 'AutoCreatedLocal', rule: 'MATCH-2', because: 'first' },
        { table: 'msdb', route: 'Other', rule: 'MATCH-2', because: 'second' },
    ],
};

test('each step is about the table in scope', () => {
    assert.deepEqual(tablesOf(looped.trace), ['Sales', 'Sales', 'Sales', 'Sales', 'msdb', 'msdb']);
});

test('a route falls out at a step about its own table', () => {
    const fallen = fallenAt(looped).map((routes) => routes.map(({ because }) => because));
    assert.deepEqual(fallen, [[], ['first'], [], [], [], ['second']]);
});

test('where a step is met again, a route falls out there once', () => {
    const again = { trace: [{ rule: 'S', table: 'T' }, { rule: 'C' }, { rule: 'C' }], why_not: [{ table: 'T', rule: 'C', route: 'R' }] };
    assert.deepEqual(fallenAt(again).map(({ length }) => length), [0, 0, 1]);
});

test('the routes of a table were chosen or fell out', () => {
    const fates = fatesIn('Sales', looped);
    assert.equal(fates.get('ToHere').fate, 'chosen');
    assert.deepEqual(fates.get('AutoCreatedLocal'), { fate: 'fallen', rule: 'MATCH-2', because: 'first' });
    assert.ok(!fatesIn('msdb', looped).has('AutoCreatedLocal'));
});

test('a route that was chosen and led nowhere has fallen out', () => {
    const back = {
        trace: [{ rule: 'SCOPE-1', table: 'T' }, { rule: 'CHOOSE-2', chosen: 'R' }, { rule: 'LOCATE-4' }],
        why_not: [{ table: 'T', route: 'R', rule: 'LOCATE-4', because: 'no service' }],
    };
    assert.equal(fatesIn('T', back).get('R').fate, 'fallen');
});

test('outcomes are the same by their members', () => {
    assert.ok(isSameOutcome({ outcome: 'delay', route_requested: false }, { outcome: 'delay' }));
    assert.ok(!isSameOutcome({ outcome: 'delay', route_requested: true }, { outcome: 'delay' }));
    assert.ok(!isSameOutcome({ outcome: 'send', address: 'a' }, { outcome: 'send', address: 'a', mirror_address: 'b' }));
    assert.ok(!isSameOutcome({ outcome: 'send', address: 'a' }, { outcome: 'send', address: 'a', mirror_address: '' }));
});
