// Editing in the playground's decision view: input is kept, and every invalid field says why.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { testOverHttpAndFromDisk } from './http-and-disk.mjs';
import { explorerActions, program } from './playground-page.mjs';

const sales = 'AdventureWorks2008R2';
const c1 = 'The service does not exist: example 1 drops the message';

function explorerTest(name, body) {
    testOverHttpAndFromDisk(name, async (page) => {
        const press = (label) => page.getByRole('button', { name: label }).click();
        await press('Explore the rules');
        const section = (database) => page.getByRole('region', { name: new RegExp(`^${database}( ?in scope)?$`, 'u') });
        await body({ page, press, section, ...explorerActions(page) });
    });
}

/** Waits until the control has a visible message that matches. */
async function awaitMessage(page, control, pattern) {
    const id = await control.and(page.locator('[aria-describedby]')).getAttribute('aria-describedby');
    await page.locator(`[id="${id}"]`, { hasText: pattern }).waitFor();
}

explorerTest("the sender stays while its name passes through another database's", async ({ page, press, section, taken }) => {
    const senderAfterTyping = async (database, name) => {
        await section(database).getByLabel('Database', { exact: true }).selectText();
        await page.keyboard.type(name, { delay: 10 });
        return JSON.parse(await taken('As scenario')).message.origin_database;
    };
    await press('Add database');
    await senderAfterTyping('Database1', 'Sales');
    assert.equal(await senderAfterTyping(sales, 'SalesEU'), 'SalesEU');
    assert.equal(await senderAfterTyping('Sales', 'SalesEUR'), 'SalesEU');
});

explorerTest('an export shows the option for a switched reading', async ({ page, press, load, permitted, taken }) => {
    await load(c1);
    await press('As scenario');
    assert.doesNotMatch(await page.getByRole('dialog').textContent(), /--reading/u);
    await press('Close');
    await page.getByRole('group', { name: 'absent-service-outgoing' }).getByRole('radio', { name: 'drop' }).check();
    assert.deepEqual(await permitted(), ['Dropped']);
    for (const button of ['As scenario', 'As golden case']) {
        const input = await taken(button);
        await press(button);
        const [, ...args] = (await page.getByRole('dialog').locator('code').textContent()).replace('FILE', '--json -').split(' ');
        assert.deepEqual(JSON.parse(execFileSync(program, args, { input })).permitted, [{ outcome: 'drop' }], button);
        await press('Close');
    }
});

explorerTest('an edited case loses its title', async ({ page, press, load, settled, taken }) => {
    await load(c1);
    assert.ok((await taken('As golden case')).includes(c1));
    await page.getByLabel('To service').fill('Other');
    await settled();
    assert.equal(await page.getByText(c1).count(), 0);
    assert.ok(!(await taken('As golden case')).includes(c1));
    await press('Undo');
    await page.getByText(c1).waitFor();
});

explorerTest('a database with an invalid GUID can be removed or left', async ({ page, press, section, load, permitted }) => {
    const addInvalid = async () => {
        await press('Add database');
        await section('Database1').getByLabel('service_broker_guid').fill('1234');
        await page.getByText('No answer yet.').waitFor();
    };
    await addInvalid();
    await press('Remove database Database1');
    assert.match((await permitted())[0], /^Sent to/u);
    await addInvalid();
    await load(c1);
    assert.deepEqual(await permitted(), ['Delayed']);
});

explorerTest('an edit survives a reload in the other view', async ({ page, press }) => {
    await page.waitForURL(/#s=/u);
    const unedited = page.url();
    await page.getByLabel('To service').fill('Mine');
    await page.waitForURL((url) => url.href !== unedited);
    await press('Diagnose servers');
    await page.waitForURL((url) => url.hash === '');
    await page.reload();
    await page.getByRole('heading', { name: 'The conversation is blocked' }).waitFor();
    await press('Explore the rules');
    assert.equal(await page.getByLabel('To service').inputValue(), 'Mine');
});

explorerTest('Tab moves through the cells, and leaves the grid after the last', async ({ page, section, cell, grid }) => {
    const keys = async (...names) => {
        for (const name of names) await page.keyboard.press(name);
    };
    const awaitFocus = (element) => element.and(page.locator(':focus')).waitFor();
    await section(sales).getByRole('button', { name: 'Add route' }).click();
    await keys('R', 'Tab', 'Tab', 'Tab', 'Tab');
    await awaitFocus(cell(sales, 2, 'address'));
    await keys('x', 'Tab', 'Tab');
    await awaitFocus(cell(sales, 3, 'name'));
    await keys('Shift+Tab');
    await awaitFocus(cell(sales, 2, 'mirror_address'));
    await keys('Control+End', 'Tab');
    await awaitFocus(section(sales).getByRole('button', { name: 'Add route' }));
    assert.equal(await grid(sales).getByRole('row').count(), 5);
});

explorerTest('"Time and sender" stays open when its fields are emptied', async ({ page, settled }) => {
    await page.getByText('Time and sender').click();
    const now = page.getByLabel('Now', { exact: true });
    await now.fill('2');
    await page.getByText('No answer yet.').waitFor();
    await now.fill('');
    await settled();
    assert.ok(await now.isVisible());
});

explorerTest('all invalid fields have their messages at once', async ({ page, section, cell, permitted }) => {
    const guid = '5fb8d92b-ed69-4c80-afbb-2aa6a7d3cb2d';
    const fields = [
        [section(sales).getByLabel('service_broker_guid'), '1234', /expected a GUID/u, ''],
        [section('msdb').getByLabel('service_broker_guid'), '5678', /expected a GUID/u, ''],
        [page.getByLabel('To broker identifier'), `${guid} `, /is not a GUID/u, guid],
        [page.getByLabel('Addresses of this instance'), 'TCP://here:4022 ', /is not of the form/u, 'TCP://here:4022'],
        [page.getByLabel('To service'), 'OrderParts ', /trailing space/u, 'OrderParts'],
    ];
    const cells = [
        [cell(sales, 0, 'lifetime'), 'soon', /expected a time/u, 'NULL'],
        [cell(sales, 1, 'address'), 'nowhere', /is not of the form/u, 'TCP://there:4022'],
    ];
    const enter = async (column) => {
        for (const row of cells) {
            await row[0].click();
            await page.keyboard.type(row[column]);
            await page.keyboard.press('Enter');
        }
        for (const row of fields) await row[0].fill(row[column]);
    };
    await fields[0][0].fill('1234');
    await enter(1);
    for (const [control, , pattern] of [...fields, ...cells]) await awaitMessage(page, control, pattern);
    await enter(3);
    assert.deepEqual(await permitted(), ['Sent to TCP://there:4022']);
    await page.waitForFunction(() => document.querySelector('[aria-invalid=true]') === null);
});

explorerTest('a link to an unknown case says so', async ({ page, permitted }) => {
    const address = page.url().split('#')[0];
    await page.goto(`${address}#case=errata/none`);
    await page.getByText('There is no case named “errata/none”. Nothing was changed.').waitFor();
    assert.match((await permitted())[0], /^Sent to/u);
    await page.goto('about:blank');
    await page.goto(`${address}#case=errata/none`);
    await page.getByText('There is no case named “errata/none”. The page shows an example instead.').waitFor();
});

explorerTest('an edit does not overwrite a link that is about to open', async ({ page, press }) => {
    // pushState changes the address without an event, so the test decides when `hashchange` follows.
    await page.evaluate(() => history.pushState(null, '', '#case=errata/none'));
    await press('Add database');
    await page.waitForTimeout(500);
    await page.evaluate(() => dispatchEvent(new Event('hashchange')));
    await page.getByText('There is no case named “errata/none”. Nothing was changed.').waitFor();
});

explorerTest('pasted rows ignore blank lines and the row count', async ({ cell, paste, grid, permitted }) => {
    await cell(sales, 2, 'name').click();
    await paste('\r\nSecond\t1\t65540\tOrderParts\tNULL\tNULL\tTCP://second:4022\tNULL\r\n\r\n(1 row affected)\r\n');
    assert.equal((await permitted())[1], 'Sent to TCP://second:4022');
    assert.equal(await grid(sales).getByRole('row').count(), 5);
});

explorerTest('the diagnosis uses the chosen readings', async ({ page, load, permitted }) => {
    const diagnosis = page.getByRole('region', { name: 'Diagnosis' });
    const errata = [
        ['A local service is delayed by step 4', 'when-nothing-matches', 'Delivered to Sales'],
        ['The route expired after the conversation began', 'kept', 'Sent to TCP://parts01:4022'],
    ];
    for (const [title, answer, outcome] of errata) {
        await load(title);
        await diagnosis.getByText('error').waitFor();
        await page.getByRole('radio', { name: answer }).check();
        assert.deepEqual(await permitted(), [outcome]);
        assert.equal(await diagnosis.count(), 0);
    }
});

explorerTest('a double click removes one database, and Ctrl+Z restores it', async ({ page, press }) => {
    const names = () => page.locator('.database h3 > :first-child').allTextContents();
    for (let count = 0; count < 3; count += 1) await press('Add database');
    const before = await names();
    for (const name of ['Database1', 'Database3']) {
        await page.getByRole('button', { name: `Remove database ${name}` }).dblclick({ delay: 50 });
        assert.deepEqual(await names(), before.filter((other) => other !== name));
        await page.keyboard.press('Control+z');
        assert.deepEqual(await names(), before);
    }
});

explorerTest('each entered value is one step to undo', async ({ page, press, cell }) => {
    const [address, service] = [cell(sales, 1, 'address'), page.getByLabel('To service')];
    const controls = [
        [() => address.click(), () => address.textContent()],
        [() => service.selectText(), () => service.inputValue()],
    ];
    for (const [select, value] of controls) {
        const original = await value();
        for (const text of ['first', 'second']) {
            await select();
            await page.keyboard.type(`${text}\n`);
        }
        for (const expected of ['first', original]) {
            await press('Undo');
            assert.equal(await value(), expected);
        }
    }
});

explorerTest('pasted rows fill the grid while a cell is edited, and despite an unclosed quote', async ({ page, cell, paste }) => {
    const rows = (name) => `${name}\tStock\tNULL\tNULL\tTCP://a:4022\r\nOther\tStock\tNULL\tNULL\tTCP://b:4022\r\n`;
    const texts = () => Promise.all([cell(sales, 2, 'name'), cell(sales, 2, 'address'), cell(sales, 3, 'address')].map((one) => one.textContent()));
    await cell(sales, 2, 'name').dblclick();
    await page.getByLabel('name, row 3').waitFor();
    await paste(rows('One'));
    assert.deepEqual(await texts(), ['One', 'TCP://a:4022', 'TCP://b:4022']);
    await page.keyboard.press('Control+z');
    await paste(rows('"Two'));
    assert.deepEqual(await texts(), ['"Two', 'TCP://a:4022', 'TCP://b:4022']);
});

explorerTest('every wrong cell is marked', async ({ page, cell, paste }) => {
    await cell(sales, 2, 'name').click();
    const guid = '5fb8d92b-ed69-4c80-afbb-2aa6a7d3cb2d';
    await paste(`Twin\tA\t${guid}\tsoon\tnowhere\tnor here\nTwin\tB\tNULL\tlater\tTCP://b:4022\tNULL\nThird\tC\tNULL\tNULL\tTCP://c,4022\tNULL`);
    const wrong = [[2, 'lifetime'], [2, 'address'], [2, 'mirror_address'], [3, 'name'], [3, 'lifetime'], [4, 'address']];
    for (const [row, column] of wrong) await cell(sales, row, column).and(page.locator('[aria-invalid]')).waitFor();
    assert.equal(await page.locator('.cell[aria-invalid]').count(), wrong.length);
});

explorerTest("messages about a duplicate route or database use only the user's names", async ({ page, cell, paste, section }) => {
    const assertOwnNames = async (database) => {
        await page.locator('.findings').getByRole('button', { name: `${database}: OrderPartsRoute` }).nth(1).waitFor();
        const text = await page.locator('main').innerText();
        assert.deepEqual([...new Set(text.match(/\w*OrderPartsRoute(?: \(\d+\))?/gu))], ['OrderPartsRoute']);
        assert.deepEqual([...new Set(text.match(/\w*_msdb|msdb \(\d+\)/gu))], []);
    };
    await cell(sales, 2, 'name').click();
    await paste('OrderPartsRoute\tOrderParts\tNULL\tNULL\tTCP://host2.Adventure-Works.com:4022/\tNULL');
    await awaitMessage(page, cell(sales, 2, 'name'), /OrderPartsRoute/u);
    await page.locator('.findings summary').click();
    await assertOwnNames(sales);
    await section(sales).getByLabel('Database', { exact: true }).fill('msdb');
    await assertOwnNames('msdb');
});

explorerTest('the readings follow the selected outcome', async ({ page, load, press }) => {
    const answer = (name) => page.getByRole('group', { name: 'absent-service-outgoing' }).getByRole('radio', { name, checked: true });
    const selected = (name) => page.getByRole('button', { name, pressed: true });
    await load(c1);
    await answer('delay').waitFor();
    await press(/^Dropped/u);
    await selected(/^Dropped/u).waitFor();
    await answer('drop').waitFor();
    await press(/^Delayed/u);
    await answer('delay').waitFor();
    await press(/^Dropped/u);
    await page.getByRole('group', { name: 'absent-service-outgoing' }).getByRole('radio', { name: 'delay' }).check();
    await selected(/^Delayed/u).waitFor();
});

explorerTest('the time can be "now"', async ({ page, permitted, taken }) => {
    await page.getByText('Time and sender').click();
    for (const label of ['Now', 'Conversation start time']) await page.getByLabel(label, { exact: true }).fill('now');
    assert.match((await permitted())[0], /^Sent to/u);
    const { now } = JSON.parse(await taken('As scenario'));
    assert.ok(Math.abs(Date.parse(now) - Date.now()) < 60_000, now);
});

explorerTest('the advice never asks for a file', async ({ page, load, settled }) => {
    const assertNoFiles = async () => assert.doesNotMatch(await page.locator('.result-pane').textContent(), /script|export|--[a-z]/iu);
    await settled();
    await assertNoFiles();
    await page.getByLabel('To service').fill('orderparts');
    await page.getByRole('region', { name: 'Diagnosis' }).waitFor();
    await assertNoFiles();
    await load(c1);
    await assertNoFiles();
});

explorerTest('an outcome can be selected after its route has expired, for the time that the page shows', async ({ page, press, cell, paste, permitted, settled }) => {
    const assertSelectedAt = async (time) => {
        await settled();
        assert.match(await page.locator('.outcome[aria-pressed=true]').textContent(), /TCP:\/\/spare:4022/u);
        assert.equal(await page.locator('#answer time').textContent(), time);
    };
    await page.clock.setFixedTime('2030-01-01T00:00:00Z');
    await cell(sales, 2, 'name').click();
    await paste('Spare\tOrderParts\tNULL\t2030-01-01T00:00:10Z\tTCP://spare:4022');
    await page.getByRole('button', { name: 'Sent to TCP://spare:4022' }).waitFor();
    await page.clock.setFixedTime('2030-01-01T00:00:20Z');
    await press('Sent to TCP://spare:4022');
    await assertSelectedAt('2030-01-01T00:00:00Z');
    await press('Diagnose servers');
    await press('Explore the rules');
    await assertSelectedAt('2030-01-01T00:00:00Z');

    await page.getByLabel('Message forwarding enabled').check();
    await page.locator('#answer time', { hasText: '2030-01-01T00:00:20Z' }).waitFor();
    assert.equal((await permitted()).length, 1);
    await press('Undo');
    await page.getByRole('button', { name: 'Sent to TCP://spare:4022' }).waitFor();
    await assertSelectedAt('2030-01-01T00:00:00Z');
});

explorerTest('the reading of a selected contested outcome outlasts an edit', async ({ page, press, load, permitted, taken }) => {
    const edits = [() => page.getByLabel('To service').fill('Absent'), () => page.getByLabel('Message forwarding enabled').check()];
    for (const edit of edits) {
        await load(c1);
        await page.getByRole('list', { name: 'Contested' }).getByRole('button').click();
        await edit();
        assert.deepEqual(await permitted(), ['Dropped']);
        assert.match(await taken('As command line'), /--reading absent-service-outgoing=drop/u);
    }
    await press(/^Delayed/u);
    await page.getByLabel('To service').fill('Missing');
    assert.deepEqual(await permitted(), ['Delayed']);
    assert.doesNotMatch(await taken('As command line'), /--reading/u);
});

explorerTest('a route without a name gets a message, and is not taken for the implicit route', async ({ page, cell, permitted }) => {
    await cell(sales, 1, 'name').click();
    await page.keyboard.press('Delete');
    await awaitMessage(page, cell(sales, 1, 'name'), /^\s*Route 2, name: a route needs a name/u);
    assert.match(await page.locator('#answer').textContent(), /route 2, name: a route needs a name/u);
    assert.equal(await page.getByText('the implicit LOCAL route').count(), 0);
    await page.keyboard.type('Renamed\n');
    assert.match((await permitted())[0], /^Sent to/u);
});

explorerTest('an empty database name or target service gets a message at its field', async ({ page }) => {
    await page.getByLabel('To service').fill('');
    await awaitMessage(page, page.getByLabel('To service'), /the target service has no name/u);
    const name = page.locator('[data-place="/instance/databases/0/name"]');
    await name.evaluate((field) => field.closest('details')?.setAttribute('open', ''));
    await name.fill('');
    await awaitMessage(page, name, /a database needs a name/u);
    assert.equal(await page.getByRole('button', { name: 'As T-SQL' }).isDisabled(), true);
});

explorerTest('the message on an address without a port agrees with the outcome', async ({ page, cell, permitted }) => {
    await cell(sales, 1, 'address').click();
    await page.keyboard.type('TCP://host2\n');
    await awaitMessage(page, cell(sales, 1, 'address'), /has no port.*messages that take this route may not arrive/u);
    assert.deepEqual(await permitted(), ['Sent to TCP://host2']);
});

explorerTest('the T-SQL of a route that outlives the maximum LIFETIME has a note, and the route', async ({ page, press, cell, settled }) => {
    await page.clock.setFixedTime('2030-01-01T00:00:00Z');
    await cell(sales, 1, 'lifetime').click();
    await page.keyboard.type('2099-01-01T00:00:00Z\n');
    await settled();
    await press('As T-SQL');
    const note = await page.getByRole('dialog').locator('p.aside').textContent();
    assert.match(note, /'OrderPartsRoute' expires at 2099.*lifetime is shortened/u);
    assert.doesNotMatch(note, /omitted/iu);
    assert.match(await page.getByRole('dialog').getByRole('textbox').inputValue(), /^CREATE ROUTE OrderPartsRoute .*LIFETIME = 2147483647/mu);
});
