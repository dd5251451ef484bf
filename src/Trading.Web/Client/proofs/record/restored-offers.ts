// Auction offers that were restored from their receipts after the centre had lost them.
import { readReceipts, type KeptReceipt } from '../log/receipts';
import { sameBytes } from '../primitives/bytes';
import type { OfferRecord } from '../records/auctions';
import { actsOf, type SaidAct } from './acts';
import { playAuction, type AuctionStory } from './auction-story';
import { expect } from './finding';
import { isReverse } from './offer-rules';
import type { OpenedRecord } from './opened-record';
import { isSignedByCentre } from './restored-acts';

/** Throws unless the event says what its receipt says, and leads only if it is at least as good as the leading offer. */
export function checkRestoredOffer(auction: AuctionStory, { event: { version }, body }: SaidAct): KeptReceipt {
  const [receipt] = readReceipts(body.text('receipt'));
  const offer = receipt?.stated;
  expect(
    receipt !== undefined && receipt.event !== null && offer?.auction === auction.id
      && sameBytes(receipt.event, body.digest('event')) && receipt.received.getTime() === body.time('received_at').getTime()
      && offer.number === body.number('number') && offer.priceFen === body.number('price')
      && offer.quantity === (body.has('quantity') ? body.number('quantity') : null)
      && auction.bidders.get(offer.number)?.isAdmitted === true
      && (body.flag('leads') ? compare(offer, auction) >= 0 : compare(offer, auction) <= 0),
    `事件 ${version}：恢复的报价与回执不符`, `event ${version}: the restored offer does not follow from its receipt`);
  return receipt;
}

/** Throws unless the centre signed each receipt, for an event that the archive lacks. */
export async function checkLost(record: OpenedRecord, receipts: readonly KeptReceipt[]): Promise<void> {
  const events = await record.events();
  for (const receipt of receipts) {
    expect(
      await isSignedByCentre(record, receipt) && !events.some(({ digest }) => sameBytes(digest, receipt.event!)),
      '恢复报价所凭的回执不是中心就丢失的报价签发的', 'the centre did not sign a restored offer\'s receipt for a lost offer');
  }
}

/** Whether a lost offer was restored from this receipt, or the last offer is better. */
export async function isOfferMadeUpFor(record: OpenedRecord, { event: lost, received, stated }: KeptReceipt): Promise<boolean> {
  const acts = await actsOf(record);
  if (acts.some(({ event, body }) => event.type === 'offer_restored' && lost !== null && sameBytes(body.digest('event'), lost))) {
    return true;
  }

  const isLost = acts.filter(({ event, body }) => event.type === 'service_interrupted' && body.has('outage'))
    .map(({ body }) => body.one('outage'))
    .some((outage) => outage.has('is_restore') && outage.time('since') <= received && received < outage.time('until'));
  if (!isLost || stated === undefined) {
    return false;
  }

  const auction = await playAuction(record, () => undefined);
  const order = compare(stated, auction);
  return order < 0 || (order === 0 && auction.top?.number === stated.number);
}

/** Positive if the offer is better than the leading one, and 0 if they are equal. */
function compare(offer: OfferRecord, auction: AuctionStory): number {
  const { top } = auction;
  if (top === null) {
    return 1;
  }

  return offer.priceFen === top.price
    ? (offer.quantity ?? 0) - (top.quantity ?? 0)
    : (offer.priceFen - top.price) * (isReverse(auction) ? -1 : 1);
}
