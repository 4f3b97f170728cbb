import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inPageWords, withControlNames } from './wording.mjs';

test('options become controls', () => {
    assert.equal(withControlNames('Use --instance, or add --alias a=B.'), 'Use the Server field, or add the alias a=B.');
    assert.equal(withControlNames('Check it with --from, --from-service and --to.'), 'Check it with From database, From service and To service.');
    assert.equal(withControlNames('not set (-v Host=VALUE, or :setvar)'), 'not set (set Host=VALUE under SQLCMD variables, or :setvar)');
    assert.equal(withControlNames("service 'buy--now' and --nowhere"), "service 'buy--now' and --nowhere");
});

test('a single server gets the name that it reports, except in statements', () => {
    const result = { instance: '(local)', notes: ['It is on (local).'], fix: { statement: "PRINT '(local) --now'" } };
    assert.deepEqual(inPageWords(result, [{ name: '(local)', connection_name: 'SQL01' }]), { ...result, instance: 'SQL01', notes: ['It is on SQL01.'] });
    assert.deepEqual(inPageWords(result, [{ name: '(local)', connection_name: '' }]), result);
});
