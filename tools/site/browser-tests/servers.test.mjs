// Which server a file belongs to in the playground, and the names that a fix may use.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { estateActions, folder, read, write } from './estate-page.mjs';
import { testOverHttpAndFromDisk } from './http-and-disk.mjs';

const question = 'Which server does each file belong to?';
const [sales01, parts01] = ['exports/sales01.json', 'exports/parts01.json'];

function serverTest(name, body) {
    testOverHttpAndFromDisk(name, (page) => {
        const actions = estateActions(page);
        const askedFor = async () => {
            await actions.settled();
            await actions.heading(question);
            return page.locator('.hosts input').evaluateAll((fields) => fields.map((field) => field.name));
        };
        const answer = async (hosts) => {
            for (const [file, host] of Object.entries(hosts)) await page.getByLabel(`Host of ${file}`).fill(host);
            await actions.press('Use these host names');
        };
        const serverOf = (file) => actions.row(file).getByLabel('Server', { exact: true }).inputValue();
        return body({ ...actions, askedFor, answer, serverOf });
    });
}

serverTest('"All on one server" names only the files that the question lists', async ({ page, choose, askedFor, press, serverOf, heading }) => {
    await choose(parts01, 'Sales/OrderEntry.sql', 'Sales/SendOrder.sql');
    assert.deepEqual(await askedFor(), ['OrderEntry.sql', 'SendOrder.sql']);
    await page.getByLabel('one host for all').fill('SALES01');
    await press('All on one server');
    await heading(/The conversation is blocked|Cannot tell from these files/u);
    assert.deepEqual(await Promise.all(['parts01.json', 'OrderEntry.sql', 'SendOrder.sql'].map(serverOf)), ['', 'SALES01', 'SALES01']);
});

serverTest('a file that is added for another host keeps the server that it names', async ({ page, choose, addServer, serverOf, settled }) => {
    await choose(sales01);
    const causes = await page.locator('.cause').allTextContents();
    await addServer(sales01);
    await page.getByText('sales01.json describes SALES01, not parts01.').waitFor();
    await settled();
    assert.equal(await serverOf('sales01 (2).json'), '');
    assert.deepEqual(await page.locator('.cause').allTextContents(), causes);
    await addServer(write('depot.sql', ':connect depot\nUSE Depot; CREATE SERVICE Stock ON QUEUE Q;'));
    await page.getByText('depot.sql describes depot, not parts01.').waitFor();
    await addServer(parts01);
    await page.getByText('Nothing is uploaded.').waitFor();
});

serverTest("two servers' CSV exports get a question", async ({ page, choose, askedFor, answer, heading }) => {
    const services = (database, service) => write(`${database}.csv`, `database_name,name,service_id,service_queue_id\n${database},${service},65536,1\n`);
    await choose(services('Sales', 'OrderEntry'), services('Parts', 'OrderParts'));
    assert.deepEqual(await askedFor(), ['Sales.csv', 'Parts.csv']);
    await page.getByLabel('To service').fill('OrderParts');
    await page.getByLabel('From database').fill('Sales');
    await answer({ 'Sales.csv': 'sales01', 'Parts.csv': 'parts01' });
    await heading(/The conversation is blocked|Cannot tell from these files/u);
});

serverTest('a script beside one that connects to its servers gets a question', async ({ choose, askedFor, answer, heading }) => {
    await choose('two-servers.sql', write('rename.sql', "USE Sales; ALTER ROUTE OrderPartsRoute WITH SERVICE_NAME = 'OrderParts';"));
    assert.deepEqual(await askedFor(), ['rename.sql']);
    await answer({ 'rename.sql': 'sales01' });
    await heading('The message arrives');
});

serverTest('after a server is added, a pasted script gets a question', async ({ page, paste, addServer, askedFor, answer, heading }) => {
    await paste(read('sales.sql'));
    await page.getByText('The server at TCP://parts.example:4022 was not given.').first().waitFor();
    await addServer('parts.sql');
    assert.deepEqual(await askedFor(), ['Pasted text']);
    await answer({ 'Pasted text': 'sales.example' });
    await heading('The conversation is blocked');
    assert.equal(await page.getByText('Needs a value').count(), 0);
});

serverTest("a project's members follow the project, as loose files or in a folder", async ({ page, choose, row, press, askedFor, answer, heading }) => {
    await choose(sales01, parts01, ...['Sales.sqlproj', 'OrderEntry.sql', 'Routes.sql', 'SendOrder.sql'].map((name) => `Sales/${name}`));
    assert.deepEqual(await askedFor(), ['Sales.sqlproj']);
    await answer({ 'Sales.sqlproj': 'SALES01' });
    await heading(/blocked/u);

    await press('Clear all');
    await choose(sales01, parts01);
    await page.getByLabel('Choose a folder').setInputFiles(join(folder, 'Sales'));
    await row('Sales/').waitFor();
    assert.deepEqual(await askedFor(), ['Sales/Sales.sqlproj']);
    await answer({ 'Sales/Sales.sqlproj': 'SALES01' });
    await heading(/blocked/u);
});

serverTest('a question about files that already have a server has a field for them', async ({ choose, row, askedFor, answer, heading }) => {
    await choose(sales01, parts01);
    for (const file of ['sales01.json', 'parts01.json']) await row(file).getByLabel('Server').fill('SALES01');
    const files = await askedFor();
    assert.ok(files.includes('parts01.json'), files.join());
    await answer(Object.fromEntries(files.map((file) => [file, file.replace('.json', '')])));
    await heading('The conversation is blocked');
});

serverTest('a fix in a database that no file names is not executable', async ({ page, paste, choose, row }) => {
    await paste('name\tremote_service_name\tbroker_instance\tlifetime\taddress\nToParts\tOrderParts\tNULL\t2001-01-01 00:00:00\tTCP://parts01:4022');
    await row('Pasted text').getByLabel('Server').fill('sales01');
    await choose(parts01);
    await page.getByRole('button', { name: 'OrderParts from (unnamed)' }).click();
    const fix = page.locator('.fix', { hasText: 'TCP://parts01:4022' });
    await fix.getByText('Needs a value').waitFor();
    assert.match(await fix.textContent(), /Default database option/u);
    assert.doesNotMatch(await page.locator('.script').textContent(), /^\s*USE .*unnamed/mu);

    await page.getByText('Options', { exact: true }).click();
    await page.getByLabel('Default database').fill('Sales');
    await page.getByLabel('From database').fill('Sales');
    await fix.getByText('Verified fix').waitFor();
});

serverTest('a server name that is no host gets a message, and no route', async ({ page, choose, row, heading }) => {
    await choose('sales.sql', 'parts.sql');
    await row('parts.sql').getByLabel('Server').fill('parts.example');
    await row('sales.sql').getByLabel('Server').fill('my sales server');
    await row('sales.sql').getByText("'my sales server' is not a host name").waitFor();
    await heading('The conversation is blocked');
    assert.doesNotMatch(await page.locator('#answer').textContent(), /TCP:\/\/my/u);
    await row('sales.sql').getByLabel('Server').fill('sales.example');
    await page.locator('[aria-invalid]').waitFor({ state: 'detached' });
});
