import assert from 'node:assert/strict';
import { test } from 'node:test';
import { editableText } from './local-files.mjs';

test('the editor omits the byte order marks of a file that is not UTF-8', () => {
    assert.equal(editableText(Buffer.from('\xEF\xBB\xBF-- caf\xE9\n\xEF\xBB\xBFUSE a', 'latin1')), '-- café\nUSE a');
    assert.equal(editableText(Buffer.from('-- ï»¿', 'utf8')), '-- ï»¿');
});
