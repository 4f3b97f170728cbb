// The diagnosis: the verdict, the map, the messages grouped by cause, and the fix script.
import { useMemo, useRef } from 'preact/hooks';
import { CopyButton, Disclosure, Paged, SaveButton } from '../controls.mjs';
import { Caveats, Diagnostic, hasVerifiedFix } from '../diagnostic.mjs';
import { html } from '../html.mjs';
import { countText, listText } from '../words.mjs';
import { MapView } from './map.mjs';
import { MissingServers } from './missing-server.mjs';

/** Worst first. */
const verdicts = {
    blocked: { label: '✕ Blocked', one: 'The conversation is blocked', many: 'Conversations are blocked' },
    'cannot-tell': { label: '? Cannot tell', one: 'Cannot tell from these files', many: 'Cannot tell from these files' },
    arrives: { label: '✓ Arrives', one: 'The message arrives', many: 'All messages arrive' },
};

const worstVerdict = (answers) => Object.keys(verdicts).find((verdict) => answers.some((answer) => answer.verdict === verdict));

/** The groups with their answers and their original index, blocked ones first. An answer stands for all of its waiting messages. */
function groupsByUrgency({ groups, answers }) {
    const resolved = groups.map((group, index) => {
        const members = group.answers.map((answer) => answers[answer]);
        const waiting = members.reduce((sum, answer) => sum + (answer.waiting?.count ?? 0), 0);
        return { index, answers: members, messages: waiting || group.messages };
    });
    return Object.keys(verdicts).flatMap((verdict) => resolved.filter((group) => worstVerdict(group.answers) === verdict));
}

function Verdict({ answers, isPreview, children }) {
    const verdict = worstVerdict(answers);
    return html`<div class=${`headline bar ${verdict}`}>
        <div role="status">
            <h2>${isPreview && 'With the fix: '}${verdicts[verdict][answers.length === 1 ? 'one' : 'many']}</h2>
            ${isPreview && html`<p>A preview with all verified fixes applied. Your files and servers are unchanged.</p>`}
        </div>
        <div class="tools">${children}</div>
    </div>`;
}

const findingsOf = ({ diagnostics }) => JSON.stringify(diagnostics.map(({ instance, database, message }) => [instance, database, message]));

function Group({ messages, answers, offerFor, onShow }) {
    const [first] = answers;
    const verdict = worstVerdict(answers);
    const paths = answers.map(({ instance, message }) => `${message.to_service_name} from ${message.origin_database ?? 'outside'} on ${instance}`);
    const differ = answers.some((answer) => findingsOf(answer) !== findingsOf(first));
    return html`<article class=${`group ${verdict}`}>
        <div class="bar">
            <h3>
                <span class="verdict">${verdicts[verdict].label}</span> ${messages > 0 && `${countText(messages, 'message')} to `}
                ${listText([...new Set(paths)])}
            </h3>
            ${onShow && html`<button type="button" class="plain" onClick=${onShow}>Show on the map</button>`}
        </div>
        ${differ && html`<p class="aside">These conversations have the same kind of result. The details below are for ${paths[0]}.</p>`}
        <${Paged} items=${first.diagnostics} size=${6}>
            ${(diagnostic) => html`<${Diagnostic} diagnostic=${diagnostic}>${offerFor(diagnostic)}<//>`}
        <//>
        <${Caveats} answer=${first} />
    </article>`;
}

/** Answers that are not counted in the groups. */
function Uncounted({ summary, answers, offerFor }) {
    if (answers.length === 0) return null;
    return html`<${Disclosure} summary=${summary}>
        ${() => html`<div class="stack">${answers.map((answer) => html`<${Group} answers=${[answer]} offerFor=${offerFor} />`)}</div>`}
    <//>`;
}

/** Management Studio needs a byte order mark to recognize UTF-8. */
const forManagementStudio = (script) => (/^\p{ASCII}*$/u.test(script) ? script : `\uFEFF${script}`);

function FixScript({ script }) {
    return html`<section class="stack" aria-labelledby="script-heading">
        <div class="bar">
            <h2 id="script-heading">Fix script</h2>
            <div class="tools">
                <${CopyButton} text=${script}>Copy script<//>
                <${SaveButton} name="fix.sql" content=${() => forManagementStudio(script)}>Save script<//>
            </div>
        </div>
        <pre class="sql script" tabindex="0"><code>${script}</code></pre>
    </section>`;
}

/** `children` are shown below the verdict. */
export function Report({ ssbroute, estate, diagnosis: { result, where, otherSenders: others }, variant, onVariant, onChange, onExplore, children }) {
    const shown = useMemo(() => (variant ? where({ ...variant, map: 'svg' }) : result), [result, variant]);
    const top = useRef(null);
    const show = (next) => {
        onVariant(next);
        top.current.firstElementChild.scrollIntoView({ block: 'nearest' });
    };
    const { answers, groups, script } = result;
    const diagnostics = answers.flatMap((answer) => answer.diagnostics);
    // If any messages are waiting, the groups omit conversations that appear only in a script.
    const grouped = new Set(groups.flatMap((group) => group.answers));
    const notWaiting = answers.filter((_, index) => !grouped.has(index));
    const isPreview = variant?.after_fixes;
    const offerFor = (diagnostic) => html`<${MissingServers} ...${{ ssbroute, diagnostic, result, estate, onChange }} />`;

    return html`<div class="stack" ref=${top}>
            <${Verdict} answers=${shown.answers} isPreview=${isPreview}>
                ${variant && !isPreview && html`<button type="button" onClick=${() => show(undefined)}>Show all paths</button>`}
                ${diagnostics.some(hasVerifiedFix) &&
                html`<button type="button" class="main" onClick=${() => show(isPreview ? undefined : { after_fixes: true })}>
                    ${isPreview ? 'Show without the fix' : 'Try the fix'}
                </button>`}
            <//>
            ${children}
            <${MapView} ...${{ ssbroute, onExplore }} map=${shown.map} where=${(more) => where({ ...variant, ...more })} />
        </div>
        <section class="stack" aria-labelledby="causes-heading">
            <h2 id="causes-heading">Messages by cause${isPreview && ', before the fix'}</h2>
            <${Paged} items=${groupsByUrgency(result)} size=${8}>
                ${({ index, ...group }) => html`<${Group}
                    ...${group}
                    offerFor=${offerFor}
                    onShow=${groups.length > 1 && (() => show({ map_group: index }))}
                />`}
            <//>
            <${Uncounted} summary=${`${countText(notWaiting.length, 'more conversation')} in the scripts`} answers=${notWaiting} offerFor=${offerFor} />
            <${Uncounted} summary=${`${countText(others.length, 'other possible sender')}, with no message in the files`} answers=${others} offerFor=${offerFor} />
        </section>
        ${diagnostics.some(({ fix }) => fix) && html`<${FixScript} script=${script} />`}`;
}
