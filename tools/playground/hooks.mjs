// Hooks that keep the answer, the background checks, the URL and the dialogs in sync with the state.
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { fragmentOf } from './share.mjs';

/** In milliseconds. If an answer takes longer than this, the next one waits for an equally long pause in typing. */
const slowAnswerMs = 300;
/** In milliseconds. Background checks start after this long without a change. */
const idleMs = 150;

/**
 * Returns {given, of}, where `given` is `answer(of)`. The answer is computed after the change has been rendered, so
 * that typing stays responsive. Until then, `of` is the previous state.
 */
export function useAnswer({ present: state, subject }, answer) {
    const [answered, setAnswered] = useState(() => ({ given: answer(state), of: state }));
    const lastDuration = useRef(0);
    useEffect(() => {
        if (answered.of === state) return undefined;
        const find = () => {
            const start = performance.now();
            const given = answer(state);
            lastDuration.current = performance.now() - start;
            setAnswered({ given, of: state });
        };
        const isTyping = subject !== null;
        const timer = setTimeout(find, isTyping && lastDuration.current > slowAnswerMs ? lastDuration.current : 0);
        return () => clearTimeout(timer);
    }, [state]);
    return answered;
}

/**
 * Once the answer `given` is ready and typing has paused, calls `find` on each item of `asked` and concatenates the lists.
 * Yields to the browser between calls.
 */
export function useBackgroundQuery(given, asked, find) {
    const [found, setFound] = useState([]);
    useEffect(() => {
        let isCurrent = true;
        const ask = async () => {
            const all = [];
            for (const one of asked) {
                all.push(...find(one));
                await new Promise((done) => setTimeout(done));
                if (!isCurrent) return;
            }
            setFound(all);
        };
        const timer = setTimeout(ask, idleMs);
        return () => {
            clearTimeout(timer);
            isCurrent = false;
        };
    }, [given]);
    return found;
}

/**
 * Keeps the explorer's state in the URL fragment while that view is shown, as `timed`, so that a bookmark or link has the same
 * outcome. The history entry always has the state as it was typed, for a reload. Scripts can contain passwords, so files stay out of both.
 * A link to a diagnosis stays in the fragment until something is changed, and in the history entry while a file from it is listed.
 */
export function useAddress({ view, decision: { present: state }, estate: { present: estate }, linked }, timed, onNavigate) {
    const written = useRef(null);
    const seen = useRef(location.hash);
    useEffect(() => {
        let isCurrent = true;
        Promise.all([state, timed].map(fragmentOf)).then(([fragment, timedFragment]) => {
            // The browser changes the address before it fires `hashchange`, so a new link may be waiting there.
            if (!isCurrent || location.hash !== seen.current) return;
            const isListed = linked?.estate.files.some(({ content }) => estate.files.some((file) => file.content === content));
            written.current = { decision: timedFragment, estate: estate === linked?.estate ? linked.fragment : '' }[view];
            history.replaceState({ fragment, title: state.title, link: isListed ? linked.fragment : '' }, '', written.current || '#');
            seen.current = location.hash;
        });
        return () => (isCurrent = false);
    }, [view, timed, estate]);
    useEffect(() => {
        const arrived = () => {
            seen.current = location.hash;
            if (location.hash !== written.current) onNavigate();
        };
        addEventListener('hashchange', arrived);
        return () => removeEventListener('hashchange', arrived);
    }, []);
}

/** Returns a ref for an element that stays in place on the screen while it has the focus, even if the content above it changes height. */
export function useSteadyPane() {
    const pane = useRef(null);
    useLayoutEffect(() => {
        const element = pane.current;
        let top = element.offsetTop;
        const resized = new ResizeObserver(() => {
            if (element.contains(document.activeElement)) scrollBy(0, element.offsetTop - top);
            top = element.offsetTop;
        });
        resized.observe(document.body);
        return () => resized.disconnect();
    }, []);
    return pane;
}

/** Handles events wherever they happen, even if no element has the focus. `handlers` always has the same event types. */
export function useWindowEvents(handlers, options = {}) {
    const latest = useRef(null);
    latest.current = handlers;
    useLayoutEffect(() => {
        const listening = new AbortController();
        for (const type of Object.keys(handlers)) addEventListener(type, (event) => latest.current[type](event), { ...options, signal: listening.signal });
        return () => listening.abort();
    }, []);
}

/** Makes the browser ask before the page is closed or reloaded. */
export function useUnloadWarning(isNeeded) {
    useWindowEvents({ beforeunload: (event) => isNeeded && event.preventDefault() });
}

/** After a button with `data-removes` has acted, another control is under the pointer. This ignores the rest of a double click. */
export function useSingleRemoval() {
    const hasRemoved = useRef(false);
    const handle = (event) => {
        if (event.detail <= 1) hasRemoved.current = event.target.closest('[data-removes]') !== null;
        if (event.detail <= 1 || !hasRemoved.current) return;
        event.preventDefault();
        event.stopPropagation();
    };
    useWindowEvents({ mousedown: handle, click: handle }, { capture: true });
}

export function useTheme() {
    const [theme, setTheme] = useState(() => (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'));
    useEffect(() => {
        document.documentElement.dataset.theme = theme;
    }, [theme]);
    return [theme, () => setTheme(theme === 'dark' ? 'light' : 'dark')];
}

/**
 * Tracks the open dialog: null, or {kind, key, ...}. Each opening gets a new key, because the previous dialog's close
 * event may still be pending.
 */
export function useOpen() {
    const [open, setOpen] = useState(null);
    const openings = useRef(0);
    const show = (dialog) => setOpen({ ...dialog, key: (openings.current += 1) });
    return [open, show, () => setOpen(null)];
}
