// Records of an evaluation that are written in the browser: sheet/1 with the closed marks behind it, clarification/1.
import { concat, utf8, type Bytes } from '../primitives/bytes';
import { sm3, type Digest } from '../primitives/sm3';
import { readLines, writeLines, type Line } from './line-record';
import { shapeOf } from './shapes';
import { timeText } from './times';

/** 评分承诺: a member hands in its marks closed, and is bound to them by their digest. */
export interface SheetRecord {
  readonly tender: string;
  readonly lot: string;
  readonly member: Digest;
  readonly session: Digest;
  readonly sheetSm3: Digest;
  readonly time: Date;
}

export function sheetText(record: SheetRecord): string {
  return writeLines(shapeOf('sheet/1'), [
    ['tender', record.tender],
    ['lot', record.lot],
    ['member', record.member],
    ['session', record.session],
    ['sheet-sm3', record.sheetSm3],
    ['time', timeText(record.time)],
  ]);
}

export function readSheet(text: string): SheetRecord {
  const group = readLines(shapeOf('sheet/1'), text);
  return {
    tender: group.text('tender'), lot: group.text('lot'), member: group.digest('member'), session: group.digest('session'),
    sheetSm3: group.digest('sheet-sm3'), time: new Date(group.text('time')),
  };
}

/** What a closed sheet holds: 32 random bytes, then the marks/1 text. Without them so few marks could be guessed from the digest. */
export function sheetMessage(salt: Uint8Array, marks: string): Bytes {
  return concat(salt, utf8(marks));
}

export function sheetCommitment(salt: Uint8Array, marks: string): Digest {
  return sm3(sheetMessage(salt, marks));
}

/** A file that goes with a signed text. */
export interface AttachedFile {
  readonly sm3: Digest;
  readonly name: string;
}

/** 澄清答复: a bidder's written answer to the committee. */
export interface ClarificationRecord {
  readonly tender: string;
  readonly lot: string;
  readonly bidder: string;
  readonly number: number;
  /** The corrected price that the bidder accepts; null where it was asked for none, or does not accept it. */
  readonly priceFen: number | null;
  readonly paragraphs: readonly string[];
  /** What proves the answer. */
  readonly files: readonly AttachedFile[];
  readonly time: Date;
}

export function clarificationText(record: ClarificationRecord): string {
  return writeLines(shapeOf('clarification/1'), [
    ['tender', record.tender],
    ['lot', record.lot],
    ['bidder', record.bidder],
    ['number', record.number],
    ...(record.priceFen === null ? [] : [['price-fen', record.priceFen] satisfies Line]),
    ...record.paragraphs.map((paragraph): Line => ['text', paragraph]),
    ...record.files.map(({ sm3, name }): Line => ['file', sm3, name]),
    ['time', timeText(record.time)],
  ]);
}

/** What every statement of a member begins and ends with. */
export interface MemberRecord {
  readonly tender: string;
  readonly lot: string;
  readonly member: Digest;
  readonly time: Date;
}

/** 回避声明: with a reason the member has an interest and withdraws; null where it has none. */
export function recusalText(record: MemberRecord & { readonly reason: string | null }): string {
  return memberText('recusal/1', record, [
    ['interest', record.reason === null ? 'none' : 'yes'],
    ...(record.reason === null ? [] : [['reason', record.reason] satisfies Line]),
  ]);
}

/** 定标选票: commits a panel member to its choices and reason without showing them. */
export function ballotText(record: MemberRecord & { readonly vote: number; readonly ballotSm3: Digest }): string {
  return memberText('ballot/1', record, [['vote', String(record.vote)], ['ballot-sm3', record.ballotSm3]]);
}

/** One bid that a member finds not to conform, by which ground, and why. */
export interface ReviewFault {
  readonly bidder: string;
  readonly ground: string;
  readonly reason: string;
}

/** 初步评审表: what it does not name conforms. */
export function reviewText(record: MemberRecord & { readonly faults: readonly ReviewFault[] }): string {
  return memberText('review/1', record, record.faults.map(({ bidder, ground, reason }): Line => ['fault', bidder, ground, reason]));
}

/** 资格审查表: each opened bidder once, as qualified or with what it lacks. */
export function qualificationText({ tender, lot, qualified, faults, time }: {
  readonly tender: string;
  readonly lot: string;
  readonly qualified: readonly string[];
  readonly faults: readonly ReviewFault[];
  readonly time: Date;
}): string {
  return writeLines(shapeOf('qualification/1'), [
    ['tender', tender], ['lot', lot], ...qualified.map((bidder): Line => ['qualified', bidder]),
    ...faults.map(({ bidder, ground, reason }): Line => ['fault', bidder, ground, reason]), ['time', timeText(time)],
  ]);
}

/** 评标报告签署: with paragraphs of dissent the member differs; without any it agrees. */
export function reportText(record: MemberRecord & { readonly reportSm3: Digest; readonly dissent: readonly string[] }): string {
  return memberText('report/1', record, [
    ['report-sm3', record.reportSm3], ...record.dissent.map((paragraph): Line => ['dissent', paragraph]),
  ]);
}

function memberText(type: string, { tender, lot, member, time }: MemberRecord, lines: readonly Line[]): string {
  return writeLines(shapeOf(type), [['tender', tender], ['lot', lot], ['member', member], ...lines, ['time', timeText(time)]]);
}
