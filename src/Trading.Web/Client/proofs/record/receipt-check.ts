// A person's own receipts against the published record: that its acts were not left out and not changed.
import { hex, sameBytes, utf8 } from '../primitives/bytes';
import { sm3 } from '../primitives/sm3';
import { readReceipts, type KeptReceipt } from '../log/receipts';
import { readSubmit } from '../records/bidding';
import { expect, held, type Finding } from './finding';
import type { OpenedRecord } from './opened-record';
import { isMadeUpFor, isSignedByCentre } from './restored-acts';
import { isOfferMadeUpFor } from './restored-offers';
import type { ShownEvent } from './shown-event';

const madeUpFor: Readonly<Partial<Record<string, typeof isMadeUpFor>>> = { tender: isMadeUpFor, auction: isOfferMadeUpFor };

/** A file of receipts: one, or many of which those of this record count. Throws a CheckFault with the first difference. */
export async function receiptsFinding(record: OpenedRecord, text: string): Promise<Finding> {
  const all = readReceipts(text);
  const [only] = all;
  if (all.length === 1 && only !== undefined) {
    return receiptFinding(record, only);
  }

  const { subject, id } = await record.manifest();
  const own = all.filter((one) => one.subject === subject && one.id === id);
  expect(own.length > 0, `${all.length} 份回执都不是这份档案的`, `none of the ${all.length} receipts is for this archive`);
  for (const receipt of own) {
    await receiptFinding(record, receipt);
  }

  const rest = all.length - own.length;
  return held(
    `${own.length} 份回执所指的事件都在档案里${rest === 0 ? '' : `；另有 ${rest} 份是别的项目的`}`,
    `the archive contains the events of ${own.length} receipts${rest === 0 ? '' : `; ${rest} more are for other procedures`}`);
}

async function receiptFinding(record: OpenedRecord, receipt: KeptReceipt): Promise<Finding> {
  const { subject, id } = await record.manifest();
  expect(
    receipt.subject === subject && receipt.id === id, `回执是 ${receipt.id} 的，档案是 ${id} 的`,
    `the receipt is for ${receipt.subject} ${receipt.id}, but the archive is for ${subject} ${id}`);
  expect(await isSignedByCentre(record, receipt), '回执不是这份档案的中心签发的', 'the receipt was not signed by the centre that issued this archive');
  const { event: digest, leafSalt } = receipt;
  if (digest === null) {
    return held('由本中心签发：这次报价被拒绝，档案里没有它的事件', 'signed by the centre that issued this archive: the offer was refused, so it has no event');
  }

  const event = (await record.events()).find((one) => sameBytes(one.digest, digest));
  if (event === undefined && await madeUpFor[subject]?.(record, receipt) === true) {
    return held(
      '由本中心签发，所指的操作丢失后已凭回执恢复或者被取代',
      'signed by the centre that issued this archive, for an action lost in a database restore and later restored or superseded');
  }

  expect(
    event !== undefined && (leafSalt === null || sameBytes(event.leafSalt, leafSalt)), `回执所指的事件 ${hex(digest)} 不在档案里`,
    `the receipt's event ${hex(digest)} is missing from the archive`);
  const fault = receipt.checkProof(await record.logKey());
  expect(
    fault === null, `回执的日志证明不成立（${fault}）`,
    `the receipt's proof of inclusion in the public log fails verification with the archive's log key (${fault})`);
  await expectSameContent(record, receipt, event);
  return held(
    `由本中心签发，所指的事件在档案里（事件 ${event.version}）`, `signed by the centre that issued this archive, for an event that the archive contains (event ${event.version})`);
}

/** What was submitted or offered is what the record shows. */
async function expectSameContent(record: OpenedRecord, { bid, offer }: KeptReceipt, event: ShownEvent): Promise<void> {
  if (bid !== null) {
    const statement = event.body?.signed('statement');
    expect(
      ['bid_submitted', 'bid_replaced'].includes(event.type) && (statement === undefined || bid.isOf(readSubmit(statement.text), statement.sm3())),
      '回执与档案里的递交不同', 'the receipt\'s bidder, version, statement or files differ from the submission in the archive');
  } else if (offer !== null) {
    const found = event.type === 'final_offer_sealed' ? event.body?.one('offer').digest('file')
      : sm3(utf8((await record.privateParts()).get(event.version)?.signed('statement').text ?? ''));
    expect(
      found !== undefined && sameBytes(found, offer), '回执与档案里的报价不同',
      'the offer in the receipt differs from the offer in the corresponding archived event');
  }
}
