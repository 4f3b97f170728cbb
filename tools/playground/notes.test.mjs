import assert from 'node:assert/strict';
import { test } from 'node:test';
import { notesOf } from './notes.mjs';

const scenario = {
    instance: {
        databases: [{ name: 'msdb' }, { name: 'Sales', routes: [{ name: 'A', address: 'x' }, { name: 'B', address: 'y' }] }],
    },
};
const finding = (column, severity, route) => ({ route_column: column, severity, routes: [{ database: 'Sales', route }] });
const texts = (notes) => [...notes].map(([cell, { severity }]) => `${cell} ${severity}`);

test('a finding is told at the column that it is about, or else at the name', () => {
    const findings = [finding('broker_instance', 'warning', 'B'), finding(undefined, 'warning', 'A')];
    assert.deepEqual(texts(notesOf(scenario, 1, findings, [])), ['1/broker_instance warning', '0/name warning']);
    assert.deepEqual(texts(notesOf(scenario, 0, findings, [])), []);
});

test('of several findings at a cell the gravest is told', () => {
    const findings = [
        finding('address', 'note', 'A'),
        finding('address', 'error', 'A'),
        finding('address', 'warning', 'A'),
    ];
    assert.deepEqual(texts(notesOf(scenario, 1, findings, [])), ['0/address error']);
});

test('the problem is told at its place in its table only', () => {
    const problem = { where: '/instance/databases/1/routes/0/lifetime', message: 'expected a time' };
    assert.deepEqual([...notesOf(scenario, 1, [], [problem])], [['0/lifetime', { severity: 'error', message: 'expected a time' }]]);
    assert.equal(notesOf(scenario, 0, [], [problem]).size, 0);
    assert.equal(notesOf(scenario, 1, [], [{ where: '/instance/databases/1/name', message: '' }]).size, 0);
});

test('what a route lacks is told at its name', () => {
    const problem = { where: '/instance/databases/1/routes/1', message: 'expected a member address' };
    assert.deepEqual(texts(notesOf(scenario, 1, [], [problem])), ['1/name error']);
});
