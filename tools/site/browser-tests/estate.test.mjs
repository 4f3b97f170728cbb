// The playground's estate view, opened from file:// and compared with the command line.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { launch, openPage, seriousFindings } from './browser.mjs';
import { estateActions, exportOf, folder, read, write } from './estate-page.mjs';
import { pageFolder } from './playground-page.mjs';

const pageFile = resolve(pageFolder, 'index.html');
const skip = existsSync(pageFile) ? false : 'the site is not built: ./dev site';

let browser;
before(async () => {
    if (!skip) browser = await launch();
});
after(() => browser?.close());

function estateTest(name, body, options = {}) {
    test(name, { skip }, async (t) => {
        const address = pathToFileURL(pageFile);
        const { page, errors, foreign, close } = await openPage(browser, address.origin, { viewport: { width: 1440, height: 1000 }, ...options });
        t.after(close);
        await page.goto(address.href);
        await body(estateActions(page));
        assert.deepEqual([...errors, ...foreign], []);
    });
}

estateTest(
    'a phone shows the verdict on the first screen, even if the files have remarks',
    async ({ page, choose }) => {
        const assertInView = async () => {
            const { y, height } = await page.locator('#answer .headline h2').boundingBox();
            assert.ok(y >= 0 && y + height <= 667, `${y} to ${y + height}`);
        };
        await assertInView();
        const rejected = Array.from({ length: 5 }, (_, number) => `CREATE ROUTE Bad${number} WITH ADDRESS = 'nowhere';\nGO\n`);
        await choose(write('remarks.sql', `${read('sales.sql')}\nGO\n${rejected.join('')}`));
        await page.locator('.remarks[open]').waitFor();
        await assertInView();
    },
    { viewport: { width: 400, height: 667 } },
);

test('the page is smaller than 2.5 MiB', { skip }, () => assert.ok(statSync(pageFile).size < 2.5 * 2 ** 20));

test('the page comes with the licenses of its libraries', { skip }, () => {
    const licenses = readFileSync(resolve(pageFolder, 'THIRD-PARTY-LICENSES.txt'), 'utf8');
    for (const name of ['d3-dsv', 'emscripten', 'htm', 'libpugixml-dev', 'preact']) assert.ok(licenses.includes(`===== ${name} `), name);
});

estateTest('two exports, one of them UTF-16, are two servers', async ({ choose, row, assertSameAsCommand }) => {
    const names = [
        write('shop.json', exportOf('SHOP01', 'Shop', 'Orders', ['Stock'])),
        write('depot.json', Buffer.from(`\uFEFF${exportOf('DEPOT01', 'Depot', 'Stock')}`, 'utf16le')),
    ];
    await choose(...names);
    assert.match(await row('depot.json').textContent(), /Read as .*collection query/u);
    assert.equal(await row('depot.json').getByLabel('Server').getAttribute('placeholder'), 'DEPOT01');
    await assertSameAsCommand(...names);
});

estateTest("three scripts get the same diagnosis as on the command line, and the fix can be previewed", async ({ page, choose, row, press, heading, assertSameAsCommand }) => {
    const servers = { 'sales-by-edge.sql': 'sales.example', 'edge.sql': 'edge.example', 'parts.sql': 'parts.example' };
    await choose(...Object.keys(servers));
    for (const [name, server] of Object.entries(servers)) await row(name).getByLabel('Server').fill(server);
    await assertSameAsCommand(...Object.entries(servers).map(([name, server]) => `--instance=${server}=${name}`));
    await press('Try the fix');
    await heading('With the fix: The message arrives');
    await page.getByRole('button', { name: 'acknowledgement at sales.example: Reaches Sales' }).waitFor();
    await press('Show without the fix');
    await page.locator('.hop.blocked').waitFor();
});

estateTest("the preview confirms the fix for the guide's exports", async ({ page, press, heading, assertSameAsCommand, row }) => {
    await page.getByLabel('Choose a folder').setInputFiles(join(folder, 'exports'));
    await row('exports/').waitFor();
    await assertSameAsCommand('exports');
    await press('Try the fix');
    await heading('With the fix: The message arrives');
});

estateTest('one cause on several servers is one group', async ({ page, choose, heading }) => {
    await choose(...['EAST01', 'WEST01'].map((host) => write(`${host}.json`, exportOf(host, 'Shop', 'Orders', ['Stock', 'Stock']))));
    await heading(/4 messages to\s+Stock/u);
    assert.equal(await page.locator('.group').count(), 1);
    assert.match(await page.locator('.group').textContent(), /details below are for Stock from Shop on EAST01/u);
});

estateTest('a script and a queue export are diagnosed together', async ({ choose, assertSameAsCommand }) => {
    await choose('sales.sql', 'queue.txt');
    await assertSameAsCommand('sales.sql', 'queue.txt');
});

estateTest('a database project can be chosen or dropped as a folder', async ({ page, row, press, assertSameAsCommand }) => {
    write('Shop/Shop.sqlproj', '<Project><Sdk Name="Microsoft.Build.Sql" /><PropertyGroup><Name>Shop</Name><ServiceBrokerOption>EnableBroker</ServiceBrokerOption></PropertyGroup></Project>');
    write('Shop/Broker/Orders.sql', 'CREATE QUEUE Q;\nGO\nCREATE SERVICE Orders ON QUEUE Q;');
    write('Shop/Broker/Route.sql', "CREATE ROUTE ToStock WITH SERVICE_NAME = 'stock', ADDRESS = 'TCP://depot:4022';");
    write('Shop/Send.sql', "CREATE PROCEDURE P AS DECLARE @h uniqueidentifier; BEGIN DIALOG @h FROM SERVICE Orders TO SERVICE 'Stock';");
    write('Shop/logo.png', Buffer.of(0x89, 0x50, 0x4e, 0x47, 0, 0));
    await page.getByLabel('Choose a folder').setInputFiles(join(folder, 'Shop'));
    await row('Shop/').getByText(/Read as .*project/u).waitFor();
    await assertSameAsCommand('Shop');

    await press('Clear all');
    const session = await page.context().newCDPSession(page);
    const { x, y } = await page.getByLabel('Paste an export').boundingBox();
    const data = { items: [], files: [join(folder, 'Shop')], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop']) await session.send('Input.dispatchDragEvent', { type, x, y, data });
    await row('Shop/').waitFor();
    await assertSameAsCommand('Shop');
});

estateTest('unnamed scripts get a question instead of an answer', async ({ page, choose, press, heading, assertSameAsCommand }) => {
    await choose('sales.sql', 'parts.sql');
    await heading('Which server does each file belong to?');
    assert.equal(await page.locator('.map, .arrives').count(), 0);
    await press('Separate servers: sales, parts');
    await assertSameAsCommand('--instance=sales=sales.sql', '--instance=parts=parts.sql');
    await press('Undo');
    await page.getByLabel('one host for all').fill('SQL01');
    await press('All on one server');
    await page.getByRole('button', { name: 'Reaches Parts' }).waitFor();
});

estateTest('a missing server is added, or declared an alias', async ({ page, row, press, heading }) => {
    const blockedAt = (server) => page.getByRole('button', { name: `message at ${server}: Blocked` }).waitFor();
    await row('edge.sql').getByRole('button', { name: 'Remove' }).click();
    await heading('Cannot tell from these files');
    assert.match(await page.locator('.server.unknown').textContent(), /not given/u);
    await press('Add this server');
    await page.getByRole('dialog', { name: 'Add edge.example' }).getByLabel('Choose files').setInputFiles(join(folder, 'edge.sql'));
    await blockedAt('edge.example');
    await row('edge.sql').getByLabel('Server').fill('gateway');
    await page.getByLabel('another name for').selectOption('gateway');
    await press('Add alias');
    await blockedAt('gateway');
});

estateTest('an error clears the answer and marks the file', async ({ page, row, heading }) => {
    await row('edge.sql').getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('Text of edge.sql').fill('{"instances": 7}');
    await heading('edge.sql cannot be used');
    assert.equal(await page.locator('.map, .group, .script').count(), 0);
    assert.match(await row('edge.sql').textContent(), /Could not be used/u);
});

estateTest('a pasted grid needs headers, and then a choice of service', async ({ page, paste, press }) => {
    const route = 'ToStock\tStock\tNULL\tNULL\tTCP://depot:4022\tNULL';
    await paste(route);
    assert.match(await page.getByRole('alert').textContent(), /headers/iu);
    await press('Clear all');
    await paste(`name\tremote_service_name\tbroker_instance\tlifetime\taddress\tmirror_address\r\n${route}`);
    await press('Stock from (unnamed)');
    await page.locator('.server.unknown', { hasText: 'depot' }).waitFor();
});

estateTest('waiting messages are grouped by cause', async ({ page, choose, heading }) => {
    await choose(write('busy.json', exportOf('SHOP01', 'Shop', 'Orders', ['Billing', 'Stock', 'Stock', 'Stock'])));
    await heading(/3 messages to\s+Stock/u);
    const last = page.locator('.group').last();
    assert.match(await last.textContent(), /1 message to\s+Billing.*Needs a value/su);
    await last.getByRole('button', { name: 'Show on the map' }).click();
    assert.deepEqual(await page.locator('.trip').allTextContents(), ['Blocked: Billing from Shop']);
});

estateTest('a hop opens its decision from the keyboard', async ({ page, press }) => {
    await page.getByRole('button', { name: 'message at edge.example: Blocked' }).press('Enter');
    await page.getByRole('dialog', { name: 'Routing decision on edge.example' }).locator('svg [data-rule=FORWARD-1]').waitFor();
    await press('Edit a copy of these routes');
    await page.getByLabel('Message forwarding enabled').check();
    await page.getByRole('button', { name: 'Forwarded to TCP://parts.example:4022' }).waitFor();
});

estateTest('a share link restores the diagnosis, which otherwise stays out of the address', async ({ page, choose, press, assertSameAsCommand }) => {
    await choose('exports/sales01.json', 'exports/parts01.json');
    await press('Share link');
    const link = await page.getByRole('dialog').getByRole('textbox').inputValue();
    assert.equal(new URL(page.url()).hash, '');
    await page.goto('about:blank');
    await page.goto(link);
    await assertSameAsCommand('exports');
});

estateTest('markup in names stays text', async ({ page, choose, row }) => {
    const markup = '"><img src=x>&lt;';
    await choose(write(`${markup}.json`, exportOf('SHOP01', markup, 'Orders', [markup])));
    await row(`${markup}.json`).getByLabel('Server').fill(markup);
    await page.getByRole('button', { name: `message at ${markup}: Blocked` }).click();
    for (const part of ['.map .server', '.group h3', 'dialog .drawing']) await page.locator(part, { hasText: markup }).waitFor();
    assert.equal(await page.locator('img, image').count(), 0);
});

for (const [colorScheme, width] of [['light', 1440], ['dark', 400]]) {
    const check = async ({ page, row, heading }) => {
        await heading('The conversation is blocked');
        await row('parts.sql').getByRole('button', { name: 'Remove' }).click();
        for (const summary of await page.locator('summary').all()) await summary.click();
        assert.deepEqual(await seriousFindings(page), []);
        assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'the page does not scroll sideways');
        await page.locator('.hop.blocked').press('Enter');
        assert.deepEqual(await seriousFindings(page, 'dialog'), []);
    };
    estateTest(`axe-core finds nothing serious: ${colorScheme}, ${width} pixels`, check, { colorScheme, viewport: { width, height: 900 } });
}
