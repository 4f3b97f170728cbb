// The playground's decision view. Needs the page, put together, and the program: see playground-page.mjs.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { deflateRawSync } from 'node:zlib';
import { launch, seriousFindings } from './browser.mjs';
import { corpusFile, openPlayground, pageFolder, program } from './playground-page.mjs';
import { serve } from './server.mjs';

const golden = fileURLToPath(new URL('../../../golden', import.meta.url));
const sales = 'AdventureWorks2008R2';
const toHost2 = 'Sent to TCP://host2.Adventure-Works.com:4022/';

const skip = existsSync(`${pageFolder}/ssbroute/ssbroute.wasm`) ? false : 'the site is not built: ./dev site';

let browser;
let site;
before(async () => {
    if (skip) return;
    site = await serve(pageFolder);
    browser = await launch();
});
after(async () => {
    await browser?.close();
    await site?.close();
});

/** A test on a page of its own, which must not ask anything of anyone else, and must not complain. */
function pageTest(name, options, body) {
    test(name, { skip }, async () => {
        const opened = await openPlayground(browser, site.origin, options);
        await body(opened);
        assert.deepEqual(opened.foreign, []);
        assert.deepEqual(opened.errors, []);
        await opened.close();
    });
}

pageTest('it starts with example 2, and says why AutoCreatedLocal is not used', {}, async ({ page, permitted, contested, cell, openDiagram }) => {
    await openDiagram();
    assert.deepEqual(await permitted(), [toHost2]);
    assert.deepEqual(await contested(), []);
    assert.match(await cell(sales, 0, 'result').textContent(), /eliminated at MATCH-2: a route for exactly this service/u);
    assert.match(await cell(sales, 1, 'result').textContent(), /chosen at CHOOSE-3/u);
    await cell(sales, 0, 'name').hover();
    const told = page.getByRole('region', { name: sales }).locator('.fate-told');
    assert.match(await told.textContent(), /AutoCreatedLocal was eliminated at MATCH-2: a route for exactly this service was found first/u);
    assert.match(await told.textContent(), /MATCH-2\s+A route matches if it has the conversation's service name and no broker identifier/u);
    const fallen = page.locator('svg .fallen[data-route=AutoCreatedLocal]');
    assert.equal(await fallen.count(), 1);
    assert.ok(await fallen.evaluate((route) => route.classList.contains('linked')));
    assert.ok(!(await page.locator('svg .kept[data-route=OrderPartsRoute]').first().evaluate((route) => route.classList.contains('linked'))));
});

pageTest('a route that is pointed at in the picture stands out in its table', {}, async ({ page, grid, openDiagram }) => {
    await openDiagram();
    await page.locator('svg .fallen[data-route=AutoCreatedLocal]').hover();
    assert.deepEqual(await grid(sales).locator('.linked').locator('[aria-colindex="2"]').allTextContents(), ['AutoCreatedLocal']);
    assert.equal(await grid('msdb').locator('.linked').count(), 0);
});

pageTest('a cell is edited with the keyboard, and the answer follows', {}, async ({ page, permitted, contested, cell }) => {
    await cell(sales, 0, 'name').click();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowRight');
    assert.equal(await page.evaluate(() => document.activeElement.textContent), 'OrderParts');
    await page.keyboard.type('orderparts');
    assert.deepEqual(await permitted(), ['Delayed']);
    assert.deepEqual(await contested(), ['Dropped']);
    await page.keyboard.press('Escape');
    assert.deepEqual(await permitted(), [toHost2]);
    await page.keyboard.press('F2');
    await page.keyboard.press('End');
    await page.keyboard.type('!');
    await page.keyboard.press('Enter');
    assert.equal(await cell(sales, 1, 'remote_service_name').textContent(), 'OrderParts!');
    assert.deepEqual(await permitted(), ['Delayed']);
    await page.keyboard.press('Control+z');
    assert.deepEqual(await permitted(), [toHost2]);
    await page.keyboard.press('Control+y');
    assert.deepEqual(await permitted(), ['Delayed']);
});

pageTest('Delete empties cells to NULL, and Ctrl+Delete removes rows', {}, async ({ page, permitted, cell, grid }) => {
    await cell(sales, 1, 'remote_service_name').click();
    await page.keyboard.press('Delete');
    assert.equal(await cell(sales, 1, 'remote_service_name').textContent(), 'NULL');
    assert.deepEqual(await permitted(), [toHost2]);
    await page.keyboard.press('Control+Delete');
    assert.deepEqual(await permitted(), ['Delayed']);
    assert.equal(await grid(sales).getByRole('row').count(), 3);
    assert.equal(await page.evaluate(() => document.activeElement.getAttribute('role')), 'gridcell');
});

pageTest('routes are added and deleted with buttons', {}, async ({ page, grid, cell }) => {
    const section = page.getByRole('region', { name: sales });
    await section.getByRole('button', { name: 'Add route' }).click();
    await page.keyboard.type('Mine');
    await page.keyboard.press('Tab');
    await page.keyboard.type('Stock');
    await page.keyboard.press('Enter');
    assert.equal(await cell(sales, 2, 'name').textContent(), 'Mine');
    assert.equal(await cell(sales, 2, 'remote_service_name').textContent(), 'Stock');
    await cell(sales, 0, 'name').click();
    await section.getByRole('button', { name: 'Delete AutoCreatedLocal' }).click();
    assert.equal(await cell(sales, 0, 'name').textContent(), 'OrderPartsRoute');
    assert.equal(await grid(sales).getByRole('row').count(), 4);
});

pageTest('rows of Management Studio are pasted, and a range is copied', {}, async ({ page, paste, permitted, cell }) => {
    await cell(sales, 2, 'name').click();
    await paste(
        'name\tprincipal_id\troute_id\tremote_service_name\tbroker_instance\tlifetime\taddress\tmirror_address\r\n' +
            'Second\t1\t65540\tOrderParts\tNULL\tNULL\tTCP://second.example:4022\tNULL\r\n' +
            'Third\t1\t65541\tOrderParts\tNULL\tNULL\tTCP://third.example:4022\tNULL\r\n',
    );
    assert.deepEqual(await permitted(), [toHost2, 'Sent to TCP://second.example:4022', 'Sent to TCP://third.example:4022']);
    await cell(sales, 2, 'name').click();
    await page.keyboard.press('Shift+ArrowRight');
    await page.keyboard.press('Shift+ArrowDown');
    const copied = await page.evaluate(() => {
        const event = new ClipboardEvent('copy', { clipboardData: new DataTransfer(), bubbles: true, cancelable: true });
        document.activeElement.dispatchEvent(event);
        return event.clipboardData.getData('text/plain');
    });
    assert.equal(copied, 'Second\tOrderParts\nThird\tOrderParts');
    await cell(sales, 4, 'name').click();
    await paste('Fourth\tStock\n');
    assert.equal(await cell(sales, 4, 'remote_service_name').textContent(), 'Stock');
});

pageTest('what is pasted into a range of one value fills it', {}, async ({ page, paste, cell }) => {
    await cell(sales, 0, 'address').click();
    await page.keyboard.press('Shift+ArrowDown');
    await paste('TRANSPORT');
    assert.equal(await cell(sales, 0, 'address').textContent(), 'TRANSPORT');
    assert.equal(await cell(sales, 1, 'address').textContent(), 'TRANSPORT');
});

const withoutLocalRoute = {
    scenario: {
        instance: { databases: [{ name: 'msdb' }, { name: 'Shop', services: ['Stock'], routes: [{ name: 'R', remote_service_name: 'stock', address: 'LOCAL' }] }] },
        message: { origin_database: 'Shop', to_service_name: 'Stock' },
    },
    beside: { assumptions: [] },
};

pageTest('a verified fix is applied to the tables', { fragment: `#s=${deflateRawSync(JSON.stringify(withoutLocalRoute)).toString('base64url')}` }, async ({ page, permitted }) => {
    assert.deepEqual(await permitted(), ['Delayed']);
    await page.getByRole('button', { name: 'Try the fix' }).click();
    assert.match((await permitted())[0], /^Delivered/u);
});

// The route leads back to this server. The message needs a route in msdb only if it does not carry the route's identifier.
const stockIdentifier = 'b1000000-0000-4000-8000-000000000001';
const routeToItself = {
    scenario: {
        instance: {
            addresses: ['TCP://here:4022'],
            databases: [
                { name: 'msdb' },
                { name: 'Shop', routes: [{ name: 'R', remote_service_name: 'Stock', broker_instance: stockIdentifier, address: 'TCP://here:4022' }] },
                { name: 'Depot', service_broker_guid: stockIdentifier, services: ['Stock'] },
            ],
        },
        message: { origin_database: 'Shop', to_service_name: 'Stock' },
    },
};

pageTest('a fix is made for the chosen readings', { fragment: `#s=${deflateRawSync(JSON.stringify(routeToItself)).toString('base64url')}` }, async ({ page, permitted }) => {
    const [answer, fix] = [page.getByRole('radio', { name: 'not-carried' }), page.getByRole('button', { name: 'Try the fix' })];
    assert.deepEqual(await permitted(), ['Delivered to Depot']);
    assert.equal(await fix.count(), 0);
    await answer.check();
    assert.doesNotMatch((await permitted())[0], /^Delivered/u);
    await fix.click();
    assert.deepEqual(await permitted(), ['Delivered to Depot']);
    assert.ok(await answer.isChecked());
});

pageTest('a misspelling is left to the user if the target is not given', {}, async ({ page }) => {
    await page.getByLabel('To service').fill('orderparts');
    await page.getByText("named 'orderparts' or 'OrderParts'?").waitFor();
    assert.equal(await page.getByRole('button', { name: 'Try the fix' }).count(), 0);
});

const releasedLink = {
    scenario: {
        instance: { databases: [{ name: 'msdb' }, { name: 'Shop', routes: [{ name: 'R', address: 'TCP://depot:4022' }] }] },
        message: { origin_database: 'Shop', to_service_name: '' },
    },
    beside: { assumptions: [] },
    isAsking: true,
};

pageTest('a link from release 0.1.0 opens', { fragment: `#s=${deflateRawSync(JSON.stringify(releasedLink)).toString('base64url')}` }, async ({ page, permitted }) => {
    await page.getByText('Enter the target service').waitFor();
    await page.getByLabel('To service').fill('Stock');
    assert.deepEqual(await permitted(), ['Sent to TCP://depot:4022']);
});

pageTest('the steps say why a route was eliminated, and point to its row', {}, async ({ page, grid }) => {
    await page.locator('.step-list [data-rule=MATCH-2]').getByText('was eliminated: a route for exactly this service').hover();
    assert.deepEqual(await grid(sales).locator('.linked [aria-colindex="2"]').allTextContents(), ['AutoCreatedLocal']);
});

const laptop = { viewport: { width: 1440, height: 900 } };

pageTest('a laptop shows the input on the left and the result on the right, without scrolling', laptop, async ({ page, grid, permitted }) => {
    await page.getByLabel('To service').fill('orderparts');
    assert.deepEqual(await permitted(), ['Delayed']);
    const boxes = (...parts) => Promise.all(parts.map((part) => part.boundingBox()));
    const input = await boxes(page.getByLabel('To service'), grid(sales).locator('..'));
    const result = await boxes(page.locator('#answer'), page.locator('.readings'), page.locator('.step-list'));
    for (const { y, height } of [...input, ...result]) assert.ok(y >= 0 && y + height <= 900, `${y} to ${y + height}`);
    assert.ok(Math.max(...input.map(({ x, width }) => x + width)) < Math.min(...result.map(({ x }) => x)));
    assert.equal(await page.getByText('Delayed', { exact: true }).and(page.locator(':visible')).count(), 1);
});

pageTest('a laptop shows both addresses of a route with an identifier in full', laptop, async ({ paste, cell, grid, settled }) => {
    await cell(sales, 2, 'name').click();
    const addresses = ['TCP://partner1.Adventure-Works.com:4022/', 'TCP://partner2.Adventure-Works.com:4022/'];
    await paste(['Mirrored', '//Adventure-Works.com/Expenses', '5fb8d92b-ed69-4c80-afbb-2aa6a7d3cb2d', '2099-01-01T00:00:00Z', ...addresses].join('\t'));
    await settled();
    assert.ok(await grid(sales).locator('..').evaluate((frame) => frame.scrollWidth <= frame.clientWidth), 'the table does not scroll sideways');
    for (const column of ['address', 'mirror_address']) {
        assert.ok(await cell(sales, 2, column).locator('.text').evaluate((text) => text.scrollHeight <= text.clientHeight + 1), column);
    }
});

pageTest('a typed lifetime is decided and exported with the current time', {}, async ({ page, cell, permitted, taken }) => {
    const decided = (text) => JSON.parse(execFileSync(program, ['decide', '--json', '-'], { input: text, encoding: 'utf8' }));
    await cell(sales, 1, 'lifetime').click();
    await page.keyboard.type('2020-01-01T00:00:00Z');
    await page.keyboard.press('Enter');
    assert.deepEqual(await permitted(), ['Delayed']);
    for (const button of ['As scenario', 'As golden case']) assert.equal(decided(await taken(button)).permitted[0].outcome, 'delay', button);
    assert.match(await taken('As command line'), /"now": "\d{4}-/u);

    // Lint runs in the background, after the same pause as the search for readings that matter.
    await page.getByText(/^Lint: \d+ finding/u).waitFor();
});

pageTest('the list of cases opens with the seven examples and the errata in view', laptop, async ({ page }) => {
    await page.getByRole('button', { name: 'Examples and cases' }).click();
    const frame = await page.locator('.cases').boundingBox();
    const [examples, errata] = [page.locator('.cases .examples summary'), page.locator('.cases .errata summary')];
    assert.equal(await examples.count(), 7);
    assert.equal(await errata.count(), readdirSync(join(golden, 'errata')).length);
    for (const last of [examples.last(), errata.last()]) {
        const { y, height } = await last.boundingBox();
        assert.ok(y + height <= frame.y + frame.height);
    }
    await page.getByText('Example 3: Network route to a mirrored database').click();
    await page.locator('[data-case]:visible').first().click();
    await page.getByText(/^examples\/3-/u).waitFor();
});

pageTest('"example 5" finds example 5 first', {}, async ({ page }) => {
    await page.getByRole('button', { name: 'Examples and cases' }).click();
    await page.getByLabel('Search').fill('example 5');
    assert.deepEqual(await page.locator('.cases .examples summary').allTextContents(), ['Example 5: Network routes to different instances of a service']);
    assert.match(await page.locator('[data-case]:visible').first().getAttribute('data-case'), /^examples\/5-/u);
});

pageTest('the table that is searched comes first', {}, async ({ page }) => {
    await page.getByLabel('From').selectOption({ label: 'outside this instance' });
    assert.equal(await page.getByRole('grid').first().getAttribute('aria-label'), 'Routes of msdb');
});

pageTest('a phone shows the outcome first', { viewport: { width: 400, height: 800 } }, async ({ page }) => {
    const [outcome, message] = [await page.locator('#answer').boundingBox(), await page.getByLabel('To service').boundingBox()];
    assert.ok(outcome.y + outcome.height <= 800);
    assert.ok(outcome.y < message.y);
});

pageTest('an erratum opens from the list, and its reading changes the outcome', laptop, async ({ page, permitted }) => {
    await page.getByRole('button', { name: 'Examples and cases' }).click();
    await page.getByLabel('Search').fill('C-10');
    await page.locator('[data-case]').click();
    assert.deepEqual(await permitted(), ['Delayed, and a route is requested']);
    await page.getByRole('group', { name: 'dynamic-routing-order' }).getByRole('radio', { name: 'when-nothing-matches' }).check();
    assert.deepEqual(await permitted(), ['Delivered to Sales']);
    await page.getByRole('button', { name: 'dynamic-routing-order', exact: true }).click();
    await page.getByRole('dialog').getByText('step 4 precedes step 5').waitFor();
});

pageTest('a search for a rule id shows the rule above its cases', {}, async ({ page }) => {
    await page.getByRole('button', { name: 'Examples and cases' }).click();
    await page.getByLabel('Search').fill('match-3');
    assert.match(await page.locator('.found-rule').textContent(), /^MATCH-3: Service name, any identifier/u);
    await page.locator('[data-case="errata/c-25/outgoing-balanced-service"]').click();
    await page.getByLabel('Arbitrary choice at MATCH-3').waitFor();
});

pageTest('a wrong GUID, a wrong date and an address that is none are told where they stand', {}, async ({ page, cell, settled, permitted }) => {
    const guid = page.getByRole('region', { name: sales }).getByLabel('service_broker_guid');
    await guid.fill('a1000000-wrong');
    await settled();
    await page.getByText('No answer yet.').waitFor();
    assert.equal(await guid.getAttribute('aria-invalid'), 'true');
    assert.match(await described(page, guid), /expected a GUID/u);
    await page.locator('h1').click();
    await page.getByRole('button', { name: 'Go to it' }).click();
    assert.ok(await guid.evaluate((input) => input === document.activeElement));
    await guid.fill('');

    const lifetime = cell(sales, 1, 'lifetime');
    await lifetime.click();
    await page.keyboard.type('tomorrow');
    await page.keyboard.press('Enter');
    await settled();
    assert.equal(await lifetime.getAttribute('aria-invalid'), 'true');
    assert.match(await described(page, lifetime), /expected a time/u);
    await lifetime.click();
    await page.keyboard.press('Delete');

    const address = cell(sales, 1, 'address');
    await address.click();
    await page.keyboard.type('host2, port 4022');
    await page.keyboard.press('Enter');
    assert.deepEqual(await permitted(), ['Sent to host2, port 4022']);
    // The review of the tables comes after the answer.
    await address.and(page.locator('[aria-invalid=true]')).waitFor();
    assert.match(await described(page, address), /is not of the form TCP:\/\/host:port/u);
});

async function described(page, element) {
    return page.locator(`[id="${await element.getAttribute('aria-describedby')}"]`).textContent();
}

pageTest('two routes of one name are told at the second', {}, async ({ page, cell, settled }) => {
    await cell(sales, 1, 'name').click();
    await page.keyboard.type('AutoCreatedLocal');
    await settled();
    assert.match(await described(page, cell(sales, 1, 'name')), /duplicate route name/u);
});

pageTest('what the review finds leads to the row', {}, async ({ page, cell, settled }) => {
    await cell(sales, 1, 'address').click();
    await page.keyboard.type('nowhere');
    await page.keyboard.press('Enter');
    await settled();
    await page.getByText(/Lint: \d+ finding.*error/u).click();
    await page.locator('.findings').getByRole('button', { name: `${sales}: OrderPartsRoute` }).first().click();
    assert.ok(await cell(sales, 1, 'name').evaluate((focused) => focused === document.activeElement));
});

pageTest('another answer to a reading changes what is permitted', {}, async ({ page, permitted, contested }) => {
    await page.getByLabel('To service').fill('orderparts');
    assert.deepEqual(await permitted(), ['Delayed']);
    assert.deepEqual(await contested(), ['Dropped']);
    const reading = page.getByRole('group', { name: /absent-service-outgoing/u });
    await reading.getByRole('radio', { name: 'drop' }).check();
    assert.deepEqual(await permitted(), ['Dropped']);
    assert.deepEqual(await contested(), ['Delayed']);
    await reading.getByRole('radio', { name: 'delay' }).check();
    assert.deepEqual(await permitted(), ['Delayed']);
});

pageTest('a contested outcome shows its way', {}, async ({ page, permitted, settled, openDiagram }) => {
    await openDiagram();
    await page.getByLabel('To service').fill('orderparts');
    await settled();
    await page.getByRole('button', { name: /^Dropped/u }).click();
    await page.locator('svg .outcome[data-outcome=drop]').waitFor();
    assert.deepEqual(await permitted(), ['Delayed']);
    assert.equal(await page.getByRole('button', { name: /^Dropped/u }).getAttribute('aria-pressed'), 'true');
});

pageTest('between alternatives one chooses in the list of outcomes, and at the choice', {}, async ({ page, load, permitted, settled, openDiagram }) => {
    await openDiagram();
    await load('The sending database lacks the service and two others have it, so either may receive the message');
    assert.deepEqual(await permitted(), ['Delivered to Factory', 'Delivered to Warehouse']);
    const choice = page.getByLabel(/Arbitrary choice at/u);
    await page.getByRole('button', { name: /^Delivered to Warehouse/u }).click();
    await settled();
    const warehouse = await choice.locator('option:checked').textContent();
    assert.match(warehouse, /Warehouse/u);
    await choice.selectOption({ label: warehouse.replace('Warehouse', 'Factory') });
    await settled();
    assert.equal(await page.getByRole('button', { name: /^Delivered to Factory/u }).getAttribute('aria-pressed'), 'true');
    await page.locator('svg [data-choice="0"] [data-pick]', { hasText: 'Warehouse' }).click();
    await settled();
    assert.match(await choice.locator('option:checked').textContent(), /Warehouse/u);
});

pageTest('one steps through the way with buttons and keys, and hears each step', {}, async ({ page, drawnRules, openDiagram }) => {
    await openDiagram();
    const told = page.locator('.told');
    const current = () => page.locator('svg .current').evaluateAll((parts) => parts.map((part) => part.dataset.rule ?? part.dataset.outcome));
    await page.getByRole('button', { name: 'Forward' }).click();
    assert.match(await told.textContent(), /^Step 1 of 8, SCOPE-1: The table in scope is sys\.routes of AdventureWorks2008R2/u);
    assert.deepEqual(await current(), ['SCOPE-1']);
    await page.getByRole('button', { name: 'Forward' }).click();
    await page.getByRole('button', { name: 'Forward' }).click();
    assert.match(await told.textContent(), /MATCH-2: Kept: OrderPartsRoute\. AutoCreatedLocal was eliminated/u);
    await page.getByRole('button', { name: 'Back' }).click();
    assert.deepEqual(await current(), ['MATCH-1']);
    await page.getByRole('group', { name: /Routing steps/u }).focus();
    await page.keyboard.press('ArrowRight');
    assert.deepEqual(await current(), ['MATCH-2']);
    await page.keyboard.press('End');
    assert.deepEqual(await current(), ['send']);
    assert.match(await told.textContent(), /Sent to TCP:\/\/host2/u);
    await page.keyboard.press('Escape');
    assert.deepEqual(await current(), []);
    assert.equal(await told.getAttribute('aria-live'), 'polite');
    assert.equal((await drawnRules()).length, 7);
});

pageTest("a rule's id leads to its text", {}, async ({ page, openDiagram }) => {
    await openDiagram();
    await page.locator('svg text.rule', { hasText: 'CHOOSE-3' }).click();
    const dialog = page.getByRole('dialog', { name: 'CHOOSE-3: Third: network addresses' });
    await dialog.getByText('A route with a network address is chosen.').waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'MATCH-2' }).first().click();
    await page.getByRole('dialog', { name: /^MATCH-2: /u }).waitFor();
});

pageTest('a share link brings everything back on a fresh page', {}, async ({ page, permitted, taken, listedRules }) => {
    await page.getByLabel('To service').fill('orderparts');
    await page.getByRole('group', { name: /absent-service-outgoing/u }).getByRole('radio', { name: 'drop' }).check();
    assert.deepEqual(await permitted(), ['Dropped']);
    const link = await taken('Share link');
    const other = await openPlayground(browser, site.origin, { fragment: new URL(link).hash });
    assert.deepEqual(await other.permitted(), ['Dropped']);
    assert.equal(await other.page.getByLabel('To service').inputValue(), 'orderparts');
    assert.deepEqual(await other.listedRules(), await listedRules());
    await other.page.evaluate(() => (location.hash = '#s=damaged'));
    await other.page.getByText('This link is damaged. Nothing was changed.').waitFor();
    assert.deepEqual(other.errors, []);
    await other.close();
});

pageTest('a damaged link starts with the example', { fragment: '#s=AAAA' }, async ({ page, permitted }) => {
    await page.getByText('This link is damaged. The page shows an example instead.').waitFor();
    await page.getByRole('button', { name: 'Explore the rules' }).click();
    assert.deepEqual(await permitted(), [toHost2]);
});

pageTest('a link that shares something wrong tells where it is wrong', {}, async ({ page, taken, settled }) => {
    await page.getByRole('region', { name: 'msdb' }).getByLabel('service_broker_guid').fill('none');
    await settled();
    const other = await openPlayground(browser, site.origin, { fragment: new URL(await taken('Share link')).hash });
    await other.page.getByText('No answer yet.').waitFor();
    assert.equal(await other.page.getByRole('region', { name: 'msdb' }).getByLabel('service_broker_guid').getAttribute('aria-invalid'), 'true');
    await other.close();
});

pageTest('what is taken away is what the program takes', {}, async ({ page, permitted, taken }) => {
    await page.getByLabel('To service').fill('Stock');
    assert.deepEqual(await permitted(), ['Delayed']);
    const folder = mkdtempSync(join(tmpdir(), 'playground-'));
    const file = (name, text) => {
        writeFileSync(join(folder, name), text);
        return join(folder, name);
    };
    const run = (...args) => JSON.parse(execFileSync(program, args, { encoding: 'utf8' }));

    const scenario = await taken('As scenario');
    assert.equal(run('decide', '--json', file('scenario.json', scenario)).permitted[0].outcome, 'delay');

    const group = await taken('As golden case');
    assert.match(group, /TO BE DERIVED/u);
    const golden = run('decide', '--json', file('group.json', group));
    assert.deepEqual(JSON.parse(group).cases[0].permitted, golden.permitted);
    assert.deepEqual(JSON.parse(group).cases[0].contested, golden.contested);

    const command = await taken('As command line');
    const shell = `ssbroute() { "${resolve(program)}" "$@"; }\n${command}`;
    assert.match(execFileSync('sh', ['-c', shell], { cwd: folder, encoding: 'utf8' }), /to Stock\n\s+delay/u);

    const sql = await taken('As T-SQL');
    const { instances } = run('import', file('routes.sql', sql));
    const { routes } = instances[0].instance.databases.find(({ name }) => name === sales);
    assert.deepEqual(routes.map(({ address }) => address), ['LOCAL', 'TCP://host2.Adventure-Works.com:4022/']);
});

pageTest('a dialog takes the focus, keeps it, and gives it back', {}, async ({ page }) => {
    const opener = page.getByRole('button', { name: 'As scenario' });
    await opener.focus();
    await page.keyboard.press('Enter');
    await page.getByRole('dialog', { name: 'As scenario' }).waitFor();
    assert.ok(await page.evaluate(() => document.activeElement.closest('dialog') !== null));
    await page.keyboard.press('Escape');
    assert.equal(await page.getByRole('dialog').count(), 0);
    assert.ok(await opener.evaluate((button) => button === document.activeElement));
});

pageTest('a dialog opens although the one before it has not told yet that it was closed', {}, async ({ page }) => {
    await page.getByRole('button', { name: 'As scenario' }).click();
    await page.getByRole('dialog', { name: 'As scenario' }).waitFor();
    await page.getByRole('button', { name: 'As T-SQL', includeHidden: true }).evaluate((button) => {
        document.querySelector('dialog').close();
        button.click();
    });
    await page.getByRole('dialog', { name: 'As T-SQL' }).getByRole('textbox').waitFor();
    await page.evaluate(() => new Promise((done) => setTimeout(done, 100)));
    assert.equal(await page.getByRole('dialog', { name: 'As T-SQL' }).count(), 1);
});

pageTest('the list of cases is searched', {}, async ({ page }) => {
    await page.getByRole('button', { name: 'Examples and cases' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Search').fill('mirrored transport');
    const titles = await dialog.locator('[data-case]').evaluateAll((buttons) => buttons.map((button) => button.dataset.case));
    assert.ok(titles.length > 0 && titles.length < 40);
    assert.match(await dialog.getByRole('status').textContent(), new RegExp(`^${titles.length} case`, 'u'));
});

pageTest('everything is reached with the keyboard alone', {}, async ({ page, openDiagram }) => {
    await openDiagram();
    const reached = new Set();
    for (let presses = 0; presses < 130; presses += 1) {
        await page.keyboard.press('Tab');
        reached.add(await page.evaluate(() => document.activeElement.getAttribute('aria-label') ?? document.activeElement.textContent.trim()));
    }
    for (const name of ['Examples and cases', 'Diagnose servers', 'Add route', 'Forward', 'As T-SQL', 'AutoCreatedLocal']) {
        assert.ok(reached.has(name), `${name} of ${[...reached].join(', ')}`);
    }
});

pageTest('a table of 1,000 routes can be edited', {}, async ({ page, paste, cell, permitted, settled, grid }) => {
    const rows = Array.from({ length: 1000 }, (_, i) => `Route${i}\tService${i}\tNULL\tNULL\tTCP://host${i}.example:4022\tNULL`);
    await cell(sales, 2, 'name').click();
    await paste(rows.join('\n'));
    assert.deepEqual(await permitted(), [toHost2]);
    assert.ok((await grid(sales).getByRole('row').count()) < 60, 'only the rows in sight are there');
    await page.keyboard.press('Control+End');
    await page.keyboard.press('ArrowUp');
    assert.equal(await cell(sales, 1001, 'name').textContent(), 'Route999');
    await cell(sales, 1001, 'remote_service_name').click();
    await page.keyboard.type('OrderParts');
    await settled();
    assert.deepEqual(await permitted(), [toHost2, 'Sent to TCP://host999.example:4022']);
});

// To measure colors takes longer than all else, and they hang on the scheme alone.
const allButColors = { rules: { 'color-contrast': { enabled: false } } };
for (const [name, options, asked] of [
    ['light', { colorScheme: 'light' }, {}],
    ['dark', { colorScheme: 'dark' }, { runOnly: ['color-contrast'] }],
    ['phone', { viewport: { width: 360, height: 740 }, hasTouch: true }, allButColors],
]) {
    pageTest(`axe-core finds nothing serious: ${name}`, options, async ({ page, cell, settled }) => {
        assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'nothing stands out on the right');
        await cell(sales, 1, 'address').click();
        await page.keyboard.type('nowhere');
        await settled();
        for (const summary of await page.locator('summary').all()) await summary.click();
        await page.getByRole('button', { name: 'Forward', exact: true }).click();
        assert.deepEqual(await seriousFindings(page, undefined, asked), []);
        for (const button of ['Examples and cases', 'As golden case', 'SCOPE-1']) {
            await page.getByRole('button', { name: button }).first().click();
            // So many cases are as good as all.
            if (button === 'Examples and cases') await page.getByLabel('Search').fill('mirrored transport');
            assert.deepEqual(await seriousFindings(page, 'dialog', asked), [], button);
            await page.getByRole('button', { name: 'Close' }).click();
        }
        await page.getByLabel('To broker identifier').fill('x');
        await page.getByRole('region', { name: 'msdb' }).getByLabel('service_broker_guid').fill('x');
        await settled();
        assert.deepEqual(await seriousFindings(page, '#answer, .message, .database', asked), [], 'with something wrong');
    });
}

/** By ids: what the program says of each golden case, with its ways. */
function explanations() {
    const text = execFileSync(program, ['decide', '--json', '--explain', golden], { encoding: 'utf8', maxBuffer: 1 << 28 });
    const lines = text.trim().split('\n').map((line) => JSON.parse(line));
    return new Map(lines.map((line) => [line.source.case, line]));
}

/** What the page calls an outcome; two quotes for an empty text. */
function textOf({ outcome, database, address, mirror_address: mirror, route_requested: requested }) {
    const name = (text) => text || "''";
    const other = mirror === undefined ? '' : ` or ${name(mirror)}, whichever is the principal`;
    switch (outcome) {
        case 'deliver': return `Delivered to ${name(database)}`;
        case 'send': return `Sent to ${name(address)}${other}`;
        case 'forward': return `Forwarded to ${name(address)}${other}`;
        case 'delay': return requested ? 'Delayed, and a route is requested' : 'Delayed';
        default: return 'Dropped';
    }
}

// That the package answers all cases is tested with it; here, that the page shows what it is told.
pageTest('golden cases are answered as in the corpus, by the rules that decide --explain names', {}, async ({ page }) => {
    const explained = explanations();
    const cases = readFileSync(corpusFile, 'utf8').trim().split('\n').filter((_, index) => index % 7 === 0).map((line) => JSON.parse(line));
    assert.ok(cases.length > 60);
    const seen = await page.evaluate(openEach, cases.map(({ id, title }) => ({ id, title })));
    for (const [index, { id, permitted, contested }] of cases.entries()) {
        assert.deepEqual(seen[index].permitted, permitted.map(textOf), id);
        assert.deepEqual(seen[index].contested, contested.map(textOf), id);
        const shown = explained.get(id).permitted.find((outcome) => textOf(outcome) === seen[index].shown);
        assert.deepEqual(seen[index].rules, shown.trace.map(({ rule }) => rule), id);
    }
});

/** Runs in the page: opens one case after the other by its address, and reads the answer. */
async function openEach(cases) {
    const texts = (selector) => [...document.querySelectorAll(selector)].map((element) => element.textContent);
    const isThere = (title) =>
        document.querySelector('.lead [role=status]').textContent.endsWith(title) &&
        document.querySelector('#answer[aria-busy=false]') &&
        location.hash.startsWith('#s=');
    const seen = [];
    for (const { id, title } of cases) {
        location.hash = `#case=${id}`;
        for (const begun = performance.now(); !isThere(title); ) {
            if (performance.now() - begun > 10_000) throw new Error(`${id}: waited too long`);
            await new Promise(requestAnimationFrame);
        }
        seen.push({
            permitted: texts('[aria-label=Permitted] b'),
            contested: texts('[aria-label=Contested] b'),
            shown: texts('.outcomes [aria-pressed=true] b')[0],
            rules: [...document.querySelectorAll('.step-list li')].map((step) => step.dataset.rule),
        });
    }
    return seen;
}
