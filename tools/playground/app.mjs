// The page: two views, each with its own state and undo history, and the dialogs on top.
import { useMemo, useReducer } from 'preact/hooks';
import { DecisionView } from './decision-view.mjs';
import { CasesDialog, TextDialog } from './dialogs.mjs';
import { hasUnsavedText } from './estate/state.mjs';
import { EstateView } from './estate/view.mjs';
import { canRedo, canUndo, change, begin as historyOf, redo, undo } from './history.mjs';
import { useAddress, useOpen, useTheme, useUnloadWarning } from './hooks.mjs';
import { html } from './html.mjs';
import { RuleDialog, Rules } from './rules.mjs';
import { fragmentOf, fragmentOfEstate } from './share.mjs';
import { beginWith } from './state.mjs';

const views = {
    estate: { tab: 'Diagnose servers', heading: 'Why is my Service Broker message stuck?', fragmentOf: fragmentOfEstate },
    decision: { tab: 'Explore the rules', heading: 'How does Service Broker choose a route?', fragmentOf },
};

const steps = {
    show: (history) => history,
    change: (history, { state, subject }) => change(history, state, subject),
    undo: (history) => (canUndo(history) ? undo(history) : history),
    redo: (history) => (canRedo(history) ? redo(history) : history),
};

/** An action applies to the view that it names, or to the current one, and shows that view. */
function reduce(page, { view = page.view, notice = '', ...action }) {
    return { ...page, view, notice, [view]: steps[action.type](page[view], action) };
}

function Top({ view, past, dispatch, onCases, onLink }) {
    const [theme, toggleTheme] = useTheme();
    const isServed = location.protocol !== 'file:';
    return html`<header class="top">
        <p class="name">${isServed ? html`<a href="../">ssbroute</a>` : 'ssbroute'}</p>
        <nav class="tabs" aria-label="Views">
            ${Object.entries(views).map(
                ([name, { tab }]) => html`<button type="button" aria-current=${name === view} onClick=${() => dispatch({ type: 'show', view: name })}>${tab}</button>`,
            )}
        </nav>
        <div class="tools" role="toolbar" aria-label="Page">
            ${view === 'decision' && html`<button type="button" onClick=${onCases}>Examples and cases</button>`}
            <button type="button" onClick=${onLink}>Share link</button>
            <button type="button" onClick=${() => dispatch({ type: 'undo' })} aria-disabled=${canUndo(past) ? undefined : 'true'}>Undo</button>
            <button type="button" onClick=${() => dispatch({ type: 'redo' })} aria-disabled=${canRedo(past) ? undefined : 'true'}>Redo</button>
            <button type="button" onClick=${toggleTheme} aria-pressed=${theme === 'dark' ? 'true' : 'false'}>Dark</button>
            ${isServed && html`<a class="button" href="index.html" download="ssbroute.html">Save this page</a>`}
        </div>
    </header>`;
}

/** `start` is {view, notice, estate, decision}. `arrive` returns the {view, state} that the address holds, or rejects with a message for the user. */
export function App({ ssbroute, catalogue, titles, corpus, start, arrive }) {
    const [page, dispatch] = useReducer(reduce, { ...start, estate: historyOf(start.estate), decision: historyOf(start.decision) });
    const { view, notice, [view]: past } = page;
    const [open, openDialog, close] = useOpen();
    const rules = useMemo(
        () => ({
            titles: { ...titles, ...Object.fromEntries(catalogue.readings.map(({ id, text }) => [id, text])) },
            texts: new Map(catalogue.rules.map(({ id, text }) => [id, text])),
            open: (id) => openDialog({ kind: 'rule', rule: [...catalogue.rules, ...catalogue.readings].find((one) => one.id === id) }),
        }),
        [],
    );

    const notify = (text) => dispatch({ type: 'show', notice: text });
    const onChange = (state, subject = null) => dispatch({ type: 'change', view, state, subject });
    const onText = (text) => openDialog({ kind: 'text', ...text });
    const onExplore = (state) => {
        dispatch({ type: 'change', view: 'decision', state });
        close();
    };
    useAddress(page, () =>
        arrive().then(
            (arrived) => arrived && dispatch({ type: 'change', ...arrived }),
            ({ message }) => notify(`${message} Nothing was changed.`),
        ),
    );
    useUnloadWarning(hasUnsavedText(page.estate.present));
    const share = async () => {
        const fragment = await views[view].fragmentOf(past.present);
        const note = 'The link itself contains all your input, including any passwords in scripts. Nothing is uploaded.';
        if (fragment === '') notify('These files are too large for a link. Share the files or the saved map instead.');
        else onText({ title: 'Share link', text: new URL(fragment, location.href).href, note });
    };
    const shortcuts = (event) => {
        const key = event.key?.toLowerCase();
        if (!(event.ctrlKey || event.metaKey) || event.target.closest('textarea, input, dialog') || !['z', 'y'].includes(key)) return;
        event.preventDefault();
        dispatch({ type: key === 'y' || event.shiftKey ? 'redo' : 'undo' });
    };

    return html`<${Rules.Provider} value=${rules}><div class="page" onKeyDown=${shortcuts}>
        <${Top} ...${{ view, past, dispatch }} onCases=${() => openDialog({ kind: 'cases' })} onLink=${share} />
        <main class=${`${view}-view`}>
            <div class="lead">
                <h1>${views[view].heading}</h1>
                <p role="status" class=${notice ? 'wrong' : 'aside'}>${notice || past.present.title || 'Everything runs in your browser. Nothing is uploaded.'}</p>
            </div>
            ${view === 'estate'
                ? html`<${EstateView} ...${{ ssbroute, past, onChange, onExplore }} />`
                : html`<${DecisionView} ...${{ ssbroute, catalogue, past, onChange, onText }} />`}
        </main>
        ${open?.kind === 'cases' && html`<${CasesDialog} key=${open.key} corpus=${corpus} onLoad=${(one) => onExplore(beginWith(one))} onClose=${close} />`}
        ${open?.kind === 'rule' && html`<${RuleDialog} key=${open.key} rule=${open.rule} onClose=${close} />`}
        ${open?.kind === 'text' && html`<${TextDialog} ...${open} onClose=${close} />`}
    </div><//>`;
}
