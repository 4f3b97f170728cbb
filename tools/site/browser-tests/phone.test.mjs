// The playground on a phone: the grid and the diagrams fit the screen.
import assert from 'node:assert/strict';
import { estateActions } from './estate-page.mjs';
import { testOverHttpAndFromDisk } from './http-and-disk.mjs';
import { explorerActions } from './playground-page.mjs';

const sales = 'AdventureWorks2008R2';

function phoneTest(name, body) {
    testOverHttpAndFromDisk(name, async (page) => {
        await page.setViewportSize({ width: 360, height: 640 });
        const overflows = (selector) => page.locator(selector).evaluateAll((frames) => frames.map((frame) => frame.scrollWidth > frame.clientWidth));
        await body({ ...estateActions(page), ...explorerActions(page), overflows });
    });
}

phoneTest('an address stays in place while it is edited, and the grid fits', async ({ page, press, cell, settled, overflows }) => {
    await press('Explore the rules');
    const address = cell(sales, 1, 'address');
    await address.dblclick();
    const [before, resultBefore] = [await address.boundingBox(), await page.locator('.result-pane').boundingBox()];
    for (const text of ['nowhere', 'TCP://a-very-long-host-name.branch-office.adventure-works.example:4022', 'LOCAL']) {
        await address.getByRole('textbox').fill(text);
        await settled();
        await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
        const after = await address.boundingBox();
        for (const side of ['x', 'y', 'width']) assert.ok(Math.abs(after[side] - before[side]) <= 2, `${text}: ${side} ${before[side]} became ${after[side]}`);
        assert.deepEqual(await overflows('.scroller'), [false, false]);
    }
    assert.notEqual((await page.locator('.result-pane').boundingBox()).height, resultBefore.height, 'the outcome above the grid changed its height');
});

phoneTest('a long table can be scrolled to its last route', async ({ page, press, cell, paste, grid }) => {
    await press('Explore the rules');
    await cell(sales, 2, 'name').click();
    await paste(Array.from({ length: 100 }, (_, index) => `R${index}\tS${index}\tNULL\tNULL\tLOCAL`).join('\n'));
    await cell(sales, 3, 'name').waitFor();
    await page.locator('.scroller', { has: grid(sales) }).evaluate((scroller) => scroller.scrollTo(0, scroller.scrollHeight));
    assert.equal(await cell(sales, 101, 'name').textContent(), 'R99');
});

phoneTest('the map and the diagrams fit, and can be enlarged', async ({ page, press, openDiagram, overflows }) => {
    const assertFitsUntilEnlarged = async (part) => {
        await page.locator(`${part} .frame svg`).waitFor();
        assert.deepEqual(await overflows(`${part} .frame`), [false]);
        await page.locator(part).getByLabel('Enlarge').check();
        assert.deepEqual(await overflows(`${part} .frame`), [true]);
    };
    await assertFitsUntilEnlarged('#answer');
    await page.locator('.hop').first().click();
    await assertFitsUntilEnlarged('dialog');
    await press('Edit a copy of these routes');
    await openDiagram();
    await assertFitsUntilEnlarged('.explorer');
});
