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
    const { [id]: _, ...others } = state.readings;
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

/** A scenario with a lifetime needs `now`. If the user left it empty, the state is decided and exported with `today`. */
export function withDefaultTime(state, today) {
    const { scenario } = state;
    const hasLifetime = scenario.instance.databases.some(({ routes }) => routes?.some(({ lifetime }) => lifetime));
    return hasLifetime ? { ...state, scenario: { ...scenario, now: scenario.now ?? today } } : state;
}

/** The readings along the way that is shown. */
export const readingsOfWay = ({ readings, assumed }) => ({ ...readings, ...assumed });
