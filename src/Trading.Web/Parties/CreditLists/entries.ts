// The text of all public lists: a line for each list with its day, an empty one, then an entry a line.
import { say } from '../../Client/pages/say';

export interface OwnEntry {
  readonly kind: string;
  readonly reference: string;
  readonly from: string;
  /** From this day on it counts no more; null where it has no end. */
  readonly until: string | null;
}

export interface OwnCredit {
  readonly entries: readonly OwnEntry[];
  /** The day of the oldest list; null where none is loaded. */
  readonly oldest: string | null;
}

/** What the lists say of a company on a day of Beijing. */
export function entriesOf(text: string, code: string, now: Date): OwnCredit {
  const today = new Date(now.getTime() + 8 * 3_600_000).toISOString().slice(0, 10);
  const heads = text.startsWith('\n') ? 0 : text.indexOf('\n\n');
  const days = text.slice(0, heads).split('\n').map((line) => line.split('\t')[1] ?? '').filter((day) => day !== '').sort();
  const entries: OwnEntry[] = [];
  for (let at = text.indexOf(`\n${code}\t`); at >= 0; at = text.indexOf(`\n${code}\t`, at + 1)) {
    const end = text.indexOf('\n', at + 1);
    const [, kind = '', from = '', until = '', reference = ''] = text.slice(at + 1, end < 0 ? text.length : end).split('\t');
    if (from <= today && (until === '' || today < until)) {
      entries.push({ kind, reference, from, until: until === '' ? null : until });
    }
  }

  return { entries, oldest: days[0] ?? null };
}

/** Describes a search that found no entry. Without a list, that proves nothing. */
export function absenceOf(oldest: string | null): { readonly look: string; readonly text: string } {
  if (oldest === null) {
    return {
      look: 'state wait',
      text: say('未能比对：还没有载入任何名单，请在“信用中国”查询。', 'Not checked: no list is loaded yet. Search Credit China.'),
    };
  }

  return {
    look: 'state good',
    text: say(`名单中没有该单位（名单日期最早为 ${oldest}）`, `The lists do not name this company (the oldest is dated ${oldest})`),
  };
}
