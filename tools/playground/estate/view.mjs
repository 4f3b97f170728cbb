// The estate view: files on the left, their diagnosis on the right. Narrow screens show the diagnosis above the list of files.
import { useMemo } from 'preact/hooks';
import { Disclosure, Paged } from '../controls.mjs';
import { Diagnostic } from '../diagnostic.mjs';
import { useAnswer } from '../hooks.mjs';
import { html } from '../html.mjs';
import { countText } from '../words.mjs';
import { diagnose } from './diagnosis.mjs';
import { exampleEstate } from './example.mjs';
import { FileList } from './file-list.mjs';
import { Intake, useIntake } from './intake.mjs';
import { OptionsForm, WhichMessage, WhichServer } from './questions.mjs';
import { Report } from './report.mjs';
import { emptyEstate, withFiles } from './state.mjs';

function Remarks({ reported }) {
    if (reported.length === 0) return null;
    return html`<details class="remarks" open=${reported.some(({ severity, is_omission: isOmission }) => isOmission || severity !== 'note')}>
        <summary>${countText(reported.length, 'remark')} about the files</summary>
        <${Paged} items=${reported} size=${5}>
            ${({ file, line, severity, message }) => html`<p class=${severity}><b>${severity}</b> ${file}:${line}: ${message}</p>`}
        <//>
    </details>`;
}

function LintFindings({ lint }) {
    const { findings, waiting } = useMemo(lint, [lint]);
    return html`<div class="group">
        ${findings.length === 0 && html`<p>No findings.</p>`}
        ${waiting && html`<p class="aside">${waiting}</p>`}
        <${Paged} items=${findings} size=${10}>${(diagnostic) => html`<${Diagnostic} diagnostic=${diagnostic} />`}<//>
    </div>`;
}

function Answer(props) {
    const { estate, onChange } = props;
    const { result, problem, lint, assumedDatabase } = props.diagnosis;
    if (problem) return html`<div class="headline blocked" role="alert"><h2>The input cannot be used</h2><p>${problem.message}</p></div>`;
    if (!result) {
        return html`<div class="headline bar">
            <p>Add an export or a script for each server to see where its messages go.</p>
            <button type="button" onClick=${() => onChange(exampleEstate)}>Show an example</button>
        </div>`;
    }
    if (result.files.some((file) => file.is_server_assumed)) return html`<${WhichServer} files=${result.files} ...${{ estate, onChange }} />`;
    const caveats = html`<${Remarks} reported=${result.reported} />
        ${assumedDatabase && html`<p class="assumed">Some rows name no database, so they are shown as ${assumedDatabase}. Set the default database under Options.</p>`}`;
    return html`${result.answers.length === 0
            ? html`${caveats}<${WhichMessage} services=${result.services} ...${{ estate, onChange }} />`
            : html`<${Report} ...${props}>${caveats}<//>`}
        <${Disclosure} summary="Check all routes (lint)">${() => html`<${LintFindings} lint=${lint} />`}<//>`;
}

export function EstateView({ ssbroute, past, onChange, onExplore }) {
    const estate = past.present;
    const { given: diagnosis, of: settled } = useAnswer(past, (asked) => diagnose(ssbroute, asked));
    const intake = useIntake((files) => onChange(withFiles(estate, files)));
    return html`<div class="estate" ...${intake.dropTarget}>
        <section class="stack" aria-labelledby="files-heading">
            <div class="bar">
                <h2 id="files-heading">Files</h2>
                ${estate.files.length > 0 && html`<button type="button" class="plain" onClick=${() => onChange(emptyEstate)}>Clear all</button>`}
            </div>
            <${Intake} intake=${intake} />
            ${estate.isExample && html`<p class="aside"><span class="badge">Example</span> Your own files will replace these.</p>`}
        </section>
        <section id="answer" class="report" aria-label="Diagnosis" aria-busy=${settled === estate ? 'false' : 'true'}>
            <${Answer} ...${{ ssbroute, estate, diagnosis, onChange, onExplore }} />
        </section>
        <section class="given" aria-label="File list and options">
            <${FileList} ...${{ estate, diagnosis, onChange }} />
            <${OptionsForm} ...${{ estate, onChange }} />
        </section>
    </div>`;
}
