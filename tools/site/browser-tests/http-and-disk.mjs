// Runs a test of the playground twice: served over HTTP, and opened from disk.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { after, before, test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { launch, openPage } from './browser.mjs';
import { pageFolder } from './playground-page.mjs';
import { serve } from './server.mjs';

const pageFile = resolve(pageFolder, 'index.html');
const skip = existsSync(pageFile) ? false : 'the site is not built: ./dev site';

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

const addresses = { 'over HTTP': () => new URL(site.origin), 'from disk': () => pathToFileURL(pageFile) };

/** `body` takes the page. The test fails if the page logs an error or makes a request to another origin. */
export function testOverHttpAndFromDisk(name, body) {
    for (const [how, addressOf] of Object.entries(addresses)) {
        test(`${name}, ${how}`, { skip }, async (t) => {
            const address = addressOf();
            const { page, errors, foreign, close } = await openPage(browser, address.origin, { viewport: { width: 1440, height: 1000 } });
            t.after(close);
            await page.goto(address.href);
            await body(page);
            assert.deepEqual([...errors, ...foreign], []);
        });
    }
}
