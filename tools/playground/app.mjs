// The page: two views, each with its own state and undo history, and the dialogs on top.
import { useMemo, useReducer, useRef } from 'preact/hooks';
import { DecisionView } from './decision-view.mjs';
import { CasesDialog, TextDialog } from './dialogs.mjs';
import { useIntake } from './estate/intake.mjs';
import { ReplaceDialog } from './estate/replace-dialog.mjs';
import { replacementsFor } from './estate/replacing.mjs';
import { hasUnsavedText, withFiles, withoutExample } from './estate/state.mjs';
import { EstateView } from './estate/view.mjs';
import { canRedo, canUndo, change, begin as historyOf, endStep, redo, undo } from './history.mjs';
import { useAddress, useOpen, useSingleRemoval, useTheme, useUnloadWarning, useWindowEvents } from './hooks.mjs';
import { html } from './html.mjs';
import { linkToDecision, linkToEstate } from './links.mjs';
import { RuleDialog, Rules } from './rules.mjs';
import { beginWith, withDefaultTime } from './state.mjs';
import { today } from './values.mjs';

const views = {
    estate: { tab: 'Diagnose servers', heading: 'Why is my Service Broker message stuck?' },
    decision: { tab: 'Explore the rules', heading: 'How does Service Broker choose a route?' },
};

const steps = {
    show: (history) => history,
    change: (history, { state, subject }) => change(history, state, subject),
    endStep,
    undo: (history) => (canUndo(history) ? undo(history) : history),
    redo: (history) => (canRedo(history) ? redo(history) : history),
};

/** An action applies to the view that it names, or to the current one, and shows that view. */
function reduce(page, { view = page.view, notice = '', linked = page.linked, ...action }) {
    return { ...page, view, linked, notice: action.type === 'endStep' ? page.notice : notice, [view]: steps[action.type](page[view], action) };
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

/** `start` is {view, notice, estate, decision, linked}. `arrive` returns the {view, state, linked} that the address holds, or rejects with a message for the user. */
export function App({ ssbroute, catalogue, places, corpus, start, arrive }) {
    const [page, dispatch] = useReducer(reduce, { ...start, estate: historyOf(start.estate), decision: historyOf(start.decision) });
    const { view, notice, [view]: past } = page;
    const [open, openDialog, close] = useOpen();
    // A link has the time and the diagnosis that the page shows, however long ago they were computed.
    const timed = useMemo(() => withDefaultTime(page.decision.present, today()), [page.decision.present, view]);
    const diagnosed = useRef(null);
    const rules = useMemo(
        () => ({
            places,
            titles: Object.fromEntries([...catalogue.rules.map(({ id }) => [id, places[id].title]), ...catalogue.readings.map(({ id, text }) => [id, text])]),
            texts: new Map(catalogue.rules.map(({ id, text }) => [id, text])),
            open: (id) => openDialog({ kind: 'rule', rule: [...catalogue.rules, ...catalogue.readings].find((one) => one.id === id) }),
        }),
        [],
    );

    const notify = (text) => dispatch({ type: 'show', notice: text });
    const onChange = (state, subject = null, text = '') => dispatch({ type: 'change', view, state, subject, notice: text });
    const onText = (text) => openDialog({ kind: 'text', ...text });
    const onExplore = (state) => {
        dispatch({ type: 'change', view: 'decision', state });
        close();
    };
    useAddress(page, timed, () =>
        arrive().then(
            (arrived) => arrived && dispatch({ type: 'change', ...arrived }),
            ({ message }) => notify(`${message} Nothing was changed.`),
        ),
    );
    // The intake belongs to the page: its text outlasts the view, and files can be dropped anywhere.
    const onFiles = (state) => {
        dispatch({ type: 'change', view: 'estate', state });
        close();
    };
    const ownEstate = withoutExample(page.estate.present);
    const intake = useIntake((files) => {
        if (replacementsFor(ownEstate, files).length > 0) openDialog({ kind: 'replace', files });
        else onFiles(withFiles(ownEstate, files));
    });
    useUnloadWarning(hasUnsavedText(page.estate.present, page.linked?.estate) || intake.text.trim() !== '');
    const share = async () => {
        const { fragment, note, refusal } = await (view === 'estate' ? linkToEstate(ssbroute, past.present, diagnosed.current) : linkToDecision(timed));
        if (refusal) notify(refusal);
        else onText({ title: 'Share link', text: new URL(fragment, location.href).href, note });
    };
    const shortcuts = (event) => {
        const key = event.key?.toLowerCase();
        if (!(event.ctrlKey || event.metaKey) || event.target.closest('textarea, input, dialog') || !['z', 'y'].includes(key)) return;
        event.preventDefault();
        dispatch({ type: key === 'y' || event.shiftKey ? 'redo' : 'undo' });
    };
    useWindowEvents({
        keydown: shortcuts,
        // A field reports a change when its value has been entered.
        change: () => dispatch({ type: 'endStep' }),
        ...Object.fromEntries(['dragover', 'dragleave', 'drop'].map((type) => [type, intake.onDrag])),
    });
    useSingleRemoval();

    return html`<${Rules.Provider} value=${rules}><div class="page" data-dragging=${intake.isDragging}>
        <${Top} ...${{ view, past, dispatch }} onCases=${() => openDialog({ kind: 'cases' })} onLink=${share} />
        <main class=${`${view}-view`}>
            <div class="lead">
                <h1>${views[view].heading}</h1>
                <p role="status" class=${notice ? 'wrong' : 'aside'}>${notice || past.present.title || 'Everything runs in your browser. Nothing is uploaded.'}</p>
            </div>
            ${view === 'estate'
                ? html`<${EstateView} ...${{ ssbroute, past, intake, diagnosed, onChange, onExplore }} />`
                : html`<${DecisionView} ...${{ ssbroute, catalogue, past, timed, onChange, onText }} />`}
        </main>
        ${open?.kind === 'cases' && html`<${CasesDialog} key=${open.key} corpus=${corpus} onLoad=${(one) => onExplore(beginWith(one))} onClose=${close} />`}
        ${open?.kind === 'rule' && html`<${RuleDialog} key=${open.key} rule=${open.rule} onClose=${close} />`}
        ${open?.kind === 'replace' && html`<${ReplaceDialog} key=${open.key} estate=${ownEstate} added=${open.files} onChange=${onFiles} onClose=${close} />`}
        ${open?.kind === 'text' && html`<${TextDialog} ...${open} onClose=${close} />`}
    </div><//>`;
}
