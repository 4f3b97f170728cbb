// How the playground's estate view treats its input: the order and the servers of files, the example, and invalid files and options.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { estateActions, exportOf, folder, read, run, write } from './estate-page.mjs';
import { testOverHttpAndFromDisk } from './http-and-disk.mjs';

const question = 'Which server does each file belong to?';
const [sales01, parts01] = ['exports/sales01.json', 'exports/parts01.json'];

const estateTest = (name, body) => testOverHttpAndFromDisk(name, (page) => body(estateActions(page)));
const where = (...args) => run('where', ...args);
const fileNames = (page) => page.locator('.file .file-name b').allTextContents();

estateTest('the saved fix is applied after a server that was added', async ({ choose, addServer, heading, saved }) => {
    await choose(sales01);
    await addServer(parts01);
    await heading('The conversation is blocked');
    await choose(write('saved-fix.sql', await saved('Save script')));
    await heading('The message arrives');
});

const headlines = { arrives: 'The message arrives', blocked: 'The conversation is blocked', 'cannot-tell': 'Cannot tell from these files' };

estateTest('verdicts are those of `ssbroute where` in any order, with and without server names', async ({ page, choose, row, press, settled }) => {
    write('fix.sql', where('--fix', '-', sales01, parts01));
    const verdicts = new Set();
    const assertVerdict = async (args, servers) => {
        const { verdict, diagnostics } = JSON.parse(where('--json', ...args).split('\n')[0]);
        await settled();
        const label = `${args.join(' ')} with ${JSON.stringify(servers)}`;
        assert.equal(await page.locator('#answer h2').first().textContent(), headlines[verdict], label);
        assert.equal(await page.locator('.group .cause').count(), diagnostics.length, label);
        verdicts.add(verdict);
    };
    const name = async (servers) => {
        for (const [file, server] of Object.entries(servers)) await row(file).getByLabel('Server').fill(server);
    };

    const exportNames = [{}, { 'parts01.json': 'PARTS01' }, { 'sales01.json': 'SALES01' }, { 'parts01.json': '' }];
    for (const files of [[sales01, parts01], [sales01, parts01, 'fix.sql'], [parts01, sales01, 'fix.sql'], [sales01, 'fix.sql', parts01], ['fix.sql', parts01, sales01]]) {
        await press('Clear all');
        await choose(...files);
        for (const servers of exportNames) {
            await name(servers);
            await assertVerdict(files, servers);
        }
    }

    const hosts = { 'sales-by-edge.sql': 'sales.example', 'edge.sql': 'edge.example', 'parts.sql': 'parts.example' };
    for (const files of [Object.keys(hosts), Object.keys(hosts).reverse(), ['parts.sql', 'sales-by-edge.sql']]) {
        const servers = Object.fromEntries(files.map((file) => [file, hosts[file]]));
        await press('Clear all');
        await choose(...files);
        await name(servers);
        await assertVerdict(files.map((file) => `--instance=${hosts[file]}=${file}`), servers);
    }
    assert.deepEqual([...verdicts].sort(), Object.keys(headlines));
});

estateTest("naming an export does not silently move its script to another server", async ({ page, choose, row, press, heading }) => {
    const script = write('local.sql', "USE Shop; CREATE SERVICE Stock ON QUEUE Q ([DEFAULT]);");
    await choose(write('shop.json', exportOf('SHOP01', 'Shop', 'Orders', ['Stock'])), script);
    const verdict = await page.locator('.group .verdict').textContent();
    await row('shop.json').getByLabel('Server').fill('SHOP01');
    await heading(question);
    await page.getByLabel('Host of local.sql').fill('SHOP01');
    await press('Use these host names');
    assert.equal(await page.locator('.group .verdict').textContent(), verdict);
});

estateTest('pasted text needs a host name', async ({ page, paste, choose, row, press, heading }) => {
    await paste(read('sales.sql'));
    await row('Pasted text').waitFor();
    await choose('parts.sql');
    await heading(question);
    assert.equal(await page.getByRole('button', { name: 'Separate servers' }).count(), 0);
    await page.getByLabel('Host of Pasted text').fill('sales.example');
    await page.getByLabel('Host of parts.sql').fill('parts.example');
    await press('Use these host names');
    assert.match(await page.locator('.script').textContent(), /ADDRESS = 'TCP:\/\/sales\.example:4022'/u);
});

estateTest("a project beside another server's export gets a question", async ({ page, choose, row, press, heading, assertSameAsCommand }) => {
    await page.getByLabel('Choose a folder').setInputFiles(join(folder, 'Sales'));
    await row('Sales/').waitFor();
    await choose(parts01);
    await heading(question);
    assert.equal(await row('Sales/').getByLabel('Server').getAttribute('placeholder'), '');
    await page.getByLabel('Host of Sales/Sales.sqlproj').fill('SALES01');
    await press('Use these host names');
    await assertSameAsCommand('--instance=SALES01=Sales', `--instance=PARTS01=${parts01}`);
});

estateTest('scripts that each create an endpoint get a question', async ({ page, choose, press, heading }) => {
    await choose('sales-by-edge.sql', 'edge.sql', 'parts.sql');
    await heading(question);
    await page.getByText('each create a Service Broker endpoint').waitFor();
    for (const [file, host] of [['sales-by-edge', 'sales'], ['edge', 'edge'], ['parts', 'parts']]) {
        await page.getByLabel(`Host of ${file}.sql`).fill(`${host}.example`);
    }
    await press('Use these host names');
    await heading('The conversation is blocked');
});

estateTest("a folder's README is skipped after its scripts get their servers", async ({ page, press, heading }) => {
    for (const name of ['sales-by-edge.sql', 'edge.sql']) write(`deploy/${name}`, read(name));
    for (const readme of ['# Deployment', "# Deployment\n\nTo undo it:\n\n```sql\nUSE Sales;\nDROP SERVICE OrderEntry;\n```\n"]) {
        write('deploy/README.md', readme);
        await press('Clear all');
        await page.getByLabel('Choose a folder').setInputFiles(join(folder, 'deploy'));
        await page.getByLabel('Host of deploy/sales-by-edge.sql').fill('sales.example');
        await page.getByLabel('Host of deploy/edge.sql').fill('edge.example');
        await press('Use these host names');
        await heading('The conversation is blocked');
        assert.match(await page.locator('.remarks').textContent(), /skipped 1 file.*README\.md/u);
    }
});

estateTest("with only a target service, the verdict covers the input's own dialogs", async ({ page, choose, press, heading, settled }) => {
    await choose('two-servers.sql');
    const script = await page.locator('.script').textContent();
    await page.getByLabel('To service').fill('OrderParts');
    const others = page.getByText('3 other possible senders');
    await others.waitFor();
    await heading('The conversation is blocked');
    assert.match((await page.locator('.group h3').allTextContents()).join('|'), /^✕ Blocked 1 message to\s*OrderParts from Sales on sales01$/u);
    assert.equal(await page.locator('.script').textContent(), script);
    await press('Try the fix');
    await heading('With the fix: The message arrives');
    assert.equal(await page.locator('.hop.blocked').count(), 0);
    await others.click();
    await heading(/^✕ Blocked\s+OrderParts from outside on sales01/u);

    await press('Clear all');
    await choose(write('queued.json', exportOf('SHOP01', 'Shop', 'Orders', ['Stock', 'Stock', 'Billing'])));
    await page.getByLabel('To service').fill('Stock');
    await page.getByText('1 other possible sender').waitFor();
    await settled();
    await heading(/2 messages to\s*Stock from Shop on SHOP01/u);
});

estateTest('a file with the name of a listed one can replace it', async ({ page, choose, row, press, heading }) => {
    const addCorrected = () =>
        page.getByLabel('Choose files').setInputFiles(join(folder, write('corrected/two-servers.sql', read('two-servers.sql').replace("'orderparts'", "'OrderParts'"))));
    await choose('two-servers.sql', write('last.sql', 'PRINT 1;'));
    await heading('The conversation is blocked');
    await addCorrected();
    await press('Replace two-servers.sql');
    await heading('The message arrives');
    assert.deepEqual(await fileNames(page), ['two-servers.sql', 'last.sql']);
    await press('Undo');
    await heading('The conversation is blocked');
    await addCorrected();
    await press('Keep both');
    await row('two-servers (2).sql').waitFor();
});

estateTest('spaces around the name and the value of a SQLCMD variable are ignored', async ({ page, choose, heading }) => {
    await page.getByText('Options', { exact: true }).click();
    await page.getByLabel('SQLCMD variables').fill(' Addr = TCP://parts01:4022\nTarget\t=\tOrderParts ');
    await choose(write('variables.sql', read('two-servers.sql').replace('TCP://parts01:4022', '$(Addr)').replace('orderparts', '$(Target)')));
    await heading('The message arrives');
});

estateTest("the user's files replace what is left of the example, and the options stay", async ({ page, row, choose }) => {
    await page.getByLabel('To service').fill('OrderParts');
    await page.getByText('Options', { exact: true }).click();
    await page.getByLabel('Default database').fill('Sales');
    await page.getByLabel('Lenient').check();
    await row('edge.sql').getByRole('button', { name: 'Remove' }).click();
    await row('parts.sql').getByText('Example').waitFor();
    await choose('sales.sql');
    assert.deepEqual(await fileNames(page), ['sales.sql']);
    assert.equal(await page.getByLabel('To service').inputValue(), 'OrderParts');
    assert.equal(await page.getByLabel('Default database').inputValue(), 'Sales');
    assert.ok(await page.getByLabel('Lenient').isChecked());
});

estateTest('an unusable file is named, even far down the list and after rows without a database', async ({ choose, press, heading }) => {
    const rows = (number) => `name\tremote_service_name\tbroker_instance\taddress\nR\tS${number}\tNULL\tLOCAL`;
    await choose(...Array.from({ length: 9 }, (_, number) => write(`rows${number}.txt`, rows(number))), write('notes.txt', 'call the vendor'));
    await heading('notes.txt cannot be used');
    await press('Remove notes.txt');
    await heading('Which service is the message for?');
});

estateTest('a file that only lacks a server name gets a question', async ({ page, choose, press, heading }) => {
    await choose(sales01, parts01, write('change.sql', "USE Parts; CREATE ROUTE Back WITH SERVICE_NAME = 'OrderEntry', ADDRESS = 'TCP://sales01:4022';"));
    await heading(question);
    assert.doesNotMatch(await page.locator('main').textContent(), /not be used/u);
    await page.getByLabel('Host of change.sql').fill('PARTS01');
    await press('Use these host names');
    await heading('The message arrives');
});

estateTest('an alias whose server was removed is not used', async ({ page, row, press, heading }) => {
    await row('edge.sql').getByLabel('Server').fill('gateway');
    await page.getByLabel('another name for').selectOption('gateway');
    await press('Add alias');
    await heading('The conversation is blocked');
    await row('edge.sql').getByRole('button', { name: 'Remove' }).click();
    await heading('Cannot tell from these files');
    await page.getByText("not used: no given server is named 'gateway'").waitFor();
});

estateTest('an alias can be added for any host', async ({ page, row, heading }) => {
    await row('edge.sql').getByLabel('Server').fill('gateway');
    await heading('Cannot tell from these files');
    const form = page.locator('details', { hasText: 'Add an alias' });
    await form.getByText('Add an alias').click();
    await form.getByLabel('Alias', { exact: true }).fill('edge.example');
    await form.getByLabel('another name for').selectOption('gateway');
    await form.getByRole('button').click();
    await heading('The conversation is blocked');
});

estateTest("messages name the page's controls", async ({ page, choose }) => {
    await choose(write('broken.sql', `${read('sales.sql')}\nGO\nCREATE ROUTE R WITH ADDRESS = 'LOCAL';\nCREATE ROUTE Bad WITH SERVICE_NAME = 'a';\nGO\n`));
    const remarks = await page.locator('.remarks').textContent();
    assert.match(remarks, /use the Lenient option/u);
    assert.doesNotMatch(remarks, /--lenient/u);
});

estateTest('a single export has one name', async ({ page, choose, row }) => {
    await choose(sales01);
    assert.equal(await row('sales01.json').getByLabel('Server').getAttribute('placeholder'), 'SALES01');
    await page.getByText('Check all routes (lint)').click();
    await page.locator('.hop').first().click();
    await page.getByRole('dialog', { name: 'Routing decision on SALES01' }).waitFor();
    assert.doesNotMatch(await page.locator('main').textContent(), /\(local\)/u);
});

estateTest('a fix that depends on a missing server offers to add it', async ({ page, paste, addServer, row, press }) => {
    await paste(read('sales.sql'));
    await page.getByText('The server at TCP://parts.example:4022 was not given.').first().waitFor();
    await addServer('parts.sql');
    assert.equal(await row('parts.sql').getByLabel('Server').inputValue(), 'parts.example');
    await page.getByLabel('Host of Pasted text').fill('sales.example');
    await press('Use these host names');
    await page.getByText('Verified fix').first().waitFor();
});

estateTest('all invalid options have their messages at once, and the time can be "now"', async ({ page, heading }) => {
    await page.getByLabel('To service').fill('OrderParts');
    await page.getByText('Options', { exact: true }).click();
    const fields = [
        ['From database', 'Nowhere', /no such database/u, 'Sales'],
        ['To broker identifier', '1234', /is not a GUID/u, ''],
        ['Time (UTC)', 'soon', /expected a time/u, 'now'],
        ['SQLCMD variables', 'Host', /expected NAME=VALUE/u, 'Host=edge'],
    ];
    for (const [label, invalid] of fields) await page.getByLabel(label).fill(invalid);
    for (const [label, , message] of fields) await page.locator('.field', { hasText: label }).getByText(message).waitFor();
    assert.doesNotMatch(await page.locator('main').textContent(), /--from/u);
    for (const text of ['From database is Nowhere', 'Time (UTC) is soon', 'SQLCMD variables is Host']) await page.getByRole('alert').getByText(text).waitFor();
    for (const [label, , , valid] of fields) await page.getByLabel(label).fill(valid);
    await heading('The conversation is blocked');
    assert.equal(await page.locator('[aria-invalid]').count(), 0);
});

estateTest('the editor decodes a file as the library does', async ({ page, choose, row }) => {
    const text = `-- café\n${read('parts.sql')}`;
    await choose(write('utf-16.sql', Buffer.from(`\uFEFF${text}`, 'utf16le')), write('bare.sql', Buffer.from(text, 'utf16le')), write('latin-1.sql', Buffer.from(text, 'latin1')));
    for (const [name, shown] of [['utf-16.sql', text], ['bare.sql', text], ['latin-1.sql', text.replace('é', '\uFFFD')]]) {
        await row(name).getByRole('button', { name: 'Edit' }).click();
        assert.equal(await page.getByLabel(`Text of ${name}`).inputValue(), shown);
    }
});

estateTest('every unusable file is marked', async ({ page, choose, row, heading }) => {
    const bad = [write('one.json', '{"instances": 7}'), write('two.txt', 'call the vendor'), write('three.json', '{"instance": 7}')];
    await choose(bad[0], sales01, bad[1], bad[2]);
    for (const name of bad) {
        await heading(`${name} cannot be used`);
        await row(name).getByText('Could not be used').waitFor();
    }
    assert.equal(await page.locator('.file.rejected').count(), bad.length);
});

estateTest('files can be reordered from the keyboard', async ({ page, choose, heading }) => {
    await choose(write('early-fix.sql', where('--fix', '-', sales01, parts01)), sales01, parts01);
    await heading('The conversation is blocked');
    await page.getByRole('button', { name: 'Move early-fix.sql down' }).focus();
    for (const position of [1, 2, 2]) {
        await page.keyboard.press('Enter');
        assert.equal((await fileNames(page)).indexOf('early-fix.sql'), position);
    }
    await heading('The message arrives');
});

estateTest('a double click removes one file', async ({ page, row }) => {
    await row('sales-by-edge.sql').getByRole('button', { name: 'Remove' }).dblclick({ delay: 50 });
    assert.deepEqual(await fileNames(page), ['edge.sql', 'parts.sql']);
});

estateTest('text in the paste box survives a switch of views', async ({ page, press }) => {
    await page.getByLabel('Paste an export').fill('USE Sales;');
    await press('Explore the rules');
    await press('Diagnose servers');
    assert.equal(await page.getByLabel('Paste an export').inputValue(), 'USE Sales;');
});

estateTest("a file that is dropped on either view's heading is added", async ({ page, row, press }) => {
    const session = await page.context().newCDPSession(page);
    for (const [view, file] of [['Diagnose servers', 'sales01.json'], ['Explore the rules', 'parts01.json']]) {
        await press(view);
        const { x, y } = await page.getByRole('heading', { level: 1 }).boundingBox();
        const data = { items: [], files: [join(folder, 'exports', file)], dragOperationsMask: 1 };
        for (const type of ['dragEnter', 'dragOver', 'drop']) await session.send('Input.dispatchDragEvent', { type, x: x + 5, y: y + 5, data });
        await row(file).waitFor();
    }
    assert.deepEqual(await fileNames(page), ['sales01.json', 'parts01.json']);
});

estateTest('the editor wraps long lines', async ({ page, row }) => {
    await row('edge.sql').getByRole('button', { name: 'Edit' }).click();
    assert.ok(await page.getByLabel('Text of edge.sql').evaluate((editor) => editor.scrollWidth <= editor.clientWidth));
});

estateTest('the map and the diagrams fit their frames at 1280 pixels', async ({ page, press }) => {
    const overflows = () => page.locator('.frame').evaluateAll((frames) => frames.map((frame) => frame.scrollWidth > frame.clientWidth));
    await page.setViewportSize({ width: 1280, height: 800 });
    await press('Try the fix');
    await page.locator('.hop').first().click();
    await page.locator('dialog .drawing svg').waitFor();
    assert.deepEqual(await overflows(), [false, false]);
    await press('Edit a copy of these routes');
    await page.getByText('Diagram of the steps').click();
    await page.locator('.drawing svg').waitFor();
    assert.deepEqual(await overflows(), [false]);
});
