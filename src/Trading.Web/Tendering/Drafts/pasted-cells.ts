// Reads the cells of a table on the clipboard. A merged cell has its text in its first row and column, as Excel copies it.
/// <reference path="../../Client/pages/trusted-types.d.ts" />

export type Cells = readonly (readonly string[])[];

const most_columns = 20;

/** Returns no lines unless the clipboard holds several columns. A table that Word split at a page break is read as one. */
export function cellsOf(clipboard: DataTransfer): Cells {
  // The parsed document is inert. Only its text is read, and none of its nodes enters the page.
  const policy = window.trustedTypes?.createPolicy('pasted-table', { createHTML: withoutStyles }) ?? { createHTML: withoutStyles };
  const copied = new DOMParser().parseFromString(policy.createHTML(clipboard.getData('text/html')), 'text/html');
  const tables = Array.from(copied.querySelectorAll<HTMLTableElement>('table:not(table table)'));
  const cells = tables.length === 0 ? cellsOfText(clipboard.getData('text/plain')) : tables.flatMap(cellsOfTable);
  return cells.some((line) => line.filter((cell) => cell !== '').length > 1) ? cells : [];
}

/** Reads tab-separated text, in which a cell with line breaks is quoted. */
export function cellsOfText(text: string): Cells {
  const lines: string[][] = [[]];
  for (const [, quoted, plain = '', end] of `${text.replace(/\r\n?/g, '\n').trimEnd()}\n`.matchAll(/(?:"((?:[^"]|"")*)"|([^\t\n]*))([\t\n])/g)) {
    lines[lines.length - 1]?.push((quoted?.replace(/""/g, '"') ?? plain).trim());
    if (end === '\n') {
      lines.push([]);
    }
  }

  return lines.slice(0, -1);
}

/** The page's content security policy reports inline styles even in a document that is only parsed. */
function withoutStyles(html: string): string {
  return html.replace(/<style[^]*?<\/style>|\sstyle=("[^"]*"|'[^']*')/gi, '');
}

function cellsOfTable(table: HTMLTableElement): Cells {
  const lines = Array.from(table.rows, (): (string | undefined)[] => []);
  for (const end of table.querySelectorAll('p, br')) {
    end.after('↵');
  }

  Array.from(table.rows).forEach((row, at) => {
    let column = 0;
    for (const cell of Array.from(row.cells).slice(0, most_columns)) {
      while (lines[at]?.[column] !== undefined) {
        column++;
      }

      const text = cell.textContent.replace(/\s+/g, ' ').replace(/ ?↵[ ↵]*/g, '\n').trim();
      for (const [down, line] of lines.slice(at, at + Math.max(1, cell.rowSpan)).entries()) {
        for (let across = 0; across < Math.min(cell.colSpan, most_columns); across++) {
          line[column + across] = down + across === 0 ? text : '';
        }
      }
    }
  });
  return lines.map((line) => Array.from(line, (cell) => cell ?? ''));
}
