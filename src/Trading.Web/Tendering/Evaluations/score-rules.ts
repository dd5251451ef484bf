// Previews one member's points in the browser, because a sheet stays secret until it is opened. The server computes the result.
import { say } from '../../Client/pages/say';
import { decimalOf } from './decimals';

/** The limit of a number in marks/1. */
const largest_entry = 1_000;

export interface Choice {
  readonly points: string;
  readonly to?: string | undefined;
  readonly label?: string | undefined;
}

export interface Quantity {
  readonly rate?: string | undefined;
  readonly base?: string | undefined;
  readonly rankPoints?: readonly string[] | undefined;
  readonly proportional?: boolean;
  readonly lowestFirst?: boolean;
  readonly unit?: string | undefined;
  readonly decimals?: number;
}

interface Member {
  readonly id: string;
  readonly weight: string;
  readonly section?: string | undefined;
}

/** ScoreItem.cs. */
export interface Item extends Member {
  readonly name?: string;
  readonly maximum: string;
  readonly minimum?: string | undefined;
  readonly choices?: readonly Choice[] | undefined;
  readonly quantity?: Quantity | undefined;
}

/** ScoreSection.cs. */
export interface Section extends Member {
  readonly base: string;
  readonly floor?: string | undefined;
  readonly cap?: string | undefined;
  readonly decimals?: number | undefined;
}

export interface Table {
  readonly items: readonly Item[];
  readonly sections: readonly Section[];
}

/** Reads a decimal or a fraction such as 2/3. */
export function numberOf(text: string | undefined, absent = 0): number {
  const [above = '', below = '1'] = (text ?? '').normalize('NFKC').split('/');
  return above === '' ? absent : Number(above) / Number(below);
}

/** Rounds half away from zero, ignoring the noise of binary fractions. */
export function rounded(value: number, decimals = 4): number {
  return Math.sign(value) * Math.round(Number((Math.abs(value) * 10 ** decimals).toPrecision(12))) / 10 ** decimals;
}

/** The permitted scores, or the unit of a quantity. */
export function hintOf(item: Item): string {
  return item.quantity === undefined ? choicesOf(item).map(({ points, to }) => (to === undefined ? points : `${points}–${to}`)).join(' / ')
    : say(`几${item.quantity.unit ?? '项'}`, 'Quantity');
}

/** What a member's entry counts: points, or the units of a quantity. */
export function unitOf({ quantity }: Item): string {
  return quantity === undefined ? say('分', '') : quantity.unit ?? say('项', '');
}

export function problemOf(item: Item, text: string, markDecimals: number): string | null {
  const entry = decimalOf(text);
  if (entry === null) {
    return text.trim() === '' ? say('还没有评分。', 'Not scored yet.') : say('请填写数字。', 'Enter a number.');
  }

  const [value, decimals] = [Number(entry), item.quantity === undefined ? markDecimals : item.quantity.decimals ?? 0];
  if (item.quantity !== undefined) {
    if (value < 0 || value > largest_entry) {
      return say(`数量须在 0 到 ${largest_entry} 之间。`, `Enter a quantity from 0 to ${largest_entry}.`);
    }
  } else if (value > numberOf(item.maximum)) {
    return say(`不超过 ${item.maximum} 分。`, `Enter at most ${item.maximum}.`);
  } else if (!choicesOf(item).some(({ points, to }) => value >= numberOf(points) && value <= numberOf(to ?? points))) {
    return say(`只能给 ${hintOf(item)} 分。`, `Permitted scores: ${hintOf(item)}.`);
  }

  return (entry.split('.')[1] ?? '').length <= decimals ? null
    : decimals === 0 ? say('请填写整数。', 'Enter a whole number.') : say(`最多 ${decimals} 位小数。`, `Use at most ${decimals} decimals.`);
}

/** An entry's points before the weight. `rivals` returns the entries of all bids, for points that depend on them. */
export function pointsOf({ quantity, minimum, maximum }: Item, entry: number, rivals: () => readonly number[]): number {
  if (quantity?.rankPoints !== undefined) {
    const ahead = rivals().filter((other) => other > 0 && (quantity.lowestFirst === true ? other < entry : other > entry)).length;
    return entry === 0 ? 0 : numberOf(quantity.rankPoints[Math.min(ahead, quantity.rankPoints.length - 1)]);
  }

  if (quantity?.proportional === true) {
    const all = [entry, ...rivals()].filter((one) => one > 0);
    return entry === 0 ? 0 : numberOf(maximum) * (quantity.lowestFirst === true ? Math.min(...all) / entry : entry / Math.max(...all));
  }

  const [rate, most] = [numberOf(quantity?.rate), numberOf(maximum)];
  return quantity === undefined ? entry
    : clamp(numberOf(quantity.base, rate < 0 ? most : 0) + entry * rate, numberOf(minimum, most === 0 ? -Infinity : 0), most);
}

/** The weighted points of a section, or of the whole table. */
export function totalOf(table: Table, points: (item: Item) => number, section?: Section): number {
  const isInside = (row: Member): boolean => row.section === section?.id;
  const sum = [
    ...table.items.filter(isInside).map((item) => points(item) * numberOf(item.weight, 1)),
    ...table.sections.filter(isInside).map((inner) => totalOf(table, points, inner)),
  ].reduce((all, one) => all + one, 0);
  if (section === undefined) {
    return rounded(sum);
  }

  const held = clamp(numberOf(section.base) + sum, numberOf(section.floor, -Infinity), numberOf(section.cap, Infinity));
  return rounded(held * numberOf(section.weight, 1), section.decimals ?? 8);
}

function choicesOf(item: Item): readonly Choice[] {
  return item.choices ?? [{ points: item.minimum ?? '0', to: item.maximum }];
}

function clamp(value: number, floor: number, cap: number): number {
  return Math.min(Math.max(value, floor), cap);
}
