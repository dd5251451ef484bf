// Shows the cell values that the server read from a workbook, with the findings of bid checking. Each sheet is a page.
import { say } from '../../../Client/pages/say';
import { button, make, reveal } from '../elements';
import { highlight, normalize, occurrences } from '../matching';
import { describe, type Source } from '../source';
import type { Bookmark, View, ViewHost } from '../view';

interface Row {
  readonly number: number;
  readonly cells: readonly string[];
}

/** See CellFinding in ViewerPage.cs. */
interface Finding {
  readonly cell: string;
  readonly isRed: boolean;
  readonly rule: string;
  readonly text: string;
  readonly expected: string | null;
  readonly found: string | null;
}

interface Worksheet {
  readonly table: { sheets: string[]; width: number; rows: Row[]; hasMore: boolean };
  readonly findings: readonly Finding[];
}

const rowsAtOnce = 500;

export class Workbook implements View {
  public page = 1;
  public scale = 1;
  public readonly pages: number;
  public readonly note = say('只显示单元格的值（含隐藏的行列），不显示图片和格式。', 'Shows cell values, including hidden ones, without pictures or formatting.');
  private readonly grid = make('div', { class: 'paper-table', tabindex: '0', role: 'region', 'aria-label': say('工作表', 'Sheet') });
  private readonly ranges = make('div', { class: 'sheets' });
  private readonly tabs: HTMLElement[];
  private words = '';

  private constructor(private readonly source: Source, private readonly host: ViewHost, private readonly loaded: [Worksheet, ...Worksheet[]]) {
    this.tabs = loaded[0].table.sheets.map((name, index) => button(name, () => this.show(index + 1)));
    this.pages = this.tabs.length;
    host.element.className = 'workbook';
    host.element.removeAttribute('tabindex');
    host.element.append(this.grid, this.ranges, make('div', { id: 'sheets', class: 'sheets', lang: 'zh' }, ...this.tabs));
  }

  public static async open(source: Source, host: ViewHost): Promise<Workbook> {
    return new Workbook(source, host, [await source.json<Worksheet>('Sheet')]);
  }

  public bookmarks(): Promise<Bookmark[]> {
    return Promise.resolve(this.tabs.map((tab, index) => ({ title: tab.textContent, depth: 0, page: () => Promise.resolve(index + 1) })));
  }

  /** The separator keeps a match within one cell. */
  public async text(page: number): Promise<string> {
    return (await this.load(page)).table.rows.flatMap(({ cells }) => cells.filter((cell) => cell !== '')).join('¦');
  }

  public async show(page: number, words?: string, occurrence = 0): Promise<void> {
    const tab = this.tabs[page - 1];
    if (tab === undefined) {
      return;
    }

    this.tabs[this.page - 1]?.removeAttribute('aria-current');
    tab.setAttribute('aria-current', 'page');
    reveal(tab.parentElement ?? tab, tab);
    [this.page, this.words] = [page, words ?? this.words];
    this.host.changed();
    const sheet = await this.load(page).catch(describe);
    if (this.page !== page) {
      return;
    }

    if (typeof sheet === 'string') {
      this.grid.replaceChildren(make('p', { class: 'failure', role: 'alert' }, sheet));
      this.ranges.replaceChildren();
      return;
    }

    const matches = !words ? [] : sheet.table.rows.flatMap(({ cells }, row) =>
      cells.flatMap((cell) => occurrences(normalize(cell), words).map(() => row)));
    const start = rowsAtOnce * Math.floor((matches[occurrence] ?? 0) / rowsAtOnce);
    this.draw(sheet, start);
    const mark = words ? this.grid.querySelectorAll('mark')[occurrence - matches.filter((row) => row < start).length] : undefined;
    if (mark !== undefined) {
      mark.className = 'current';
      reveal(this.grid, mark);
    }
  }

  public async showCell(cell: string): Promise<void> {
    const [, name = '', column = '', row] = /^(.*)!([A-Z]+)(\d+)/.exec(cell) ?? [];
    const page = this.loaded[0].table.sheets.indexOf(name) + 1;
    await this.show(page);
    const sheet = this.loaded[page - 1];
    const index = sheet?.table.rows.findIndex(({ number }) => number === Number(row)) ?? -1;
    if (sheet === undefined || index < 0 || this.page !== page) {
      return;
    }

    this.draw(sheet, index - index % rowsAtOnce);
    const line = this.grid.querySelectorAll<HTMLElement>('tbody tr:not(.found)')[index % rowsAtOnce];
    if (line !== undefined) {
      line.setAttribute('aria-current', 'location');
      reveal(this.grid, line.querySelector<HTMLElement>(`[data-column="${column}"]`) ?? line);
    }
  }

  public zoom(scale: number | null): void {
    this.scale = scale ?? 1;
    this.grid.style.fontSize = `${this.scale}em`;
    this.host.changed();
  }

  private async load(page: number): Promise<Worksheet> {
    return this.loaded[page - 1] ??= await this.source.json<Worksheet>('Sheet', { index: String(page - 1) });
  }

  private draw(sheet: Worksheet, start: number): void {
    const { rows, width, hasMore } = sheet.table;
    const columns = Array.from({ length: width }, (_, index) => columnName(index));
    const byRow: Finding[][] = [];
    for (const finding of sheet.findings) {
      (byRow[Number(/\d+/.exec(finding.cell)?.[0] ?? 0)] ??= []).push(finding);
    }

    this.grid.replaceChildren(make('table', {},
      make('thead', {}, make('tr', {}, ...[say('行', 'Row'), ...columns].map((name) => make('th', { scope: 'col' }, name)))),
      make('tbody', {}, ...rows.slice(start, start + rowsAtOnce).flatMap((row) => drawRow(row, columns, byRow[row.number] ?? [])))));
    this.grid.scrollTo(0, 0);
    for (const cell of this.words === '' ? [] : this.grid.querySelectorAll('tr:not(.found) td')) {
      highlight(cell, this.words);
    }

    this.ranges.replaceChildren(...hasMore ? [say('工作表太大，只显示前面的行。', 'The sheet is too large. Only its first rows are shown.')] : []);
    for (let first = 0; rows.length > rowsAtOnce && first < rows.length; first += rowsAtOnce) {
      const number = rows[first]?.number ?? 0;
      this.ranges.append(button(say(`第 ${number} 行起`, `From row ${number}`), () => {
        this.draw(sheet, first);
        this.grid.focus();
      }, first === start ? { 'aria-current': 'true' } : {}));
    }
  }
}

function drawRow({ number, cells }: Row, columns: readonly string[], findings: readonly Finding[]): HTMLElement[] {
  const colour = findings.length === 0 ? '' : findings.some(({ isRed }) => isRed) ? 'red' : 'yellow';
  const row = make('tr', { class: colour, lang: 'zh' }, make('th', { scope: 'row' }, String(number)));
  for (let index = 0; index < columns.length;) {
    const text = cells[index] ?? '';
    const isNumber = /^-?[\d,.]+( %)?$/.test(text);
    const cell = row.appendChild(make('td', { class: isNumber ? 'number' : text.length > 14 ? 'long' : '' }, text));
    cell.dataset['column'] = columns[index];
    cell.classList.toggle('hit', findings.some((one) => one.cell === `${columns[index] ?? ''}${number}`));

    // As in a spreadsheet, a title runs on over the empty cells beside it.
    while (++index < columns.length && !cells[index] && !isNumber && text.length > 6 && findings.length === 0) {
      cell.colSpan++;
    }
  }

  return [row, ...findings.map(({ cell, isRed, rule, text, expected, found }) => make('tr', { class: `found ${isRed ? 'red' : 'yellow'}` },
    make('td', { colspan: String(columns.length + 1) }, make('p', {},
      make('b', {}, `${cell} · ${isRed ? say('红', 'Red') : say('黄', 'Yellow')} ${rule} `), text,
      expected === null ? '' : say(' 应为 ', ' Expected ') + expected, found === null ? '' : say(' 实为 ', ' Found ') + found))))];
}

function columnName(index: number): string {
  return (index < 26 ? '' : columnName(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + index % 26);
}
