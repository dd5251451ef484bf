// What a supplier signs in the talks: response/1, leave/1, and last-offer/1 with the price behind it.
import { utf8 } from '../primitives/bytes';
import { sm3, type Digest } from '../primitives/sm3';
import type { AttachedFile } from './evaluation';
import { writeLines, type Line } from './line-record';
import { shapeOf } from './shapes';
import { timeText } from './times';

/** Whose talks, about what. */
export interface Talking {
  readonly tender: string;
  readonly lot: string;
  readonly bidder: string;
}

export interface TalkResponse {
  readonly round: number;
  /** How many changes of the needs it takes into account. */
  readonly changes: number;
  readonly paragraphs: readonly string[];
  readonly files: readonly AttachedFile[];
}

export function responseText(who: Talking, { round, changes, paragraphs, files }: TalkResponse, time: Date): string {
  return textOf('response/1', who, time, [
    ['round', round], ['changes', changes],
    ...paragraphs.map((paragraph): Line => ['text', paragraph]), ...files.map(({ sm3: digest, name }): Line => ['file', digest, name]),
  ]);
}

export function leaveText(who: Talking, reason: string | null, time: Date): string {
  return textOf('leave/1', who, time, reason === null ? [] : [['reason', reason]]);
}

export function lastOfferText(who: Talking, changes: number, offerSm3: Digest, time: Date): string {
  return textOf('last-offer/1', who, time, [['changes', changes], ['offer-sm3', offerSm3]]);
}

/** Without the 32 random bytes a price could be guessed from its digest; it names its supplier, so that a copy opens to nothing. */
export function offerCommitment({ tender, lot, bidder }: Talking, salt: Uint8Array, priceFen: number): Digest {
  return sm3(salt, utf8(`${tender} ${lot} ${bidder} ${priceFen}`));
}

function textOf(type: string, { tender, lot, bidder }: Talking, time: Date, lines: readonly Line[]): string {
  return writeLines(shapeOf(type), [['tender', tender], ['lot', lot], ['bidder', bidder], ...lines, ['time', timeText(time)]]);
}
