// Adding files: paste, choose or drop them.
import { useRef, useState } from 'preact/hooks';
import queries from '../../../docs/guide/queries.sql';
import { CopyButton } from '../controls.mjs';
import { html } from '../html.mjs';
import { chosenFiles, droppedFiles } from './local-files.mjs';
import { pastedFile } from './state.mjs';

/** The state of an Intake. `add` takes a promise of files, and `onDrag` handles the events dragover, dragleave and drop. */
export function useIntake(onFiles) {
    const [text, setText] = useState('');
    const [problem, setProblem] = useState('');
    const [isDragging, setDragging] = useState(false);
    // Reading is asynchronous, so call the latest `onFiles` to avoid updating a stale state.
    const latest = useRef(null);
    latest.current = onFiles;
    const add = (reading) => {
        setProblem('');
        reading.then((files) => latest.current(files), ({ message }) => setProblem(message));
    };
    const onDrag = (event) => {
        if (!event.dataTransfer.types.includes('Files')) return;
        event.preventDefault();
        event.stopPropagation();
        setDragging(event.type === 'dragover');
        if (event.type === 'drop') add(droppedFiles(event.dataTransfer));
    };
    return { text, setText, problem, add, isDragging, onDrag };
}

export function Intake({ intake: { text, setText, add, problem } }) {
    const addText = (content) => {
        add(Promise.resolve([pastedFile(content)]));
        setText('');
    };
    const pasted = (event) => {
        const { files } = event.clipboardData;
        const content = event.clipboardData.getData('text/plain');
        if (text !== '' || (content === '' && files.length === 0)) return;
        event.preventDefault();
        if (content === '') add(chosenFiles(files));
        else addText(content);
    };
    const chosen = ({ currentTarget: input }) => {
        add(chosenFiles(input.files));
        input.value = '';
    };
    return html`<div class="intake">
        <textarea
            aria-label="Paste an export or a script"
            placeholder="Paste an export or a script, or drop files here"
            rows="2"
            spellcheck=${false}
            value=${text}
            onPaste=${pasted}
            onInput=${(event) => setText(event.currentTarget.value)}
        ></textarea>
        <div class="tools">
            ${text.trim() !== '' && html`<button type="button" class="main" onClick=${() => addText(text)}>Add text</button>`}
            <label class="button">Choose files<input class="visually-hidden" type="file" multiple onChange=${chosen} /></label>
            <label class="button">Choose a folder<input class="visually-hidden" type="file" webkitdirectory onChange=${chosen} /></label>
        </div>
        ${problem && html`<p class="wrong" role="alert">${problem}</p>`}
        <details>
            <summary>How to export a server</summary>
            <p class="aside">Run this read-only query on each server in Management Studio, then paste each result above.</p>
            <textarea aria-label="Collection query" readonly rows="6" spellcheck=${false} value=${queries}></textarea>
            <${CopyButton} text=${queries}>Copy the query<//>
        </details>
    </div>`;
}
