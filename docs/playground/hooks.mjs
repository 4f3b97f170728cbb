// What the page keeps in step with its state: the answer, what is found out after it, the address, and what is open on top.
import { useEffect, useRef, useState } from 'preact/hooks';

/** In milliseconds. An answer that takes longer waits until nobody types for as long. */
const longAnswer = 300;
/** So long nobody has typed when the page goes on to find out more. */
const quiet = 150;

/**
 * {given, of}: what `answer` gives for the state `of`. It is found right after a change was shown, so that typing is not held up; until then
 * `of` is not the state.
 */
export function useAnswer({ present: state, subject }, answer) {
    const [answered, setAnswered] = useState(() => ({ given: answer(state), of: state }));
    const taken = useRef(0);
    useEffect(() => {
        if (answered.of === state) return undefined;
        const find = () => {
            const begun = performance.now();
            const given = answer(state);
            taken.current = performance.now() - begun;
            setAnswered({ given, of: state });
        };
        const isTyping = subject !== null;
        const timer = setTimeout(find, isTyping && taken.current > longAnswer ? taken.current : 0);
        return () => clearTimeout(timer);
    }, [state]);
    return answered;
}

/** What the page finds out when it has answered and nobody types: `find` is asked for each of `asked` in turn, and gives a list. */
export function useAfterwards({ given, of }, asked, find) {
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
        const timer = setTimeout(ask, quiet);
        return () => {
            clearTimeout(timer);
            isCurrent = false;
        };
    }, [given]);
    return found;
}

/** The address follows the state, so that a bookmark, a reload and a link bring it back. */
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
 * What is open on top: null, or {kind, key, ...}. Each opening is a dialog of its own, for the last one may not have told yet that it
 * was closed.
 */
export function useOpen() {
    const [open, setOpen] = useState(null);
    const openings = useRef(0);
    const show = (dialog) => setOpen({ ...dialog, key: (openings.current += 1) });
    return [open, show, () => setOpen(null)];
}
