// Shows the diagnosis in the decision view.
import { Caveats, Diagnostic, hasVerifiedFix } from './diagnostic.mjs';
import { html } from './html.mjs';

/** This view has no files, so it omits the diagnostics that ask for more of them. */
const aboutMissingFiles = ['not-given', 'server-not-given'];

/** It has no options either. */
const withoutOptions = (advice) => advice.split(/(?<=\.) /u).filter((sentence) => !sentence.includes(' --')).join(' ');

export function Causes({ advice, onFix }) {
    const causes = advice?.diagnostics.filter(({ id }) => !aboutMissingFiles.includes(id)) ?? [];
    if (causes.length === 0) return null;
    return html`<section class="causes stack" aria-labelledby="causes-heading">
        <h2 id="causes-heading">Diagnosis</h2>
        <div class="stack">${causes.map((diagnostic) => html`<${Diagnostic} diagnostic=${{ ...diagnostic, advice: withoutOptions(diagnostic.advice) }} />`)}</div>
        ${causes.some(hasVerifiedFix) && html`<p><button type="button" class="main" onClick=${onFix}>Try the fix</button></p>`}
        <${Caveats} answer=${advice} />
    </section>`;
}
