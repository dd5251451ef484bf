// Reads the stored values of an .xlsx workbook on the bidder's machine.
import { beginningOf, entriesOf, type Entry } from './zip-entries';

export interface Cell {
  readonly text: string;
  readonly isNumber: boolean;
  /** Such as J and 13; empty if the workbook omits cell references. */
  readonly column: string;
  readonly row: string;
}

export interface Sheet {
  readonly name: string;
  /** The filled cells of each row. */
  readonly rows: readonly (readonly Cell[])[];
}

const longest_strings = 32 * 1024 ** 2;
const longest_index = 1024 ** 2;
const most_sheets = 256;
const longest_workbook = 128 * 1024 ** 2;

/** Reads up to `longest` bytes of each sheet. Throws if the file is no zip. */
export async function* sheetsOf(workbook: Blob, longest: number): AsyncGenerator<Sheet> {
  const entries = await entriesOf(workbook);
  const textOf = async (entry: Entry | undefined, most: number): Promise<string> =>
    (entry === undefined ? '' : new TextDecoder().decode(await beginningOf(workbook, entry, most)));
  const partOf = (pattern: RegExp, most: number): Promise<string> => textOf(entries.find(({ name }) => pattern.test(name)), most);
  const strings = elementsOf(await partOf(/sharedstrings[^/]*\.xml$/i, longest_strings), 'si').map(({ inside }) => wordsOf(inside));
  const tabs = elementsOf(await partOf(/workbook\.xml$/i, longest_index), 'sheet');
  const links = elementsOf(await partOf(/workbook\.xml\.rels$/i, longest_index), 'Relationship');
  let left = longest_workbook;
  for (const entry of entries.filter(({ name }) => /worksheets\/[^/]+\.xml$/i.test(name)).slice(0, most_sheets)) {
    const link = links.find(({ about }) => `/${entry.name}`.endsWith(attribute(about, 'Target')))?.about ?? '';
    const tab = tabs.find(({ about }) => attribute(about, '\\w+:id') === attribute(link, 'Id'))?.about ?? '';
    const xml = await textOf(entry, Math.min(longest, left));
    left -= xml.length;
    yield { name: attribute(tab, 'name'), rows: rowsOf(xml, strings) };
  }
}

export function keyOf(heading: string): string {
  return heading.normalize('NFKC').replaceAll(/[\s:*\u200b\ufeff]/g, '').replace(/\(元\)$|\/元$/, '');
}

function attribute(about: string, name: string): string {
  return plain(new RegExp(`\\s${name}=(["'])(.*?)\\1`).exec(about)?.[2] ?? '');
}

function rowsOf(sheet: string, strings: readonly string[]): Sheet['rows'] {
  return elementsOf(sheet, 'row').map((cells) => elementsOf(cells.inside, 'c').map(({ about, inside }) => {
    const [kind = 'n', value = ''] = [/\bt=["'](\w+)/.exec(about)?.[1], elementsOf(inside, 'v')[0]?.inside];
    const [, column = '', row = ''] = /\br=["']([A-Z]+)(\d+)/.exec(about) ?? [];
    // A truth value is a filled cell, and no figure.
    const text = kind === 'b' ? 'TRUE' : kind === 's' ? strings[Number.parseInt(value, 10)] ?? '' : kind === 'inlineStr' ? wordsOf(inside) : plain(value);
    return { text, isNumber: kind === 'n', column, row };
  }).filter(({ text }) => text.trim() !== ''));
}

/** Without what is written above the letters to say how they sound. */
function wordsOf(text: string): string {
  return elementsOf(text.split(/<(?:\w+:)?rPh\b/)[0] ?? '', 't').map(({ inside }) => plain(inside)).join('');
}

function plain(text: string): string {
  const named: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: '\'' };
  return text.replaceAll(/&(#?\w{1,8});|_x([0-9A-F]{4})_/g, (whole, name?: string, unit?: string) =>
    name === undefined ? String.fromCharCode(Number(`0x${unit ?? ''}`)) : name.startsWith('#') ? String.fromCodePoint(Number(`0${name.slice(1)}`)) : named[name] ?? whole);
}

/** The whole elements of a name, in one pass. The pages' policy keeps text from the browser's own parser, and a sheet is cut off besides. */
function elementsOf(xml: string, name: string): readonly { readonly about: string; readonly inside: string }[] {
  const found = [];
  let open: { readonly about: string; readonly from: number } | null = null;
  for (const { 0: tag, 1: closing, 2: about = '', index } of xml.matchAll(new RegExp(`<(/?)(?:\\w+:)?${name}((?:[\\s/][^<>]*)?)>`, 'g'))) {
    if (closing === '' && about.endsWith('/')) {
      found.push({ about, inside: '' });
    } else if (closing === '') {
      open = { about, from: index + tag.length };
    } else if (open !== null) {
      found.push({ about: open.about, inside: xml.slice(open.from, index) });
      open = null;
    }
  }

  return found;
}
