// The playground's share links keep the time and the diagnosis, and hold no text of any file.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { estateActions, folder, read, run, write } from './estate-page.mjs';
import { testOverHttpAndFromDisk } from './http-and-disk.mjs';
import { explorerActions } from './playground-page.mjs';

const sharingTest = (name, body) => testOverHttpAndFromDisk(name, (page) => body({ ...explorerActions(page), ...estateActions(page) }));

const contentOf = (link) => inflateRawSync(Buffer.from(new URL(link).hash.slice('#e='.length), 'base64url')).toString();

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

sharingTest('a link has the time that the explorer used, even if a lifetime has passed since', async ({ page, press, cell, permitted, taken }) => {
    await page.clock.setFixedTime('2030-01-01T00:00:00Z');
    await press('Explore the rules');
    await cell('AdventureWorks2008R2', 1, 'lifetime').click();
    await page.keyboard.type('2030-01-01T00:01:00Z\n');
    assert.match((await permitted())[0], /^Sent to/u);
    await page.clock.setFixedTime('2030-01-01T00:02:00Z');
    await openLater(page, await taken('Share link'));
    assert.match((await permitted())[0], /^Sent to/u);
});

const healthy = read('two-servers.sql').replace("'orderparts'", "'OrderParts'");

sharingTest('a link has the time that the diagnosis used, even if a lifetime has passed since', async ({ page, choose, heading, taken }) => {
    const saved = JSON.parse(run('import', write('healthy.sql', healthy)));
    const { routes } = saved.instances[0].instance.databases.find(({ name }) => name === 'Sales');
    routes.at(-1).lifetime = '2030-01-01T00:01:00Z';
    await page.clock.setFixedTime('2030-01-01T00:00:00Z');
    await choose(write('expiring.json', JSON.stringify(saved)));
    await heading('The message arrives');
    await page.clock.setFixedTime('2030-01-01T00:02:00Z');
    await openLater(page, await taken('Share link'));
    await heading('The message arrives');
});

/** Everything outside the broker's own names has the marker "hush". */
const markedScript = `-- hush
/* The password is
   hush */
:setvar Schlüssel hush
:setvar Target OrderParts
${healthy.replace(':connect sales01', ':connect sales01 -U hush -P hush').replace("TO SERVICE 'OrderParts'", "TO SERVICE /* hush */ '$(Target)'")}
CREATE MASTER KEY ENCRYPTION BY PASSWORD = 'hush$(Schlüssel)$(Salt)';
-- Invoke-Sqlcmd -Password hush
-- > On Monday you wrote: use hush
INSERT dbo.hush VALUES ('hush');
PRINT 'hush';
GO
CREATE ROUTE Rejected WITH ADDRESS = 'hush';
GO
DECLARE @hüsh sysname = N'hush';
EXEC (N'CREATE LOGIN hush WITH PASSWORD = ''' + @hüsh + N'''');
IF dbo.hush('hush') = 1 ALTER ROUTE OrderEntryRoute WITH /* hush */ ADDRESS = 'TCP://sales01:4022';
IF dbo.hush('hush') = 1 ALTER QUEUE OrderPartsQueue WITH STATUS = OFF, ACTIVATION (PROCEDURE_NAME = hush);
IF dbo.hush('hush') = 1 ALTER ENDPOINT BrokerEndpoint FOR SERVICE_BROKER (AUTHENTICATION = CERTIFICATE hush, MESSAGE_FORWARDING = ENABLED);
EXEC (N'/* hush */ CREATE ROUTE ' + dbo.hush('hush'));
GO
:setvar Spare "spare01 -U hush -P hush"
:connect $(Spare)
CREATE DATABASE Spare;
GO
`;

function markedExport(name) {
    const exported = JSON.parse(read(`exports/${name}`));
    exported.server_properties[0].product_version = '16.0 hush';
    for (const row of exported.sys.transmission_queue ?? []) {
        row.transmission_status = "Connection handshake failed. The login 'hush' does not have CONNECT permission on the endpoint. State 84.";
        row.message_body = 'hush';
    }
    return JSON.stringify(exported);
}

sharingTest('a link has no text of any file', async ({ page, row, press, heading, taken, settled }) => {
    const assertSameWithoutMarker = async (headline) => {
        await heading(headline);
        await settled();
        const ids = () => page.locator('.diagnostic > .aside').evaluateAll((lines) => lines.map((line) => line.textContent.split(' · ')[1]));
        const causes = await ids();
        assert.match(await page.locator('#answer').textContent(), /hush/u, 'the page itself quotes the input');
        const link = await taken('Share link');
        assert.doesNotMatch(contentOf(link), /h[uü]sh/iu);
        assert.match(contentOf(link), /TCP:\/\/parts01:4022/u);
        await openLater(page, link);
        await heading(headline);
        assert.deepEqual(await ids(), causes);
        await press('Clear all');
    };
    const chooseFolder = async (name, files) => {
        const unrelated = { 'README.md': '# hush', 'hush.pvk': 'hush', 'hush.sql': "SELECT 'hush';" };
        for (const [file, content] of Object.entries({ ...files, ...unrelated })) write(`${name}/${file}`, content);
        await page.getByLabel('Choose a folder').setInputFiles(join(folder, name));
        await row(`${name}/`).waitFor();
    };

    await page.getByText('Options', { exact: true }).click();
    await page.getByLabel('SQLCMD variables').fill('Salt=hush\nhush=unused');
    await page.getByLabel('Default database').fill('master');
    await chooseFolder('hush-scripts', { 'hush-setup.sql': Buffer.from(`\uFEFF${markedScript}`, 'utf16le') });
    await assertSameWithoutMarker('Cannot tell from these files');

    await chooseFolder('hush-exports', { 'hush-1.json': markedExport('sales01.json'), 'hush-2.json': markedExport('parts01.json') });
    await assertSameWithoutMarker('The conversation is blocked');

    await chooseFolder('hush-saved', { 'saved.json': run('import', '-v', 'Salt=hush', write('hush-original.sql', markedScript)) });
    await assertSameWithoutMarker('Cannot tell from these files');
});

sharingTest('without a diagnosis, there is no link', async ({ page, choose, press, heading }) => {
    const assertNoLink = async () => {
        await press('Share link');
        await page.getByText('There is no diagnosis to share yet.').waitFor();
        assert.equal(await page.getByRole('dialog').count(), 0);
        await press('Clear all');
    };
    await choose('sales.sql', 'parts.sql');
    await heading('Which server does each file belong to?');
    await assertNoLink();
    await choose('parts.sql');
    await heading('Which service is the message for?');
    await assertNoLink();
    await choose('two-servers.sql', write('notes.txt', 'call the vendor'));
    await heading('notes.txt cannot be used');
    await assertNoLink();
});

sharingTest('a preview gets no link, because the configuration alone has another verdict', async ({ page, choose, press, heading }) => {
    await choose('exports/sales01.json', 'exports/parts01.json', write('fix.sql', run('where', '--fix', '-', 'exports')));
    await heading('The message arrives');
    await press('Share link');
    await page.getByText('No link was made, because it would give another diagnosis.').waitFor();
    assert.equal(await page.getByRole('dialog').count(), 0);
});

sharingTest('a link keeps the question and the aliases', async ({ page, choose, heading, taken }) => {
    const script = `${healthy.replace(/CREATE ROUTE OrderEntryRoute.*/u, '')}:connect listener\nUSE Parts;\n${healthy.match(/CREATE ROUTE OrderEntryRoute.*/u)}`;
    await choose(write('listener.sql', script));
    await page.getByLabel('To service').fill('OrderParts');
    const form = page.locator('details', { hasText: 'Add an alias' });
    await form.getByText('Add an alias').click();
    await form.getByLabel('Alias', { exact: true }).fill('listener');
    await form.getByLabel('another name for').selectOption('parts01');
    await form.getByRole('button').click();
    await heading('The message arrives');
    await openLater(page, await taken('Share link'));
    await heading('The message arrives');
    await page.getByText('listener is another name for parts01').waitFor();
    assert.equal(await page.getByLabel('To service').inputValue(), 'OrderParts');
});

sharingTest("a link's diagnosis stays after a reload", async ({ page, choose, row, press, heading, taken }) => {
    const prompts = [];
    page.on('dialog', (prompt) => prompts.push(prompt.type()) && prompt.accept());
    const saved = (isLinked) => page.waitForFunction((expected) => Boolean(history.state?.link) === expected, isLinked);
    await choose(write('healthy.sql', healthy));
    const link = await taken('Share link');
    await openLater(page, link);
    await saved(true);
    assert.equal(page.url(), link);
    await page.reload();
    await heading('The message arrives');

    await page.getByLabel('To service').fill('OrderParts');
    await page.waitForFunction(() => location.hash === '');
    await press('Explore the rules');
    await page.waitForURL(/#s=/u);
    await page.reload();
    await press('Diagnose servers');
    await heading('The message arrives');
    assert.deepEqual(prompts, []);

    await press('Clear all');
    await saved(false);
    await page.reload();
    await row('edge.sql').getByText('Example').waitFor();
});

sharingTest('a link of release 0.12.0 opens with its files, and sharing it again leaves them out', async ({ page, row, heading, taken }) => {
    const earlier = {
        files: [{ name: 'hush.sql', server: '', bytes: Buffer.from(`\uFEFF-- hush\n${healthy}`, 'utf16le').toString('latin1') }],
        aliases: [],
        options: { to: '', from: '', from_service: '', identifier: '', database: '', variables: 'Salt=hush', now: '2030-01-01T00:00:00Z' },
        isLenient: false,
    };
    await openLater(page, new URL(`#e=${deflateRawSync(JSON.stringify(earlier)).toString('base64url')}`, page.url()).href);
    await heading('The message arrives');
    await row('hush.sql').waitFor();
    assert.doesNotMatch(contentOf(await taken('Share link')), /hush/u);
});

sharingTest('no link has a password of a script that lacks a delimiter', async ({ page, choose, press, heading, taken }) => {
    const added = "CREATE SERVICE [Audit] ON QUEUE [OrderPartsQueue]; CREATE LOGIN app WITH PASSWORD = 'hush';\nCREATE QUEUE [Log];";
    const delimiters = [...added.matchAll(/[\]']/gu)].map(({ index }) => index);
    let refused = 0;
    for (const at of [added.length, ...delimiters]) {
        await choose(write(`typo${at}.sql`, `${healthy}GO\n${added.slice(0, at)}${added.slice(at + 1)}\n`));
        await heading(/cannot be used|The message arrives|Cannot tell from/u);
        const isRefused = (await page.getByText('is a closing ] or quote missing?').count()) > 0;
        refused += isRefused ? 1 : 0;
        if (isRefused) {
            await press('Share link');
            await page.getByText('There is no diagnosis to share yet').waitFor();
        } else {
            assert.doesNotMatch(contentOf(await taken('Share link')), /hush/u);
        }
        await press('Clear all');
    }
    // Only the queue's name can swallow the password. The other deletions are syntax errors.
    assert.equal(refused, 1);
});

sharingTest('there is no link while a fix is previewed', async ({ page, choose, press, heading, taken }) => {
    await choose('two-servers.sql');
    await heading('The conversation is blocked');
    await press('Try the fix');
    await press('Share link');
    await page.getByText('it would show the configuration without the fix').waitFor();
    assert.equal(await page.getByRole('dialog').count(), 0);
    await press('Show without the fix');
    await openLater(page, await taken('Share link'));
    await heading('The conversation is blocked');
});

sharingTest('a missing endpoint state and the assumptions of a link name their server', async ({ page, choose, press, heading, taken }) => {
    await choose('sales.sql', 'parts.sql');
    await press('Separate servers: sales, parts');
    await heading('The conversation is blocked');
    await openLater(page, await taken('Share link'));
    await page.getByText('Assumption for sales: the server has no other services').waitFor();
    await press('Try the fix');
    await heading('With the fix: Cannot tell');
    assert.match(await page.locator('#answer .frame').textContent(), /endpoint was not given for sales\./u);
});
