// What the page shows, as one value: a scenario; the readings that are not at their preferred answers; what is assumed beyond them
// to see a contested outcome; what is picked at the choices that the documents grant. A share link may add `beside`, what is known of
// the server apart from its tables, and `isAsking`, if it has no message yet. `pickedAt` is the time for which an outcome or a choice
// was selected, because a route that expires later would invalidate the picks.

export const begin = (scenario, title = null) => ({
    scenario,
    readings: {},
    assumed: {},
    picks: [],
    pickedAt: undefined,
    title,
    beside: {},
    isAsking: false,
});

/** A golden case to start from. */
export const beginWith = ({ id, title, scenario }) => begin(scenario, `${id.slice(0, id.lastIndexOf('/'))}: ${title}`);

/** The title and the choices of one scenario may not apply to another. */
export const withScenario = (state, scenario) => ({ ...state, scenario, title: null, assumed: {}, picks: [], pickedAt: undefined });

export const withMessage = (state, scenario) => ({
    ...withScenario(state, scenario),
    isAsking: state.isAsking && scenario.message.to_service_name === '',
});

export function withReading(state, { id, answers }, answer) {
    const { [id]: _, ...others } = readingsOfWay(state);
    const preferred = answers.find((one) => one.preferred).answer;
    const readings = answer === preferred ? others : { ...others, [id]: answer };
    return { ...state, readings, assumed: {}, picks: [], pickedAt: undefined };
}

/** Chooses the answers that the selected outcome assumes, so that they outlast an edit. `known` lists all readings. */
export const withAssumedReadings = (state, known) =>
    known.filter(({ id }) => id in state.assumed).reduce((next, reading) => withReading(next, reading, state.assumed[reading.id]), state);

/** Another alternative at a choice. Behind it the way is a new one. */
export const withPick = (state, way, choice, pick) => ({
    ...state,
    picks: [...way.choices.slice(0, choice).map((one) => one.pick), pick],
});

export const withWay = (state, { assumed, picks }) => ({ ...state, assumed, picks });

export const isNow = (text) => text?.trim().toLowerCase() === 'now';

/**
 * The state as it is decided, exported and shared. A scenario with a lifetime needs a time, which is `today` unless the user entered one
 * or selected an outcome. The word "now" stands for that time in any field.
 */
export function withDefaultTime(state, today) {
    const { now: entered, instance, message } = state.scenario;
    const hasLifetime = instance.databases.some(({ routes }) => routes?.some(({ lifetime }) => lifetime));
    if (!hasLifetime && !isNow(entered) && !isNow(message?.conversation_begun_at)) return state;
    const current = state.pickedAt ?? today;
    const now = isNow(entered) ? current : (entered ?? current);
    const resolved = (owner, member) => (isNow(owner?.[member]) ? { ...owner, [member]: now } : owner);
    const databases = instance.databases.map((one) => (one.routes ? { ...one, routes: one.routes.map((route) => resolved(route, 'lifetime')) } : one));
    return { ...state, scenario: { ...state.scenario, now, instance: { ...instance, databases }, message: resolved(message, 'conversation_begun_at') } };
}

/** The readings along the way that is shown. */
export const readingsOfWay = ({ readings, assumed }) => ({ ...readings, ...assumed });
