// Hooks that keep the answer, the background checks, the URL and the dialogs in sync with the state.
import { useEffect, useRef, useState } from 'preact/hooks';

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
 * Once the answer is ready and typing has paused, calls `find` on each item of `asked` and concatenates the lists.
 * Yields to the browser between calls.
 */
export function useBackgroundQuery({ given, of }, asked, find) {
    const [found, setFound] = useState([]);
    useEffect(() => {
        if (given.problem) return undefined;
        let isCurrent = true;
        const ask = async () => {
            const all = [];
            for (const one of asked) {
                all.push(...find(one, of, given));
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

/** Keeps the state in the URL fragment, so that a bookmark, reload or link restores it. */
export function useAddress(state, fragmentOf, onNavigate) {
    const written = useRef(null);
    useEffect(() => {
        let isCurrent = true;
        fragmentOf(state).then((fragment) => {
            if (!isCurrent) return;
            written.current = fragment;
            history.replaceState(null, '', fragment || '#');
        });
        return () => (isCurrent = false);
    }, [state]);
    useEffect(() => {
        const arrived = () => {
            if (location.hash !== written.current) onNavigate();
        };
        addEventListener('hashchange', arrived);
        return () => removeEventListener('hashchange', arrived);
    }, []);
}

/** Makes the browser ask before the page is closed or reloaded. */
export function useUnloadWarning(isNeeded) {
    useEffect(() => {
        const warn = (event) => isNeeded && event.preventDefault();
        addEventListener('beforeunload', warn);
        return () => removeEventListener('beforeunload', warn);
    }, [isNeeded]);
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
