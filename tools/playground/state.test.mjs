import assert from 'node:assert/strict';
import { test } from 'node:test';
import { begin, readingsOfWay, withAssumedReadings, withDefaultTime, withMessage, withPick, withReading, withScenario, withWay } from './state.mjs';

const reading = { id: 'r', answers: [{ answer: 'delay', preferred: true }, { answer: 'drop', preferred: false }] };

test('only readings that are not at their preferred answer are kept', () => {
    const dropped = withReading(begin({}), reading, 'drop');
    assert.deepEqual(dropped.readings, { r: 'drop' });
    assert.deepEqual(withReading(dropped, reading, 'delay').readings, {});
});

test('an answer keeps the other answers that a contested outcome has selected', () => {
    const looked = withWay(begin({}), { assumed: { other: 'kept', r: 'drop' }, picks: [] });
    assert.deepEqual(readingsOfWay(withReading(looked, reading, 'delay')), { other: 'kept' });
});

test('an edit forgets the way that was looked at', () => {
    const looked = withWay(begin('one'), { assumed: { r: 'drop' }, picks: [1] });
    assert.deepEqual(readingsOfWay(looked), { r: 'drop' });
    assert.deepEqual(withScenario(looked, 'two'), begin('two'));
});

test('assumed answers become chosen ones, unless they are preferred', () => {
    const other = { ...reading, id: 'other' };
    const looked = withWay(withReading(begin({}), reading, 'drop'), { assumed: { r: 'delay', other: 'drop' }, picks: [] });
    assert.deepEqual(withAssumedReadings(looked, [reading, other]).readings, { other: 'drop' });
});

test('a pick keeps what was picked before it and forgets what came behind', () => {
    const way = { choices: [{ pick: 2 }, { pick: 0 }, { pick: 1 }] };
    assert.deepEqual(withPick(begin({}), way, 1, 3).picks, [2, 3]);
});

test('a service that is typed answers the question which message is meant, another database does not', () => {
    const asking = { ...begin({ message: { to_service_name: '', origin_database: 'A' } }), isAsking: true };
    const moved = withMessage(asking, { message: { to_service_name: '', origin_database: 'B' } });
    assert.equal(moved.isAsking, true);
    const typed = withMessage(moved, { message: { to_service_name: 'Stock', origin_database: 'B' } });
    assert.equal(typed.isAsking, false);
});

test('only a scenario with a lifetime and no time gets the current time', () => {
    const nowOf = (now, lifetime) => {
        const databases = [{ name: 'msdb' }, { name: 'S', routes: [{ name: 'R', address: 'LOCAL', lifetime }] }];
        return withDefaultTime(begin({ now, instance: { databases } }), 'today').scenario.now;
    };
    assert.equal(nowOf(undefined, 'later'), 'today');
    assert.equal(nowOf(null, 'later'), 'today');
    assert.equal(nowOf('then', 'later'), 'then');
    assert.equal(nowOf(undefined, null), undefined);
});

test('the word "now" stands for the time of the decision in every field', () => {
    const timesOf = (now) => {
        const databases = [{ name: 'S', routes: [{ lifetime: 'NOW' }] }];
        const { scenario } = withDefaultTime(begin({ now, instance: { databases }, message: { conversation_begun_at: 'now ' } }), 'today');
        return [scenario.now, scenario.instance.databases[0].routes[0].lifetime, scenario.message.conversation_begun_at];
    };
    assert.deepEqual(timesOf('now'), ['today', 'today', 'today']);
    assert.deepEqual(timesOf('then'), ['then', 'then', 'then']);
});
