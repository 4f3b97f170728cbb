// How a routing table looks: its headings, its rows, and what is told at its cells.
import { html } from './html.mjs';
import { columns, headingLines, longestLine } from './routes.mjs';
import { includes } from './selection.mjs';

/** Before the columns of the table stands what became of each route. It cannot be edited. */
export const fateColumn = 0;
export const gridColumn = (column) => column + 1;
export const tableColumn = (column) => column - 1;
const columnAt = (column) => columns[tableColumn(column)];

export const cellId = (id, row, column) => `${id}-${row}-${column}`;
const noteId = (...place) => `${cellId(...place)}-note`;

const noteAt = (notes, row, column) => notes.get(`${row}/${columnAt(column)?.key}`);

export function Head() {
    const titles = ['result', ...columns.map(({ key }) => key)];
    return html`<div role="rowgroup" class="head">
        <div role="row" class="row" aria-rowindex="1">
            ${titles.map(
                (title, column) => html`<div key=${column} role="columnheader" class="cell" aria-colindex=${column + 1}>
                    <span>${headingLines(title).map((line) => html`${line}<wbr />`)}</span>
                </div>`,
            )}
        </div>
    </div>`;
}

export function Row({ parts, row, isLinked }) {
    const isNew = row === parts.routes.length;
    return html`<div
        role="row"
        class=${['row', isNew && 'new', isLinked && 'linked'].filter(Boolean).join(' ')}
        aria-rowindex=${row + 2}
        style=${{ top: `calc(${row} * var(--row-height))` }}
    >
        ${parts.columnTracks.map((_, column) => html`<${Cell} key=${column} ...${{ parts, row, column }} />`)}
    </div>`;
}

function Cell({ parts, row, column }) {
    const { id, routes, fates, notes, active, editing, textAt } = parts;
    const isActive = row === active.row && column === active.column;
    const isEdited = isActive && editing !== null;
    const text = column === fateColumn ? '' : textAt(row, column);
    const note = noteAt(notes, row, column);
    const fate = column === fateColumn ? fates.get(routes[row]?.name) : undefined;
    const told = {
        'aria-invalid': note?.severity === 'error' ? 'true' : undefined,
        'aria-describedby': note ? noteId(id, row, column) : undefined,
    };
    return html`<div
        role="gridcell"
        id=${cellId(id, row, column)}
        class=${['cell', note && `noted ${note.severity}`, column === fateColumn && 'fate', fate?.fate].filter(Boolean).join(' ')}
        tabindex=${isActive && !isEdited ? 0 : -1}
        aria-colindex=${column + 1}
        aria-selected=${includes(active, row, column) ? 'true' : 'false'}
        aria-readonly=${column === fateColumn ? 'true' : undefined}
        data-row=${row}
        data-column=${column}
        title=${text.length > longestLine ? text : undefined}
        ...${told}
    >
        ${isEdited && html`<${Editor} ...${{ parts, row, column, told }} />`}
        ${!isEdited && (shownFate(fate) ?? shownText(text, row < routes.length && columnAt(column)?.nullable))}
    </div>`;
}

function Editor({ parts, row, column, told }) {
    return html`<input
        aria-label=${`${columnAt(column).key}, row ${row + 1}`}
        value=${parts.editing.text}
        spellcheck=${false}
        autocomplete="off"
        onInput=${(event) => parts.typed(event.currentTarget.value)}
        ...${told}
    />`;
}

/** A mark for those who see it, and words for those who hear it. */
function shownFate(fate) {
    if (fate === undefined) return null;
    const { rule, because } = fate;
    const [mark, words] = fate.fate === 'chosen' ? ['✓', `chosen at ${rule}`] : ['✕', `eliminated at ${rule}: ${because}`];
    return html`<span aria-hidden="true">${mark} ${rule}</span><span class="visually-hidden">${words}</span>`;
}

function shownText(text, isNullable) {
    return text === '' && isNullable ? html`<span class="null">NULL</span>` : html`<span class="text">${text}</span>`;
}

/** The messages for the cells of a row. They are listed below the grid, where they cover no other cell. */
export function Notes({ parts: { id, routes, notes, columnTracks }, row }) {
    return columnTracks.map((_, column) => {
        const note = noteAt(notes, row, column);
        return note && html`<p key=${column} id=${noteId(id, row, column)} class=${`cell-note ${note.severity}`}>
            <b>${routes[row]?.name || `Route ${row + 1}`}, ${columnAt(column).key}:</b> ${note.message}
        </p>`;
    });
}
