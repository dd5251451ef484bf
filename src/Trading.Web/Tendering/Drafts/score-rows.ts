// The rows of a scoring table as typed, and their text in a draft. ScoreTableText.cs reads and validates that text.
import type { Choice, Item, Section, Table } from '../Evaluations/score-rules';

const options = ['kind', 'values', 'in', 'by', 'claim', 'floor', 'base', 'unit', 'decimals', 'drop', 'demo', 'absent', 'check'] as const;

export const template_heading = 'scoring-table/1';

export type Key = 'id' | 'name' | 'group' | 'maximum' | 'weight' | 'standard' | typeof options[number];

export type ScoreRow = Record<Key, string>;

export interface PlacedRow {
  readonly row: ScoreRow;
  readonly number: string;
  /** The sections around the row, outermost first. */
  readonly path: readonly ScoreRow[];
}

export function readRows(text: string): ScoreRow[] {
  return text.split('\n').filter((line) => line.trim() !== '').map(readRow);
}

/** Returns the text of a template file's rows, or null if it is no template. Notepad may have saved it as UTF-16 or GBK. */
export function templateRows(bytes: Uint8Array, mostLines: number): string | null {
  const [heading, ...lines] = ['utf-8', 'utf-16le', 'utf-16be', 'gb18030'].map((encoding) => new TextDecoder(encoding).decode(bytes).trim())
    .find((text) => text.startsWith(template_heading) && !text.includes('\ufffd'))?.split(/\r\n?|\n/) ?? [];
  return heading?.trim() === template_heading && lines.length <= mostLines ? lines.join('\n') : null;
}

export function writeRows(rows: readonly ScoreRow[]): string {
  return rows.map((row) => [
    `${row.id} ${row.name.replace(/\s+/g, ' ')}`, row.group, row.maximum, row.weight, row.standard,
    ...options.filter((key) => row[key].trim() !== '').map((key) => `${key}=${row[key]}`),
  ].map((cell) => cell.trim().replace(/\r?\n/g, '↵').replace(/\|/g, '｜').replace(/\p{Cc}/gu, ' ')).join('|').replace(/\|+$/, '')).join('\n');
}

/** Appends a row with the next unused id. */
export function addRow(rows: ScoreRow[], cells: Partial<ScoreRow>): ScoreRow {
  const last = Math.max(0, ...rows.map(({ id }) => Number(/^item(\d{1,6})$/.exec(id)?.[1] ?? 0)));
  const row = { ...readRow(`item${last + 1}|technical`), ...cells };
  rows.push(row);
  return row;
}

/** The rows in reading order. A row whose section is missing or part of a cycle appears at the top level. */
export function outline(rows: readonly ScoreRow[]): readonly PlacedRow[] {
  const placed = new Map<ScoreRow, PlacedRow>();
  const place = (level: readonly ScoreRow[], prefix: string, path: readonly ScoreRow[]): void => {
    let count = 0;
    for (const row of level) {
      if (!placed.has(row)) {
        const number = `${prefix}${++count}`;
        placed.set(row, { row, number, path });
        place(row.kind === 'section' ? rows.filter((one) => one.in === row.id) : [], `${number}.`, [...path, row]);
      }
    }
  };
  place([...rows.filter((row) => row.in === ''), ...rows], '', []);
  return [...placed.values()];
}

export function tableOf(rows: readonly ScoreRow[]): Table {
  const distinct = rows.filter((row, at) => rows.findIndex(({ id }) => id === row.id) === at);
  return {
    items: distinct.filter(({ kind }) => kind !== 'section').map(itemOf),
    sections: distinct.filter(({ kind }) => kind === 'section').map(sectionOf),
  };
}

function readRow(line: string): ScoreRow {
  const [head = '', group = '', maximum = '', weight = '', standard = '', ...rest] = line.split('|').map((cell) => cell.trim());
  const [id = '', ...name] = head.split(' ');
  const values = options.map((key) => [key, rest.find((cell) => cell.startsWith(`${key}=`))?.slice(key.length + 1) ?? '']);
  return {
    ...Object.fromEntries(values) as Record<typeof options[number], string>,
    id, name: name.join(' '), group, maximum, weight: weight === '1' ? '' : weight, standard: standard.replace(/↵/g, '\n'),
  };
}

/** The editor shows one bid, which ranks first in a section that is scored by rank. */
function sectionOf(row: ScoreRow): Section {
  const [first] = valuesOf(row);
  return {
    id: row.id, weight: row.weight, section: given(row.in), base: row.base, floor: first ?? row.floor, cap: first ?? row.maximum,
    decimals: row.decimals === '' || first !== undefined ? undefined : Number(row.decimals),
  };
}

function valuesOf(row: ScoreRow): readonly string[] {
  return row.values.normalize('NFKC').split(';').map((part) => part.trim()).filter((part) => part !== '');
}

function itemOf(row: ScoreRow): Item {
  const parts = valuesOf(row);
  const shared = { unit: given(row.unit), decimals: Number(row.decimals), base: row.base };
  return {
    id: row.id, weight: row.weight, section: given(row.in), maximum: row.maximum, minimum: given(row.floor),
    choices: row.kind === 'choice' ? parts.map(choiceOf) : undefined,
    quantity: ['add', 'deduct'].includes(row.kind) ? { ...shared, rate: `${row.kind === 'add' ? '' : '-'}${row.values}` }
      : ['highest', 'lowest'].includes(row.kind) ? { ...shared, rankPoints: parts, lowestFirst: row.kind === 'lowest' }
      : ['of_highest', 'of_lowest'].includes(row.kind) ? { ...shared, proportional: true, lowestFirst: row.kind === 'of_lowest' } : undefined,
  };
}

function choiceOf(text: string): Choice {
  const [, first = '?', second] = /^(?:\D*?|.+? )(-?[\d.]+)(?: ?[-~–—至] ?(-?[\d.]+))? ?分?$/.exec(text) ?? [];
  return second !== undefined && Number(second) < Number(first) ? { points: second, to: first } : { points: first, to: second };
}

function given(text: string): string | undefined {
  return text === '' ? undefined : text;
}
