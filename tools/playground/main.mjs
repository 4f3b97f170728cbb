// Starts the page: from the link that led here, or else from the examples.
import { render } from 'preact';
import * as ssbroute from 'ssbroute';
import { soundState } from './answering.mjs';
import { App } from './app.mjs';
import { namedCase } from './corpus.mjs';
import { exampleEstate } from './estate/example.mjs';
import { html } from './html.mjs';
import { estateOf, stateOf } from './share.mjs';
import { begin, beginWith } from './state.mjs';
import { today } from './values.mjs';

const first = 'examples/2-network-route-to-a-specific-service/outgoing-order-parts';

const corpus = await (await fetch('corpus.json')).json();
const titles = await (await fetch('titles.json')).json();
const example = namedCase(corpus, first);
const catalogue = ssbroute.rules();

/** The {view, state} that the address holds; null if it holds none. */
async function arrive() {
    const { hash } = location;
    const named = namedCase(corpus, hash);
    if (named) return { view: 'decision', state: beginWith(named) };
    const estate = await estateOf(hash);
    if (estate) return { view: 'estate', state: estate };
    const state = await stateOf(hash);
    return state && { view: 'decision', state: soundState(ssbroute, state, catalogue.readings, today()) };
}

const start = {
    view: 'estate',
    estate: exampleEstate,
    decision: begin(example.scenario, 'Microsoft’s routing example 2: a network route to a specific service'),
    ...(await arrive().then(
        (arrived) => arrived && { view: arrived.view, [arrived.view]: arrived.state },
        () => ({ notice: 'This link is damaged. The page shows an example instead.' }),
    )),
};
const place = document.getElementById('page');
place.replaceChildren();
render(html`<${App} ...${{ ssbroute, catalogue, titles, corpus, start, arrive }} />`, place);
