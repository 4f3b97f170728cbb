// The site in a browser: each case that a page runs ends as the golden corpus says, nothing is asked of another origin, and axe-core has
// nothing serious to say. Where the site and the corpus are is said in SITE (build-site) and CORPUS (build/golden/corpus.jsonl).
import assert from 'node:assert/strict';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { after, before, test } from 'node:test';
import { serve } from './server.mjs';

const site = process.env.SITE ?? 'build-site';
const corpusFile = process.env.CORPUS ?? 'build/golden/corpus.jsonl';
const isBuilt = existsSync(`${site}/playground/ssbroute/ssbroute.wasm`);
// Its packages are installed with the site.
const { launch, openPage, seriousFindings } = isBuilt ? await import('./browser.mjs') : {};
const options = { skip: isBuilt ? false : 'the site is not built: ./dev site' };

const corpus = new Map(
    readFileSync(corpusFile, 'utf8').trim().split('\n').map((line) => JSON.parse(line)).map((golden) => [golden.id, golden]),
);
/** All but the files of the project as they are, which are alike, and the playground, which has tests of its own. */
const pages = isBuilt
    ? readdirSync(site, { recursive: true })
          .filter((path) => path.endsWith('index.html') && !/^(source|playground)\//u.test(path))
          .map((path) => path.replace(/index\.html$/u, ''))
    : [];

let server;
let browser;
before(async () => {
    if (!isBuilt) return;
    server = await serve(site);
    browser = await launch();
});
after(async () => {
    await browser?.close();
    await server?.close();
});

const verbs = { deliver: 'Delivered', send: 'Sent', forward: 'Forwarded', delay: 'Delayed', drop: 'Dropped' };

/** What a page should show for an outcome. */
function expected({ outcome, database, address, mirror_address: mirror, route_requested: requested, readings }) {
    const to = database ?? (mirror ? `${address} or ${mirror}, whichever is the principal` : address);
    const what = to === undefined ? verbs[outcome] : `${verbs[outcome]} to ${to}`;
    const condition = Object.entries(readings ?? {}).map(([id, answer]) => `${id} is ${answer}`).join(' and ');
    return `${what}${requested ? ', and a route is requested' : ''}${condition && `, if ${condition}`}`;
}

/** Scrolls to each case of the page in turn and waits for its answer. In the page, where looking for an element costs nothing. */
const run = (page) =>
    page.evaluate(async () => {
        for (const one of document.querySelectorAll('ssbroute-case')) {
            one.scrollIntoView();
            for (const begun = performance.now(); !one.hasAttribute('ready'); ) {
                if (performance.now() - begun > 10_000) throw new Error(`${one.getAttribute('case')}: waited too long`);
                await new Promise(requestAnimationFrame);
            }
        }
    });

const shown = (page) =>
    page.evaluate(() =>
        [...document.querySelectorAll('ssbroute-case')].map((one) => ({
            id: one.getAttribute('case'),
            permitted: [...one.querySelectorAll('.case-outcomes .permitted')].map((item) => item.textContent),
            contested: [...one.querySelectorAll('.case-outcomes .contested')].map((item) => item.textContent),
            rules: [...one.querySelectorAll('.case-steps tr[data-rule]')].map((row) => row.dataset.rule),
            drawn: [...one.querySelectorAll('.case-picture .ssbroute-picture .step')].map((step) => step.dataset.rule),
        })),
    );

/** A page of the site, which can `goTo` others. Only who searches loads the index, which takes as long as all else. */
async function open(address, { searches = false, ...more } = {}) {
    const opened = await openPage(browser, server.origin, more);
    const empty = { config: { lang: ['en'], separator: ' ' }, docs: [] };
    if (!searches) await opened.page.route('**/search_index.json', (route) => route.fulfill({ json: empty }));
    const goTo = (other) => opened.page.goto(`${server.origin}/${other}`);
    await goTo(address);
    return { ...opened, goTo };
}

/** Of axe-core's rules those that hang on what a page says; the others hang on what all pages of a kind share. */
const aboutContent = [
    'aria-valid-attr-value', 'button-name', 'duplicate-id-aria', 'image-alt', 'label', 'link-name', 'nested-interactive',
    'scrollable-region-focusable', 'select-name', 'svg-img-alt',
];

test('on every page each case ends as the golden corpus says, axe-core finds nothing serious, and a phone is wide enough', options, async () => {
    let count = 0;
    const { page, errors, foreign, goTo, close } = await open('', { viewport: { width: 390, height: 844 } });
    for (const address of pages) {
        await goTo(address);
        await run(page);
        for (const { id, permitted, contested, rules, drawn } of await shown(page)) {
            const golden = corpus.get(id);
            assert.deepEqual(permitted, golden.permitted.map(expected), `${address}: ${id}`);
            assert.deepEqual(contested, golden.contested.map(expected), `${address}: ${id}`);
            assert.equal(rules.length > 0, address !== '', `${address}: ${id}: only the home page omits the steps`);
            assert.deepEqual(drawn, rules, `${address}: ${id}: the picture`);
            count += 1;
        }
        assert.deepEqual(await seriousFindings(page, 'main', { runOnly: aboutContent }), [], address);
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, address);
        const isCutOff = (figures) => figures.some((figure) => figure.scrollWidth > figure.clientWidth);
        assert.equal(await page.locator('.case-picture').evaluateAll(isCutOff), false, `${address}: a diagram is cut off`);
    }
    assert.deepEqual(errors, []);
    assert.deepEqual(foreign, []);
    await close();
    assert.ok(pages.length >= 40, `${pages.length} pages`);
    assert.ok(count >= 50, `${count} cases`);
});

for (const [colorScheme, asked] of [['light', {}], ['dark', { runOnly: ['color-contrast'] }]]) {
    test(`axe-core finds nothing serious on any kind of page, colors and all, in ${colorScheme}`, options, async () => {
        const { page, goTo, close } = await open('', { colorScheme });
        for (const address of ['', 'guide/', 'specification/reply-messages-from-a-target-service/', 'formats/profile/', 'command-line/']) {
            await goTo(address);
            await run(page);
            assert.deepEqual(await seriousFindings(page, undefined, asked), [], address);
        }
        await close();
    });
}

test('a reading that is switched changes what is permitted, and the focus stays', options, async () => {
    const { page, errors, close } = await open('specification/readings/#absent-service-outgoing');
    const one = page.locator('ssbroute-case[about="absent-service-outgoing"]');
    await one.and(page.locator('[ready]')).waitFor();
    await one.getByLabel('delay', { exact: true }).focus();
    await page.keyboard.press('ArrowRight');
    await one.locator('.permitted', { hasText: 'Dropped' }).waitFor();
    assert.equal(await one.locator('.contested').textContent(), 'Delayed, if absent-service-outgoing is delay');
    assert.equal(await page.evaluate(() => document.activeElement.value), '1');
    assert.deepEqual(errors, []);
    await close();
});

test('a granted choice leads another way', options, async () => {
    const { page, close } = await open('specification/locating-the-destination-service/#LOCATE-3');
    const one = page.locator('ssbroute-case[scenario="case-LOCATE-3"]');
    await one.and(page.locator('[ready]')).waitFor();
    const outcomeOf = () => one.locator('.outcome').getAttribute('data-outcome');
    const lastStep = () => one.locator('tr[data-rule]').last().textContent();
    assert.equal(await outcomeOf(), 'deliver');
    const before = await lastStep();
    await one.getByRole('group', { name: 'Arbitrary choice at LOCATE-3' }).getByRole('radio').nth(1).check();
    await page.waitForFunction(([text, scenario]) => {
        const rows = document.querySelectorAll(`ssbroute-case[scenario="${scenario}"] tr[data-rule]`);
        return [...rows].at(-1)?.textContent !== text;
    }, [before, 'case-LOCATE-3']);
    assert.notEqual(await lastStep(), before);
    await close();
});

test('a case opens in the playground with its scenario', options, async () => {
    const { page, errors, close } = await open('');
    await run(page);
    await page.getByRole('link', { name: 'Open in the playground' }).click();
    await page.getByLabel('To service').waitFor();
    assert.equal(await page.getByLabel('To service').inputValue(), 'orderparts');
    assert.deepEqual(errors, []);
    await close();
});

test('a golden case that is named leads to where it runs', options, async () => {
    const { page, errors, close } = await open('implementers/corpus/');
    const one = page.getByRole('link', { name: 'outgoing-two-databases' }).first();
    const { title } = corpus.get('choices/databases/outgoing-two-databases');
    await one.click();
    await page.getByRole('status').getByText(title).waitFor();
    assert.deepEqual(errors, []);
    await close();
});

test("a golden file's page has its JSON, and a case's id opens that case", options, async () => {
    const { page, close } = await openPage(browser, server.origin);
    await page.goto(`${server.origin}/source/golden/errata/c-1.json/`);
    const shown = page.locator('article pre');
    assert.deepEqual(JSON.parse(await shown.textContent()), JSON.parse(readFileSync(new URL('../../../golden/errata/c-1.json', import.meta.url))));
    await shown.getByRole('link', { name: 'outgoing-service-absent' }).click();
    await page.getByText(corpus.get('errata/c-1/outgoing-service-absent').title).waitFor();
    await close();
});

test('the first screen says what this is, and has a way in for each reader and a live outcome', options, async () => {
    const { page, close } = await open('', { viewport: { width: 1440, height: 900 } });
    await page.locator('ssbroute-case[ready]').waitFor();
    for (const text of ['is an executable specification', 'For implementers', 'For reviewers', 'For DBAs', 'Delayed']) {
        const { y, height } = await page.getByText(text).first().boundingBox();
        assert.ok(y + height <= 900, text);
    }
    await close();
});

test('each erratum opens in the playground', options, async () => {
    const { page, errors, close } = await open('specification/errata/');
    const links = page.getByText('Open in the playground:');
    assert.equal(await links.count(), await page.locator('h3[id^="C-"]').count());
    await links.first().getByRole('link').click();
    await page.getByRole('list', { name: 'Contested' }).getByText('Dropped').waitFor();
    assert.deepEqual(errors, []);
    await close();
});

test('the example of MATCH-3 shows its arbitrary pick', options, async () => {
    const { page, close } = await open('specification/finding-matching-routes/#MATCH-3');
    const pick = page.locator('ssbroute-case[about="MATCH-3"][ready]').getByRole('group', { name: 'Arbitrary choice at MATCH-3' });
    await pick.waitFor();
    assert.ok((await pick.getByRole('radio').count()) > 1);
    await close();
});

test('a script that breaks a rule about definitions is told so, until it is mended', options, async () => {
    const { page, errors, close } = await open('specification/route-definitions/');
    const one = page.locator('ssbroute-script[code="script-DEFINE-6"]');
    await one.getByRole('button').click();
    await one.getByText('DEFINE-6').waitFor();
    await one.getByRole('textbox').fill("USE Sales;\nCREATE ROUTE Parts WITH ADDRESS = 'TCP://parts.example:4022';");
    await one.getByText('No problems found in this script.').waitFor();
    assert.deepEqual(errors, []);
    await close();
});

test('without script a page says what the case permits, and shows its scenario', options, async () => {
    const { page, close } = await open('', { javaScriptEnabled: false });
    const text = await page.locator('ssbroute-case').textContent();
    assert.match(text, /Permitted: Delayed\./);
    assert.match(text, /Enable JavaScript/);
    assert.match(text, /Contested: Dropped, if absent-service-outgoing is drop\./);
    assert.match(await page.locator('details.scenario code').textContent(), /"to_service_name": "orderparts"/);
    await close();
});

test('without WebAssembly a page says so, and keeps what it said', options, async () => {
    const { page, close } = await openPage(browser, server.origin);
    await page.addInitScript(() => delete globalThis.WebAssembly);
    await page.goto(`${server.origin}/`);
    await page.locator('ssbroute-case').scrollIntoViewIfNeeded();
    await page.locator('.case-failure').waitFor();
    const text = await page.locator('ssbroute-case').textContent();
    assert.match(text, /cannot run here/);
    assert.match(text, /Permitted: Delayed\./);
    await close();
});

/** The page loses input until its search is ready, and it listens to keys, not to a value that is set. */
async function searchFor(page, words, result) {
    const search = page.getByRole('textbox', { name: 'Search' });
    for (let tries = 0; tries < 20 && !(await result.isVisible()); tries += 1) {
        await search.clear();
        await search.pressSequentially(words);
        await result.waitFor({ timeout: 3_000 }).catch(() => undefined);
    }
}

test('a search for a rule id finds that rule first', options, async () => {
    const { page, close } = await open('', { searches: true });
    const links = page.locator('.md-search-result__link');
    for (const id of ['MATCH-3', 'CHOOSE-0', 'LOOP-1', 'DEFINE-1']) {
        await searchFor(page, id, links.and(page.locator(`[href$="#${id}"]`)).first());
        // Results are grouped: a link to the page, and then its best section.
        const first = page.locator('.md-search-result__item').first();
        assert.match(await first.locator('[href*="#"] h1').first().textContent(), new RegExp(`^${id}: `, 'u'));
    }
    await close();
});

test('the search finds what one has read elsewhere, without network', options, async () => {
    const { page, foreign, close } = await open('', { searches: true });
    for (const [words, place] of [
        ['transmission_queue', 'guide/'],
        ['sys.transmission_queue', 'guide/'],
        ['case sensitive', 'specification/routing-process/?h=case+sensitive#NAME-1'],
    ]) {
        const found = page.locator(`.md-search-result__link[href*="${place}"]`).first();
        await searchFor(page, words, found);
        assert.ok(await found.isVisible(), words);
    }
    assert.deepEqual(foreign, []);
    await close();
});

test("the playground's link for a rule or a reading opens its entry", options, async () => {
    const { page, goTo, close } = await open('');
    for (const id of ['MATCH-2', 'dynamic-routing-order']) {
        await goTo('playground/#case=errata/c-10/outgoing-local-service');
        await page.getByRole('button', { name: id, exact: true }).first().click();
        await page.getByRole('link', { name: `Code, cases and tests for ${id}` }).click();
        await page.locator(':is(h2, h3):target', { hasText: id }).waitFor();
    }
    await close();
});

test('a case that is loading does not ask for JavaScript', options, async () => {
    const { page, close } = await openPage(browser, server.origin);
    await page.route('**/ssbroute.wasm', () => undefined);
    await page.goto(`${server.origin}/`, { waitUntil: 'domcontentloaded' });
    const text = await page.locator('ssbroute-case').innerText();
    assert.match(text, /Permitted: Delayed\./u);
    assert.doesNotMatch(text, /Enable JavaScript/u);
    await close();
});

test('the diagrams of cases fit their frames at 1280 pixels', options, async () => {
    const { page, close } = await open('specification/finding-matching-routes/', { viewport: { width: 1280, height: 800 } });
    await run(page);
    const overflows = await page.locator('.case-picture').evaluateAll((frames) => frames.map((frame) => frame.scrollWidth > frame.clientWidth));
    assert.deepEqual(new Set(overflows), new Set([false]));
    await close();
});
