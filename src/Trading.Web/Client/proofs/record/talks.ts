// Last offers against what their suppliers signed. The public form withholds all of the talks.
import { sameBytes } from '../primitives/bytes';
import { readLines } from '../records/line-record';
import { shapeOf } from '../records/shapes';
import { offerCommitment } from '../records/talks';
import { actsOf, type SaidAct } from './acts';
import type { Checking } from './checking';
import { expect, type Finding } from './finding';
import { signaturesHold } from './signatures';

/** Each last offer that was opened is the price that its supplier's signed digest stands for; times and turns are the rules'. */
export async function lastOffersAreTheSealed(checking: Checking): Promise<Finding> {
  const acts = await actsOf(checking.record);
  for (const { body } of acts.filter(({ event }) => event.type === 'last_offers_opened')) {
    for (const offer of body.many('offers')) {
      const [lot, bidder] = [body.text('lot'), offer.text('bidder')];
      const own = (type: string): SaidAct | undefined =>
        acts.find((act) => act.event.type === type && act.body.text('lot') === lot && act.body.text('bidder') === bidder);
      const [sealed, released] = [own('last_offer_sealed'), own('last_offer_released')];
      const signed = sealed === undefined ? null : readLines(shapeOf('last-offer/1'), sealed.body.one('statement').text('text'));
      expect(
        signed !== null && released !== undefined
          && sameBytes(signed.digest('offer-sm3'), offerCommitment({ tender: signed.text('tender'), lot, bidder }, released.body.digest('salt'), offer.number('price'))),
        `标段 ${lot}：${bidder} 的最后报价不是它签名密封的`, `lot ${lot}: the final offer of ${bidder} differs from the one that it signed`);
    }
  }

  return signaturesHold(checking);
}

/** How many responses a lot needs: as many as its rule pack asks, or two where its documents name a ground of law for that. */
export function fewestOf({ types }: Checking, acts: readonly SaidAct[], lot: string): number {
  const pack = acts.find(({ event }) => event.type === 'tender_registered')?.body.text('rule_pack');
  const own = types.fewest?.map((entry) => entry.split('=')).find(([name]) => name === pack);
  if (own !== undefined) {
    return Number(own[1]);
  }

  const notice = acts.findLast(({ event }) => event.type === 'tender_published' || event.type === 'documents_amended');
  const terms = notice?.body.one('documents').many('lots').find((one) => one.text('lot') === lot);
  return terms?.has('talks') === true && terms.one('talks').has('two_suffice') ? 2 : 3;
}
