// 见证竞价结束: whoever is there when the time is up, with its key open, signs how it ended without being asked. Only the end that this
// page saw with its own eyes is signed so; another one waits for the person.
import { find } from '../Client/pages/form';
import type { KeyBox } from '../Client/pages/key-box';
import { endText } from '../Client/proofs/records/auctions';
import type { Room } from './view';

export function witness(cards: ParentNode, room: Room | null, box: KeyBox | null): void {
  const card = cards.querySelector<HTMLElement>('[data-command=countersign_end]:not(.is-done)');
  const text = card?.querySelector('[data-text]')?.textContent ?? '';
  const [top, number] = [room?.offers[0], Number(/^number (\d+)$/m.exec(text)?.[1])];
  if (card === null || room === null || top === undefined || box?.isOpen !== true || card.dataset['tried'] !== undefined) {
    return;
  }

  if (text === endText({
    auction: room.id, number, offers: room.height, leader: top.number, priceFen: top.price, quantity: top.quantity ?? null, time: new Date(top.at),
  })) {
    // Once: what is refused stands on the card, for the person to read.
    card.dataset['tried'] = '';
    find<HTMLButtonElement>(card, '[data-do]').click();
  }
}
