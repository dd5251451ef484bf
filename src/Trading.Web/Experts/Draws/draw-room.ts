// The draw room: its story kept fresh for everybody, the own next step beside it, and the draw computed again right here.
import { startCards } from '../../Client/acts/cards';
import { centreTime, find } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { mergeCards } from '../../Client/pages/live-cards';
import { startLive } from '../../Client/pages/live-part';
import { performInDraw } from './perform-in-draw';
import { replay } from './replay';

const root = find<HTMLElement>(document, '#draw');
const keys = root.querySelector<HTMLElement>('#keys [data-keys]');
const box = keys === null ? null : new KeyBox(keys);
const now = keys === null ? () => new Date() : centreTime(keys);
const start = (cards: ParentNode): void => {
  startCards(cards, box, now, performInDraw);
};
root.addEventListener('submit', (event) => {
  event.preventDefault();
});
let isReplayed = false;
root.addEventListener('click', (event) => {
  const place = event.target instanceof Element && event.target.closest('[data-replay-start]')?.closest<HTMLElement>('[data-replay]');
  if (place) {
    isReplayed = true;
    replay(place);
  }
});
const cards = root.querySelector('[data-cards]');
if (cards !== null) {
  start(cards);
}

startLive(root, (part) => {
  // Who asked for the arithmetic keeps it when the room goes on.
  const place = part.querySelector<HTMLElement>('[data-replay]');
  if (isReplayed && place !== null) {
    replay(place);
  }

  return cards === null || mergeCards(
    cards, part.querySelectorAll<HTMLElement>('[data-cards] > [data-key]'),
    (kept, card) => kept.dataset['print'] === card.dataset['print'], start);
});
