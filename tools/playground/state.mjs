// What the page shows, as one value: a scenario; the readings that are not at their preferred answers; what is assumed beyond them
// to see a contested outcome; what is picked at the choices that the documents grant. A share link may add `beside`, what is known of
// the server apart from its tables, and `isAsking`, if it has no message yet.

export const begin = (scenario, title = null) => ({
    scenario,
    readings: {},
    assumed: {},
    picks: [],
    title,
    beside: {},
    isAsking: false,
});

/** A golden case to start from. */
export const beginWith = ({ id, title, scenario }) => begin(scenario, `${id.slice(0, id.lastIndexOf('/'))}: ${title}`);

/** The title and the choices of one scenario may not apply to another. */
export const withScenario = (state, scenario) => ({ ...state, scenario, title: null, assumed: {}, picks: [] });

export const withMessage = (state, scenario) => ({
    ...withScenario(state, scenario),
    isAsking: state.isAsking && scenario.message.to_service_name === '',
});

export function withReading(state, { id, answers }, answer) {
    const { [id]: _, ...others } = readingsOfWay(state);
    const preferred = answers.find((one) => one.preferred).answer;
    const readings = answer === preferred ? others : { ...others, [id]: answer };
    return { ...state, readings, assumed: {}, picks: [] };
}

/** Another alternative at a choice. Behind it the way is a new one. */
export const withPick = (state, way, choice, pick) => ({
    ...state,
    picks: [...way.choices.slice(0, choice).map((one) => one.pick), pick],
});

export const withWay = (state, { assumed, picks }) => ({ ...state, assumed, picks });

export const isNow = (text) => text?.trim().toLowerCase() === 'now';

/**
 * The state as it is decided, exported and shared. A scenario with a lifetime needs a time, which is `today` unless the user entered one.
 * The word "now" stands for that time in any field.
 */
export function withDefaultTime(state, today) {
    const { now: entered, instance, message } = state.scenario;
    const hasLifetime = instance.databases.some(({ routes }) => routes?.some(({ lifetime }) => lifetime));
    if (!hasLifetime && !isNow(entered) && !isNow(message?.conversation_begun_at)) return state;
    const now = isNow(entered) ? today : (entered ?? today);
    const resolved = (owner, member) => (isNow(owner?.[member]) ? { ...owner, [member]: now } : owner);
    const databases = instance.databases.map((one) => (one.routes ? { ...one, routes: one.routes.map((route) => resolved(route, 'lifetime')) } : one));
    return { ...state, scenario: { ...state.scenario, now, instance: { ...instance, databases }, message: resolved(message, 'conversation_begun_at') } };
}

/** The readings along the way that is shown. */
export const readingsOfWay = ({ readings, assumed }) => ({ ...readings, ...assumed });
