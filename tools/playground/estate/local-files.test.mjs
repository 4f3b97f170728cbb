import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chosenFiles, editableText } from './local-files.mjs';

test('the byte order mark chooses the encoding', () => {
    const marked = '\uFEFF-- café';
    for (const bytes of [Buffer.from(marked), Buffer.from(marked, 'utf16le'), Buffer.from(marked, 'utf16le').swap16()]) {
        assert.equal(editableText(bytes), '-- café');
    }
});

test('a file without a mark is UTF-8, and invalid bytes are replaced', () => {
    assert.equal(editableText(Buffer.from('-- café')), '-- café');
    assert.equal(editableText(Buffer.from('-- café', 'latin1')), '-- caf\uFFFD');
    assert.equal(editableText(new Uint8Array()), '');
});

test('little-endian UTF-16 needs no mark if it begins with two ASCII characters', () => {
    assert.equal(editableText(Buffer.from('GO é', 'utf16le')), 'GO é');
    assert.equal(editableText(Buffer.from('GO', 'utf16le').swap16()), '\0G\0O');
});

test('a folder is listed in natural order', async () => {
    const ordered = ['db/a/1.sql', 'db/a.sql', 'db/v2.sql', 'db/V10.sql'];
    const files = [...ordered].reverse().map((path) => Object.assign(new Blob([]), { webkitRelativePath: path }));
    assert.deepEqual((await chosenFiles(files)).map(({ name }) => name), ordered);
});
