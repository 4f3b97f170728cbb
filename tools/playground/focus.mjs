// Moves the focus to an element of the page.
import { stepsOf } from './pointer.mjs';
import { databasesOf, routesOf } from './scenario.mjs';
import { gridId } from './tables.mjs';

function goToCell(index, row, key) {
    document.getElementById(gridId(index))?.dispatchEvent(new CustomEvent('focuscell', { detail: { row, key } }));
}

export function goToRoute(scenario, { database, route }) {
    const index = databasesOf(scenario).findIndex(({ name }) => name === database);
    // A finding can outlast its database by a moment.
    if (index < 0) return;
    const row = routesOf(databasesOf(scenario)[index]).findIndex(({ name }) => name === route);
    goToCell(index, Math.max(0, row), 'name');
}

/** Focuses the control for an option's name or a JSON pointer, or for the pointer's nearest ancestor that has one. */
export function goToPlace(where) {
    const [, , database, routes, row, column] = stepsOf(where);
    if (routes === 'routes' && row !== undefined) return goToCell(Number(database), Number(row), column);
    const parts = where.split('/');
    const around = parts.map((_, index) => parts.slice(0, parts.length - index).join('/')).filter((place) => place !== '');
    const control = around.map((place) => document.querySelector(`[data-place="${CSS.escape(place)}"]`)).find(Boolean);
    control?.closest('details')?.setAttribute('open', '');
    (control ?? document.querySelector('[data-place^="/instance/databases"]'))?.focus();
}

/** The fragment holds the state, so a jump within the page must not change it. */
export function goToAnswer(event) {
    event.preventDefault();
    const answer = document.getElementById('answer');
    answer.scrollIntoView();
    answer.focus({ preventScroll: true });
}
