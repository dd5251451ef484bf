// What the cover of a priced bill states, read on the bidder's machine by the headings and rules of the centre's reader (UsualWords, CellText): a
// heading, and its value in the next filled cell of the row.
import { fenOf } from '../../Client/pages/amounts';
import { keyOf, sheetsOf, type Cell } from './sheets';

export interface BillCover {
  /** In fen; null where none could be read. */
  readonly total: number | null;
  /** 标段, as it is written; null where none is. */
  readonly lot: string | null;
}

export const no_cover: BillCover = { total: null, lot: null };

/** Bytes that are read of each sheet: a cover is at the top. */
const longest_sheet = 256 * 1024;

const titles = ['投标总价', '投标报价', '已标价工程量清单'];
const total_headings = ['总价(小写)', '投标总价(小写)', '投标总价', '投标报价(小写)', '投标报价', '小写', '(小写)'];
const lot_headings = ['标段', '标段名称', '标段编号'];

/** A sheet with the title of a cover counts before any other. What is no workbook has no cover. */
export async function coverOf(workbook: Blob): Promise<BillCover> {
  try {
    let found = no_cover;
    for await (const { rows } of sheetsOf(workbook, longest_sheet)) {
      // The title of a cover may be one of these words too: a figure stands behind the right one.
      const total = valuesOf(rows, total_headings).map(totalOf).find((fen) => fen !== null && fen > 0) ?? null;
      const cover = { total, lot: valuesOf(rows, lot_headings)[0]?.text.trim() ?? null };
      if (total !== null && rows.some((cells) => cells.some(({ text }) => titles.includes(keyOf(text))))) {
        return cover;
      }

      found = found.total === null && total !== null ? cover : found;
    }

    return found;
  } catch {
    return no_cover;
  }
}

function valuesOf(rows: readonly (readonly Cell[])[], headings: readonly string[]): readonly Cell[] {
  return rows.flatMap((cells) => cells.filter((_, i) => i > 0 && headings.includes(keyOf(cells[i - 1]!.text))));
}

/** A spreadsheet shows fifteen digits of what it stores: 177356.67999999999 is 177,356.68. */
function totalOf({ text, isNumber }: Cell): number | null {
  const fen = isNumber ? Math.round(Number((Number(text) * 100).toPrecision(15))) : fenOf(text.replace(/^'/, ''));
  return fen !== null && Number.isSafeInteger(fen) ? fen : null;
}
