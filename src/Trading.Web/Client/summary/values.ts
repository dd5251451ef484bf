// Formats the values of a summary for people.
import { amountInFigures, amountInWords } from '../pages/amounts';
import { say } from '../pages/say';

/** Chinese and English wording by key. */
export type Labels = Readonly<Record<string, readonly [chinese: string, english: string]>>;

export type Row = readonly [label: string, value: string];

/** Looks up the display name of a signed identifier. Tenders and lots are keyed `tender ID` and `lot ID`. */
export type NameOf = (id: string) => string | undefined;

const beijing_ms = 8 * 3_600_000;

/** Returns the wording of the first key that has one. */
export function labelOf(labels: Labels, ...keys: readonly string[]): string | undefined {
  const found = labels[keys.find((key) => Object.hasOwn(labels, key)) ?? ''];
  return found === undefined ? undefined : say(...found);
}

/** Names are not signed, so the signed identifier stays beside its name. */
export function named(id: string, name: string | undefined): string {
  return name === undefined ? id : say(`${name}（${id}）`, `${name} (${id})`);
}

export function yuan(fen: number): string {
  return say(`${amountInFigures(fen)} 元（${amountInWords(fen)}）`, `CNY ${amountInFigures(fen)}`);
}

/** @param isEnd Whether a period ends at this time. Midnight is then 24:00 of the day before. */
export function beijingTime(time: string, isEnd: boolean): string {
  const at = Date.parse(time) + beijing_ms;
  const endsDay = isEnd && at % 86_400_000 === 0;
  const date = new Date(endsDay ? at - 1 : at);
  const clock = date.toISOString().slice(11, 19).replace(/:00$/, '');
  return say(
    `${date.getUTCFullYear()}年${date.getUTCMonth() + 1}月${date.getUTCDate()}日${endsDay ? '24时' : ` ${clock}`}（北京时间）`,
    `${date.toISOString().slice(0, 10)} ${endsDay ? '24:00' : clock} Beijing time`);
}
