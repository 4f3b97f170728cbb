import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pointer, put, stepsOf } from './pointer.mjs';
import { addDatabase, isScenario, removeDatabase, renameDatabase, senderIndex } from './scenario.mjs';

const scenario = {
    instance: { databases: [{ name: 'Sales' }, { name: 'msdb' }] },
    message: { origin_database: 'Sales', to_service_name: 'OrderParts' },
};

test('a pointer comes back as its steps', () => {
    assert.equal(pointer('a/b', 0, '~'), '/a~1b/0/~0');
    assert.deepEqual(stepsOf('/a~1b/0/~0'), ['a/b', '0', '~']);
    assert.deepEqual(stepsOf(''), []);
});

test('put changes one place and shares the rest', () => {
    const changed = put(scenario, ['instance', 'databases', 1, 'routes'], []);
    assert.deepEqual(changed.instance.databases[1], { name: 'msdb', routes: [] });
    assert.equal(changed.instance.databases[0], scenario.instance.databases[0]);
    assert.equal(changed.message, scenario.message);
});

test('a new database has a name of its own', () => {
    const names = addDatabase(addDatabase(scenario)).instance.databases.map(({ name }) => name);
    assert.deepEqual(names, ['Sales', 'msdb', 'Database1', 'Database2']);
});

test('a message from a database that is removed comes from outside', () => {
    assert.equal(removeDatabase(scenario, 0, true).message.origin_database, null);
    assert.equal(removeDatabase(scenario, 1, false).message.origin_database, 'Sales');
});

test('the message follows the name of its sender', () => {
    assert.equal(renameDatabase(scenario, 0, 'Shop', true).message.origin_database, 'Shop');
    assert.equal(renameDatabase(scenario, 1, 'master', false).message.origin_database, 'Sales');
});

test('the sender stays the same while another database has its name', () => {
    const twice = put(scenario, ['instance', 'databases', 1, 'name'], 'Sales');
    assert.deepEqual([-1, 0, 1].map((previous) => senderIndex(twice, previous)), [0, 0, 1]);
    assert.equal(senderIndex(scenario, 1), 0);
    assert.equal(senderIndex(put(scenario, ['message', 'origin_database'], null), 0), -1);
});

test('what the page can show is a scenario, right or wrong', () => {
    assert.ok(isScenario(scenario));
    assert.ok(isScenario(put(scenario, ['instance', 'databases', 0, 'service_broker_guid'], 'no GUID')));
});

test('what the page cannot show is none', () => {
    for (const other of [null, [], 'text', {}, { instance: {}, message: {} }, put(scenario, ['message'], [])]) {
        assert.ok(!isScenario(other), JSON.stringify(other));
    }
    assert.ok(!isScenario(put(scenario, ['instance', 'databases', 0, 'routes'], [{ name: 'R' }])));
    assert.ok(!isScenario(put(scenario, ['now'], 7)));
});
