// What people keep or sign of an act: offer-receipt/1, act-receipt/1, terms/1.
import { asDigest, type Digest } from '../primitives/sm3';
import { fromBase64 } from '../primitives/bytes';
import { readLines, writeLines, type Group } from './line-record';
import type { RecordSubject } from './manifest';
import { shapeOf } from './shapes';
import { timeText } from './times';

/** 报价回执: what became of one offer. */
export function readOfferReceipt(text: string): Received & { readonly auction: string; readonly offer: Digest; readonly event: Digest | null } {
  const group = readLines(shapeOf('offer-receipt/1'), text);
  const event = fromBase64(group.optional('event-sm3') ?? '');
  return {
    auction: group.text('auction'), offer: group.digest('offer-sm3'), event: event === null || event.length === 0 ? null : asDigest(event),
    received: new Date(group.text('received')),
  };
}

interface Received {
  readonly received: Date;
}

interface Named {
  readonly subject: RecordSubject;
  readonly id: string;
}

/** 办理回执: an act was recorded. */
export function readActReceipt(text: string): Named & Received & { readonly event: Digest; readonly leafSalt: Digest } {
  const group = readLines(shapeOf('act-receipt/1'), text);
  return { ...subjectIn(group), event: group.digest('event-sm3'), leafSalt: group.digest('leaf-salt'), received: new Date(group.text('received')) };
}

/** 条件确认书: its signer agrees to exactly these conditions. */
export interface TermsRecord extends Named {
  /** SM3 of their canonical JSON. */
  readonly terms: Digest;
  readonly time: Date;
}

export function readTerms(text: string): TermsRecord {
  const group = readLines(shapeOf('terms/1'), text);
  return { ...subjectIn(group), terms: group.digest('terms-sm3'), time: new Date(group.text('time')) };
}

export function termsText({ subject, id, terms, time }: TermsRecord): string {
  return writeLines(shapeOf('terms/1'), [['subject', subject, id], ['terms-sm3', terms], ['time', timeText(time)]]);
}

function subjectIn(group: Group): Named {
  const [subject] = group.many('subject');
  return { subject: subject!.word(0) as RecordSubject, id: subject!.word(1) };
}
