// Starts the page: from the link that led here, or else from the examples.
import { render } from 'preact';
import * as ssbroute from 'ssbroute';
import { soundState } from './answering.mjs';
import { App } from './app.mjs';
import { namedCase } from './corpus.mjs';
import { exampleFiles } from './estate/example.mjs';
import { emptyEstate, withFiles } from './estate/state.mjs';
import { html } from './html.mjs';
import { estateOf, stateOf } from './share.mjs';
import { begin, beginWith } from './state.mjs';
import { today } from './values.mjs';

const first = 'examples/2-network-route-to-a-specific-service/outgoing-order-parts';

const corpus = await (await fetch('corpus.json')).json();
const places = await (await fetch('places.json')).json();
const example = namedCase(corpus, first);
const catalogue = ssbroute.rules();

/** The {view, state} that a fragment holds, with `linked` for an estate; null if it holds none. */
async function read(fragment) {
    const named = namedCase(corpus, fragment);
    if (named) return { view: 'decision', state: beginWith(named) };
    const estate = await estateOf(fragment);
    if (estate) return { view: 'estate', state: estate, linked: { fragment, estate } };
    const state = await stateOf(fragment);
    return state && { view: 'decision', state: soundState(ssbroute, state, catalogue.readings, today()) };
}

async function arrive() {
    const { hash } = location;
    const arrived = await read(hash).catch(() => Promise.reject(new Error('This link is damaged.')));
    if (!arrived && hash.startsWith('#case=')) throw new Error(`There is no case named “${decodeURIComponent(hash).slice('#case='.length)}”.`);
    return arrived;
}

/** The explorer's state and the opened link from before a reload, as useAddress saved them. */
async function restored() {
    const { fragment = '', title, link = '' } = history.state ?? {};
    const [decision, estate] = await Promise.all([fragment, link].map((one) => read(one).catch(() => null)));
    return { ...(decision && { decision: { ...decision.state, title } }), ...(estate && { estate: estate.state, linked: estate.linked }) };
}

const saved = await restored();
const start = {
    view: 'estate',
    estate: withFiles(emptyEstate, exampleFiles),
    decision: begin(example.scenario, 'Microsoft’s routing example 2: a network route to a specific service'),
    ...(await arrive().then(
        (arrived) => arrived && { view: arrived.view, [arrived.view]: arrived.state, linked: arrived.linked },
        ({ message }) => ({ notice: `${message} The page shows an example instead.` }),
    )),
    ...saved,
};
const place = document.getElementById('page');
place.replaceChildren();
render(html`<${App} ...${{ ssbroute, catalogue, places, corpus, start, arrive }} />`, place);
