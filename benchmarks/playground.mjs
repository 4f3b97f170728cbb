// Measures the playground's response to an edit: node benchmarks/playground.mjs [SERVERS].
// Run `./dev test --all` first, which builds the site and installs the browser driver.
// The estate is a hub with spokes. Each spoke has one conversation, and every tenth has no return route.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch } from '../tools/site/browser-tests/browser.mjs';
import { pageFolder } from '../tools/site/browser-tests/playground-page.mjs';

const count = Number(process.argv[2] ?? 50);
const spokes = Array.from({ length: count - 1 }, (_, index) => `store${index}`);
const routeTo = (host) => `CREATE ROUTE to_${host} WITH SERVICE_NAME = '//${host}', ADDRESS = 'TCP://${host}:4022';\n`;
const dialogTo = (host) => `BEGIN DIALOG @h FROM SERVICE [//hub] TO SERVICE '//${host}' WITH ENCRYPTION = OFF;\n`;
const scriptOf = (host, statements) => ({
    name: `${host}.sql`,
    mimeType: 'text/plain',
    buffer: Buffer.from(`:connect ${host}
CREATE ENDPOINT Broker STATE = STARTED AS TCP (LISTENER_PORT = 4022) FOR SERVICE_BROKER;
CREATE DATABASE Retail;
GO
USE Retail;
CREATE QUEUE Inbox;
CREATE SERVICE [//${host}] ON QUEUE Inbox ([DEFAULT]);
DECLARE @h uniqueidentifier;
${statements}`),
});

const browser = await launch();
const page = await browser.newPage();
await page.goto(pathToFileURL(resolve(pageFolder, 'index.html')).href);
await page.getByLabel('Choose files').setInputFiles([
    scriptOf('hub', spokes.map((spoke) => routeTo(spoke) + dialogTo(spoke)).join('')),
    ...spokes.map((spoke, index) => scriptOf(spoke, index % 10 === 0 ? '' : routeTo('hub'))),
]);
await page.getByRole('group', { name: 'hub.sql' }).getByRole('button', { name: 'Edit' }).click();
await page.getByRole('heading', { name: 'Conversations are blocked' }).waitFor();
await page.getByLabel('Text of hub.sql').focus();

const session = await page.context().newCDPSession(page);
await session.send('Performance.enable', { timeDomain: 'threadTicks' });
const cpuSeconds = async () => (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value;
const times = [];
for (let edit = 0; edit < 9; edit += 1) {
    const before = await cpuSeconds();
    await page.keyboard.press('Enter');
    await page.locator('#answer[aria-busy=false]').waitFor();
    times.push((await cpuSeconds()) - before);
}
times.sort((one, other) => one - other);
process.stdout.write(`${count} servers: ${times[4].toFixed(2)} s per edit (main-thread CPU time, median of 9)\n`);
await browser.close();
