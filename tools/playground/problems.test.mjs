import assert from 'node:assert/strict';
import { test } from 'node:test';
import { problemsIn } from './problems.mjs';

class SsbrouteError extends Error {}

/** Rejects the first lifetime of the first database. */
const standIn = {
    SsbrouteError,
    decide({ instance }) {
        const row = instance.databases[0].routes.findIndex(({ lifetime }) => lifetime);
        if (row >= 0) throw Object.assign(new SsbrouteError('expected a time'), { where: `/instance/databases/0/routes/${row}/lifetime` });
    },
};
const withLifetimes = (count) => ({ instance: { databases: [{ routes: Array.from({ length: count }, () => ({ lifetime: 'soon' })) }] } });
const first = { where: '/instance/databases/0/routes/0/lifetime', message: 'expected a time' };

test('each problem is repaired to find the next', () => {
    const { problems, repaired } = problemsIn(standIn, withLifetimes(2), first);
    assert.deepEqual(problems, [first, { ...first, where: '/instance/databases/0/routes/1/lifetime' }]);
    assert.deepEqual(repaired.instance.databases[0].routes, [{ lifetime: null }, { lifetime: null }]);
});

test('the search ends at a problem that is in no field, or at the limit', () => {
    const general = { where: '', message: 'too many ways' };
    assert.deepEqual(problemsIn(standIn, withLifetimes(2), general), { problems: [general] });
    assert.equal(problemsIn(standIn, withLifetimes(500), first).problems.length, 100);
});
