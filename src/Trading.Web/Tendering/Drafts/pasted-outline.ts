// Finds the outline of a pasted scoring table: which cells are names, standards and points, and which rows belong together.
import type { Cells } from './pasted-cells';

export interface Points {
  readonly from: number;
  readonly to: number;
}

/** A name in the table, with everything that its merged cell spans. */
export interface Heading {
  readonly text: string;
  /** The cell's column, or -1 for a heading that has a line to itself. */
  readonly column: number;
  /** The points in the name, or in a cell between it and the next name. */
  readonly stated: Points | undefined;
  readonly children: (Heading | Entry)[];
}

/** The rest of a line, to the right of its names. */
export interface Entry {
  standard: string;
  readonly points: Points | undefined;
  readonly isObjective: boolean;
}

export interface Outline {
  readonly root: Heading;
  /** The first text of each line of column headings, totals or notes. */
  readonly skipped: readonly string[];
}

interface Cell {
  readonly text: string;
  readonly column: number;
}

const range = String.raw`(?:(\d{1,4}(?:\.\d{1,4})?) ?分? ?[-~–—至] ?)?(\d{1,4}(?:\.\d{1,4})?)`;
const points_cell = new RegExp(String.raw`^[,(]? ?(?:满分|最高)?${range} ?分? ?\)?$`);
const points_in_name = new RegExp(String.raw`\( ?(?:满分|总分|最高|共计?)? ?:? ?${range} ?分 ?\)|:? ?${range} ?分$`);
const points_after_standard = new RegExp(String.raw`(?:^|[^得计给为加扣\d. ]) ?${range} ?分\)?。?$`);
const column_heading = /^(序号|编号|条款.{0,4}|类[别型]|(评[分审标]|计分)(因素|项目?|内容|标准|依据|办法|细则).*|项目|内容|分值.{0,2}|[满总]分|最高得?分|权重|备注)$/;
const total_or_note = /^(.{0,8}(合计|小计)|总计|总分|满分|分值构成|[Tt]otal)[\d.:()总满分]*$|^(备注|说明)$|^(备?注|说明)\d?:/;
const part_heading = /^.{0,14}(部分|评分|评审|[术务信合]标)$/;

export function outlineOf(cells: Cells): Outline {
  const root: Heading = { text: '', column: -2, stated: undefined, children: [] };
  const skipped: string[] = [];
  let [path, standardColumn, numberColumns] = [[root], Infinity, [0]];
  for (const line of cells.map((one) => one.map((text, column) => ({ text, column })))) {
    const texts = line.filter(({ text }) => isText(text));
    const numbers = line.filter(({ text, column }) => pointsIn(text) !== undefined && (!numberColumns.includes(column) || text.includes('分')));
    const [first] = texts;
    const isHeader = texts.length > 1 && numbers.length === 0 && texts.filter(({ text }) => column_heading.test(compact(text))).length > texts.length / 2;
    if (isHeader) {
      numberColumns = [0, ...texts.filter(({ text }) => /^(序号|编号|条款号)$/.test(compact(text))).map(({ column }) => column)];
      if (!hasPoints(root)) {
        // What precedes the first header is the table's title.
        skipped.push(...root.children.splice(0).map((one) => ('standard' in one ? one.standard : one.text)));
        path = [root];
      }
    }

    if (first === undefined) {
      continue;
    } else if (isHeader || (first.column < standardColumn && total_or_note.test(compact(first.text)))) {
      skipped.push(first.text);
      continue;
    }

    const isPart = texts.length === 1 && first.column < standardColumn && part_heading.test(compact(withoutPoints(first.text)));
    const names = isPart ? texts : namesOf(texts, standardColumn);
    const own = numbers[numbers.length - 1];
    path = path.filter(({ column }) => column < (isPart ? -1 : first.column));
    for (const [at, name] of names.entries()) {
      const beside = numbers.find(({ column }) => column > name.column && column < (texts[at + 1]?.column ?? Infinity));
      const stated = statedIn(name.text) ?? (beside !== undefined && (isPart || beside !== own) ? pointsIn(beside.text) : undefined);
      const heading: Heading = { text: name.text, column: isPart ? -1 : name.column, stated, children: [] };
      path[path.length - 1]?.children.push(heading);
      path.push(heading);
    }

    if (!isPart) {
      const standard = texts.slice(names.length);
      standardColumn = standard[0]?.column ?? standardColumn;
      add(path[path.length - 1] ?? root, {
        standard: standard.map(({ text }) => text).join('\n'),
        points: own === undefined ? undefined : pointsIn(own.text),
        isObjective: line.some(({ text }) => /客观分|^客观$/.test(text)),
      });
    }
  }

  return { root, skipped };
}

export function withoutPoints(name: string): string {
  const found = points_in_name.exec(narrow(name));
  return (found === null ? name : name.slice(0, found.index) + name.slice(found.index + found[0].length)).replace(/\s*\n\s*/g, '').trim();
}

/** The range at the end of a standard, as in "布置合理 0-2分". It is a grade, not the maximum, if the standard has other scores. */
export function rangeAfter(standard: string): Points | undefined {
  const found = points_after_standard.exec(narrow(standard));
  return found?.[1] === undefined || narrow(standard).match(/\d ?分/g)?.length !== 1 ? undefined : pointsOf(found[1], found[2]);
}

function hasPoints(node: Heading | Entry): boolean {
  return 'standard' in node ? (node.points ?? rangeAfter(node.standard)) !== undefined : node.stated !== undefined || node.children.some(hasPoints);
}

/** A line without points of its own continues the one above, as after a page break. */
function add({ children }: Heading, entry: Entry): void {
  const last = children[children.length - 1];
  if (last !== undefined && 'standard' in last && (entry.points ?? rangeAfter(entry.standard)) === undefined) {
    last.standard += `\n${entry.standard}`;
  } else {
    children.push(entry);
  }
}

/** The standard is the last text, or a longer one before it. A single text is a standard only in the column of the standards. */
function namesOf(texts: readonly Cell[], standardColumn: number): readonly Cell[] {
  const longest = Math.max(20, ...texts.slice(1).map(({ text }) => text.length));
  const split = texts.findIndex(({ text }, at) => at > 0 && (text.length === longest || at === texts.length - 1));
  return split >= 0 ? texts.slice(0, split) : texts.filter(({ column }) => column < standardColumn);
}

function statedIn(name: string): Points | undefined {
  const found = points_in_name.exec(narrow(name));
  return found === null ? undefined : pointsOf(found[1] ?? found[3], found[2] ?? found[4]);
}

function pointsIn(cell: string): Points | undefined {
  const found = points_cell.exec(narrow(cell).trim());
  return found === null ? undefined : pointsOf(found[1], found[2]);
}

function pointsOf(from = '0', to = '0'): Points {
  return { from: Math.min(Number(from), Number(to)), to: Math.max(Number(from), Number(to)) };
}

/** False for an empty cell, points, a clause number and the note on who decides. */
function isText(cell: string): boolean {
  return pointsIn(cell) === undefined && !/^([-~–—/\d.,、()分]*|\(?[一二三四五六七八九十]{1,2}[)、]?|[主客]观分?)$/.test(compact(cell));
}

/** Replaces full-width characters and all kinds of space, keeping each character's position. */
function narrow(text: string): string {
  return text.replace(/[\uff01-\uff5e]/g, (wide) => wide.normalize('NFKC')).replace(/\s/g, ' ');
}

function compact(text: string): string {
  return narrow(text).replace(/ /g, '');
}
