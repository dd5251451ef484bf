// A new draft that follows a lot: one that failed, or one that ended with a list.
import { act } from '../../Client/pages/centre';
import { hex } from '../../Client/proofs/primitives/bytes';
import { draw, systemEntropy } from '../../Client/proofs/primitives/entropy';

/** Begins it for the lot that the card names, and goes there. */
export async function startFollowing(card: HTMLElement, template: string): Promise<never> {
  const { tender = '', lot = '', role = '', tenderee = '', agency = '', centre = '' } = card.dataset;
  const id = hex(draw(systemEntropy, 8));
  await act(`/api/drafts/${id}/acts/start_draft`, {
    tenderee, template, follows: { tender, lot }, requires_complete_notices: true,
    ...(agency === '' ? {} : { agency }), ...(centre === '' ? {} : { centre }),
  }, role);
  window.location.href = `/drafts/${id}`;
  // The page is left: the card stays busy until then.
  return new Promise<never>(() => undefined);
}
