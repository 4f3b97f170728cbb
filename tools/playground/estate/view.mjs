// The estate view: files on the left, their diagnosis on the right. Narrow screens show the diagnosis above the list of files.
import { useMemo, useState } from 'preact/hooks';
import { Disclosure, Paged } from '../controls.mjs';
import { Diagnostic } from '../diagnostic.mjs';
import { goToPlace } from '../focus.mjs';
import { useAnswer } from '../hooks.mjs';
import { html } from '../html.mjs';
import { countText } from '../words.mjs';
import { diagnose, isProblemIn } from './diagnosis.mjs';
import { exampleFiles } from './example.mjs';
import { FileList } from './file-list.mjs';
import { Intake } from './intake.mjs';
import { MissingServers } from './missing-server.mjs';
import { OptionsForm, WhichMessage, WhichServer, optionLabels } from './questions.mjs';
import { Report } from './report.mjs';
import { emptyEstate, folderOf, withFiles, withoutFiles } from './state.mjs';

function Remarks({ reported }) {
    if (reported.length === 0) return null;
    return html`<details class="remarks" open=${reported.some(({ severity, is_omission: isOmission }) => isOmission || severity !== 'note')}>
        <summary>${countText(reported.length, 'remark')} about the files</summary>
        <${Paged} items=${reported} size=${5}>
            ${({ file, line, severity, message }) => html`<p class=${severity}><b>${severity}</b> ${file}:${line}: ${message}</p>`}
        <//>
    </details>`;
}

function LintFindings({ ssbroute, estate, diagnosis: { result, lint }, onChange }) {
    const { findings, waiting } = useMemo(lint, [lint]);
    return html`<div class="group">
        ${findings.length === 0 && html`<p>No findings.</p>`}
        ${waiting && html`<p class="aside">${waiting}</p>`}
        <${Paged} items=${findings} size=${10}>
            ${(diagnostic) => html`<${Diagnostic} diagnostic=${diagnostic}><${MissingServers} ...${{ ssbroute, diagnostic, result, estate, onChange }} /><//>`}
        <//>
    </div>`;
}

function OptionProblem({ problem: { where, value, message } }) {
    return html`<div class="headline blocked" role="alert">
        <h2>An option is invalid</h2>
        <p><b>${optionLabels[where]}</b> is <code>${value}</code></p>
        <p class="tools">${message} <button type="button" onClick=${() => goToPlace(where)}>Go to it</button></p>
    </div>`;
}

function FileProblem({ estate, problem, onChange }) {
    const files = estate.files.filter((file) => isProblemIn(problem, file));
    const title = files.length > 0 && (problem.where === folderOf(files[0]) ? `${problem.where}/` : files[0].name);
    const remove = () => onChange(withoutFiles(estate, files.map(({ name }) => name)));
    return html`<div class="headline blocked" role="alert">
        <h2>${title || 'The input'} cannot be used</h2>
        <p>${problem.message}</p>
        ${title && html`<p class="tools">Correct it, or remove it to diagnose the other files. <button type="button" data-removes onClick=${remove}>Remove ${title}</button></p>`}
    </div>`;
}

function Answer(props) {
    const { estate, onChange } = props;
    const { result, question, problems, optionProblems, assumedDatabase } = props.diagnosis;
    if (optionProblems) return optionProblems.map((problem) => html`<${OptionProblem} problem=${problem} />`);
    if (problems) return html`<${Paged} items=${problems} size=${5}>${(problem) => html`<${FileProblem} ...${{ estate, problem, onChange }} />`}<//>`;
    if (question) return html`<${WhichServer} ...${{ estate, question, onChange }} />`;
    if (!result) {
        return html`<div class="headline bar">
            <p>Add an export or a script for each server to see where its messages go.</p>
            <button type="button" onClick=${() => onChange(withFiles(estate, exampleFiles))}>Show an example</button>
        </div>`;
    }
    const caveats = html`<${Remarks} reported=${result.reported} />
        ${assumedDatabase && html`<p class="assumed">Some rows name no database, so they are shown as ${assumedDatabase}. Set the default database under Options.</p>`}`;
    return html`${result.answers.length === 0
            ? html`${caveats}<${WhichMessage} services=${result.services} ...${{ estate, onChange }} />`
            : html`<${Report} ...${props}>${caveats}<//>`}
        <${Disclosure} summary="Check all routes (lint)">${() => html`<${LintFindings} ...${props} />`}<//>`;
}

/** Sets the ref `diagnosed` to the {estate, diagnosis, isPreview} that is shown. */
export function EstateView({ ssbroute, past, intake, diagnosed, onChange, onExplore }) {
    const estate = past.present;
    const { given: diagnosis, of: settled } = useAnswer(past, (asked) => diagnose(ssbroute, asked));
    // Options of `where` that change the map. They last until the next diagnosis.
    const [chosen, setChosen] = useState({});
    const variant = chosen.result === diagnosis.result ? chosen.variant : undefined;
    const onVariant = (next) => setChosen({ result: diagnosis.result, variant: next });
    diagnosed.current = { estate: settled, diagnosis, isPreview: variant?.after_fixes };
    return html`<div class="estate">
        <section class="stack" aria-labelledby="files-heading">
            <div class="bar">
                <h2 id="files-heading">Files</h2>
                ${estate.files.length > 0 && html`<button type="button" class="plain" data-removes onClick=${() => onChange(emptyEstate)}>Clear all</button>`}
            </div>
            <${Intake} intake=${intake} />
            ${estate.files.some(({ isExample }) => isExample) && html`<p class="aside">Your own files will replace the example.</p>`}
        </section>
        <section id="answer" class="report" aria-label="Diagnosis" aria-busy=${settled === estate ? 'false' : 'true'}>
            <${Answer} ...${{ ssbroute, estate, diagnosis, variant, onVariant, onChange, onExplore }} />
        </section>
        <section class="given" aria-label="File list and options">
            <${FileList} ...${{ estate, diagnosis, onChange }} />
            <${OptionsForm} ...${{ ssbroute, estate, diagnosis, onChange }} />
        </section>
    </div>`;
}
