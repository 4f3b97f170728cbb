// The playground's share links keep the time and omit secrets.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { estateActions, folder, read, write } from './estate-page.mjs';
import { testOverHttpAndFromDisk } from './http-and-disk.mjs';
import { explorerActions } from './playground-page.mjs';

const sharingTest = (name, body) => testOverHttpAndFromDisk(name, (page) => body({ ...explorerActions(page), ...estateActions(page) }));

/** Without the zero bytes of UTF-16. */
const contentOf = (link) => inflateRawSync(Buffer.from(new URL(link).hash.slice('#e='.length), 'base64url')).toString().replaceAll('\\u0000', '');

async function openLater(page, link) {
    await page.goto('about:blank');
    await page.clock.setFixedTime('2040-01-01T00:00:00Z');
    await page.goto(link);
}

sharingTest('a link to a scenario without a time has the same outcome after a route has expired', async ({ page, press, cell, permitted, taken }) => {
    await page.clock.setFixedTime('2030-01-01T00:00:00Z');
    await press('Explore the rules');
    await cell('AdventureWorks2008R2', 1, 'lifetime').click();
    await page.keyboard.type('2035-01-01T00:00:00Z\n');
    const outcomes = await permitted();
    assert.match(outcomes[0], /^Sent to/u);
    const links = [await taken('Share link'), page.url()];
    await page.reload();
    assert.equal(await page.getByLabel('Now', { exact: true }).inputValue(), '', 'a reload keeps the field empty');
    for (const link of links) {
        await openLater(page, link);
        assert.deepEqual(await permitted(), outcomes);
        assert.equal(await page.getByLabel('Now', { exact: true }).inputValue(), '2030-01-01T00:00:00Z');
    }
});

sharingTest('a link to files shows the time of their diagnosis', async ({ page, taken }) => {
    await page.clock.setFixedTime('2030-01-01T00:00:00Z');
    await openLater(page, await taken('Share link'));
    assert.equal(await page.getByRole('textbox', { name: 'Time (UTC)' }).inputValue(), '2030-01-01T00:00:00Z');
});

const withSecrets = `:setvar Key hush
${read('two-servers.sql').replace(':connect sales01', ':connect sales01 -U me -P hush').replace("'orderparts'", "'OrderParts'")}
CREATE MASTER KEY ENCRYPTION BY PASSWORD = '$(Key)$(Salt)';
DECLARE @p sysname = N'hush'; -- Größe
EXEC (N'CREATE LOGIN L WITH PASSWORD = ''' + @p + N'''; CREATE CREDENTIAL C WITH IDENTITY = ''me'', SECRET = ''hush''');
`;

sharingTest("a link has no secrets in any encoding, and the page's copy keeps them", async ({ page, choose, row, press, heading, taken }) => {
    const textOf = async (name) => {
        await row(name).getByRole('button', { name: 'Edit' }).click();
        return page.getByLabel(`Text of ${name}`).inputValue();
    };
    const marked = Buffer.from(`\uFEFF${withSecrets}`, 'utf16le');
    await page.getByText('Options', { exact: true }).click();
    for (const content of [withSecrets, marked, marked.subarray(2), Buffer.from(marked).swap16()]) {
        await press('Clear all');
        await page.getByLabel('SQLCMD variables').fill('Salt=hush');
        await choose(write('keys.sql', content));
        await press('Share link');
        await page.getByRole('dialog').getByText('removed from the link’s copy of keys.sql, SQLCMD variables').waitFor();
        assert.equal(await page.locator('dialog .headline').count(), 0);
        await press('Close');
        const link = await taken('Share link');
        assert.doesNotMatch(contentOf(link), /hush/u);
        assert.equal(await textOf('keys.sql'), withSecrets);
        await openLater(page, link);
        await heading('The message arrives');
        assert.equal(await textOf('keys.sql'), withSecrets.replaceAll('hush', 'REMOVED'));
    }
});

sharingTest('a link omits the unrelated files of a folder', async ({ page, row, taken }) => {
    for (const name of ['Sales.sqlproj', 'Routes.sql']) write(`deploy/Sales/${name}`, read(`Sales/${name}`));
    for (const name of ['endpoint.pvk', 'Sales/endpoint.pfx']) write(`deploy/${name}`, 'hush');
    await page.getByLabel('Choose a folder').setInputFiles(join(folder, 'deploy'));
    await row('deploy/').waitFor();
    const content = contentOf(await taken('Share link'));
    assert.match(content, /CREATE ROUTE/u);
    assert.doesNotMatch(content, /hush/u);
});

sharingTest('a link says if its diagnosis differs without the secrets', async ({ page, choose, press }) => {
    await choose(write('same.sql', `:setvar Secret OrderParts\n${read('two-servers.sql').replace("'orderparts'", "'$(Secret)'")}`));
    await press('Share link');
    await page.getByRole('dialog').getByText('gives another diagnosis').waitFor();
});
