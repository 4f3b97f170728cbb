import assert from 'node:assert/strict';
import { test } from 'node:test';
import { asCommandLine, asGoldenCase, asImport, asScenario } from './takeaway.mjs';
import { begin } from './state.mjs';

const scenario = {
    now: '2026-01-01T00:00:00Z',
    instance: { databases: [{ name: 'Sales' }, { name: 'msdb' }] },
    message: { origin_database: 'Sales', to_service_name: 'OrderParts' },
};
const state = { ...begin(scenario), readings: { 'no-match-incoming': 'drop' }, assumed: { 'self-address': 'address-or-mirror' } };

test('a scenario is what it is', () => {
    assert.deepEqual(JSON.parse(asScenario(state)), scenario);
});

test('a golden case has the expectations, and says that they are not derived', () => {
    const trace = [{ rule: 'SCOPE-1', table: 'Sales' }, { rule: 'MATCH-2', routes: [] }, { rule: 'MATCH-7', routes: [] }];
    const explained = { permitted: [{ outcome: 'delay', trace, why_not: [] }], contested: [{ outcome: 'drop', readings: { a: 'b' }, trace }] };
    const group = JSON.parse(asGoldenCase(state, explained));
    assert.match(group.source, /TO BE DERIVED/u);
    assert.deepEqual(group.cases[0].rules, ['SCOPE-1', 'MATCH-7']);
    assert.deepEqual(group.cases[0].permitted, [{ outcome: 'delay' }]);
    assert.deepEqual(group.cases[0].contested, [{ outcome: 'drop', readings: { a: 'b' } }]);
    assert.equal(group.cases[0].now, scenario.now);
    assert.deepEqual(Object.keys(group), ['group', 'source', 'instance', 'cases']);
});

test('the command line gives the readings of the way, and the scenario word for word', () => {
    const text = asCommandLine(state);
    assert.match(text, /decide --explain --reading no-match-incoming=drop --reading self-address=address-or-mirror scenario\.json\n$/u);
    assert.ok(text.includes(asScenario(state)));
});

test('an import has the instance, the message, and what else is known of them', () => {
    const known = { ...begin(scenario), beside: { assumptions: [] } };
    assert.deepEqual(asImport(known), {
        instances: [{ name: '(local)', instance: scenario.instance, assumptions: [] }],
        messages: [{ instance: '(local)', origin_database: 'Sales', to_service_name: 'OrderParts' }],
    });
});
