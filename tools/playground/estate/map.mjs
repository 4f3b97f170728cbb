// The library's map, with each hop as a button that opens its routing decision.
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { Enlarge, SaveButton } from '../controls.mjs';
import { Dialog } from '../fields.mjs';
import { html } from '../html.mjs';
import { WayView } from '../picture.mjs';
import { begin, withPick } from '../state.mjs';

function HopDialog({ ssbroute, title, decision, onExplore, onClose }) {
    const [state, setState] = useState({ ...begin(decision.scenario, title), picks: decision.picks });
    const [linked, onLink] = useState(null);
    const { scenario, picks } = state;
    const [way, picture] = useMemo(() => [ssbroute.follow(scenario, { picks }), ssbroute.picture(scenario, { picks })], [state]);
    return html`<${Dialog} title=${title} onClose=${onClose} wide>
        ${scenario.message.sent_by === 'target' &&
        !scenario.message.to_broker_instance &&
        html`<p class="assumed">A real reply carries the initiator’s broker identifier. The files do not give it, so these steps may differ from the map.</p>`}
        <${WayView} ...${{ way, picture, linked, onLink }} onPick=${(choice, pick) => setState(withPick(state, way, choice, pick))} />
        <footer><button type="button" onClick=${() => onExplore(state)}>Edit a copy of these routes</button></footer>
    <//>`;
}

/** `where` repeats the question that produced the map, with more options. */
export function MapView({ ssbroute, map, where, onExplore }) {
    const frame = useRef(null);
    const [opened, setOpened] = useState(null);
    useLayoutEffect(() => {
        const svg = document.importNode(new DOMParser().parseFromString(map, 'image/svg+xml').documentElement, true);
        svg.setAttribute('role', 'group');
        svg.style.setProperty('--natural-width', `${svg.viewBox.baseVal.width}px`);
        for (const hop of svg.querySelectorAll('.hop')) {
            hop.setAttribute('role', 'button');
            hop.setAttribute('tabindex', '0');
        }
        frame.current.replaceChildren(svg);
    }, [map]);
    const selected = (event) => {
        const hop = event.target.closest('.hop');
        if (!hop || (event.type === 'keydown' && !['Enter', ' '].includes(event.key))) return;
        event.preventDefault();
        const { decision } = where({ decision: { answer: Number(hop.dataset.answer), hop: Number(hop.dataset.hop) } });
        setOpened({ key: event.timeStamp, title: `Routing decision on ${decision.server}`, decision });
    };
    const save = (format, label) => html`<${SaveButton} name=${`map.${format}`} content=${() => where({ map: format }).map}>${label}<//>`;
    return html`<${Enlarge} />
        <div ref=${frame} class="frame map" role="group" aria-label="Map" tabindex="0" onClick=${selected} onKeyDown=${selected}></div>
        <div class="bar aside">
            <p>Select a hop to see its routing decision step by step.</p>
            <div class="tools">Save as ${save('svg', 'SVG')} ${save('mmd', 'Mermaid')} ${save('dot', 'Graphviz')}</div>
        </div>
        ${opened && html`<${HopDialog} ...${{ ssbroute, onExplore, ...opened }} onClose=${() => setOpened(null)} />`}`;
}
