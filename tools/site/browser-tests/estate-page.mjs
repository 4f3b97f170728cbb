// The playground's estate view in a browser, with a temporary copy of the guide's files.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { program } from './playground-page.mjs';

export const folder = mkdtempSync(join(tmpdir(), 'estate-'));
cpSync(new URL('../../../docs/guide', import.meta.url), folder, { recursive: true });
process.on('exit', () => rmSync(folder, { recursive: true }));

export const read = (name) => readFileSync(resolve(folder, name), 'utf8');

/** What the program prints. */
export const run = (...args) => execFileSync(resolve(program), args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });

export function write(name, content) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
    return name;
}

export function estateActions(page) {
    const settled = () => page.locator('#answer[aria-busy=false]').waitFor();
    const row = (name) => page.getByRole('group', { name, exact: true });
    const press = (name) => page.getByRole('button', { name }).click();
    const saved = async (button) => {
        const [download] = await Promise.all([page.waitForEvent('download'), press(button)]);
        return read(await download.path());
    };
    return {
        page,
        settled,
        row,
        press,
        saved,
        heading: (name) => page.getByRole('heading', { name }).waitFor(),
        choose: async (...names) => {
            await page.getByLabel('Choose files').setInputFiles(names.map((name) => join(folder, name)));
            await page.getByText('Your own files will replace the example').waitFor({ state: 'detached' });
            await row(basename(names[0])).waitFor();
            await settled();
        },
        addServer: async (name) => {
            await press('Add this server');
            await page.getByRole('dialog').getByLabel('Choose files').setInputFiles(join(folder, name));
            await page.getByRole('dialog').waitFor({ state: 'detached' });
        },
        paste: (text) =>
            page.getByLabel('Paste an export').evaluate((box, pasted) => {
                const clipboardData = new DataTransfer();
                clipboardData.setData('text/plain', pasted);
                box.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
            }, text),
        assertSameAsCommand: async (...args) => {
            const where = (...options) => execFileSync(resolve(program), ['where', ...options, ...args], { cwd: folder, encoding: 'utf8' });
            const [first] = where('--json').split('\n');
            const script = where('--fix', '-');
            const { verdict, diagnostics } = JSON.parse(first);
            assert.equal(verdict, 'blocked');
            await settled();
            assert.deepEqual(await page.locator('.group .cause').allTextContents(), diagnostics.map(({ message }) => message));
            assert.equal(await page.locator('.script').textContent(), script);
            assert.equal(await saved('Save script'), script);
            assert.equal(await saved('SVG'), where('--diagram', '-'));
            assert.equal(await page.locator('.arrives').count(), 0);
        },
    };
}

/** The result of the collection query for a server with one service and only the default routes. */
export function exportOf(machine, database, service, queue = []) {
    const names = ['msdb', database];
    const guid = (name) => `${Buffer.from(machine[0] + name).toString('hex', 0, 4)}-1111-4111-8111-111111111111`;
    return JSON.stringify({
        'sys.databases': names.map((name) => ({ name, service_broker_guid: guid(name), is_broker_enabled: true })),
        'sys.service_broker_endpoints': [{ machine_name: machine, port: 4022, state_desc: 'STARTED', is_message_forwarding_enabled: false }],
        'sys.routes': names.map((name) => ({ database_name: name, name: 'AutoCreatedLocal', address: 'LOCAL' })),
        'sys.services': [{ database_name: 'msdb' }, { database_name: database, name: service, contracts: 1 }],
        'sys.transmission_queue': queue.map((to) => ({ database_name: database, from_service_name: service, to_service_name: to })),
    });
}
