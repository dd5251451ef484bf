// Task cards that no public stream reports on. They are refreshed by polling the page, and typed input is kept.
import { centreTime, find } from '../pages/form';
import { readPart } from '../pages/fresh-part';
import { KeyBox } from '../pages/key-box';
import { mergeCards } from '../pages/live-cards';
import { startCards, type Act } from './cards';

const ask_every_ms = 5_000;

/** Starts the cards under the element marked `data-NAME`, if the page has one. */
export function pollCards(name: string, act: Act, started?: (card: HTMLElement) => void): void {
  const root = document.querySelector<HTMLElement>(`[data-${name}]`);
  if (root === null) {
    return;
  }

  const keys = root.querySelector<HTMLElement>('[data-keys]');
  const box = keys === null ? null : new KeyBox(keys);
  const now = keys === null ? (): Date => new Date() : centreTime(keys);
  // Each card as the server drew it, before anybody typed into it.
  const drawn = new WeakMap<Element, string>();
  const cardsOf = (page: ParentNode): readonly HTMLElement[] => Array.from(page.querySelectorAll<HTMLElement>('[data-cards] > [data-key]'), (card) => {
    drawn.set(card, card.outerHTML);
    return card;
  });
  const startCard = (card: HTMLElement): void => {
    startCards(card, box, now, act);
    started?.(card);
  };
  const ask = async (): Promise<void> => {
    const page = await readPart(name).catch(() => null);
    const fresh = page?.querySelector(`[data-${name}]`) ?? null;
    find<HTMLElement>(root, '[data-lost]').hidden = fresh !== null;
    if (fresh !== null) {
      mergeCards(find(root, '[data-cards]'), cardsOf(fresh), (kept, card) => drawn.get(kept) === drawn.get(card), startCard);
    }
  };

  cardsOf(root).forEach(startCard);
  root.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  root.addEventListener('done', () => void ask());
  window.setInterval(() => void ask(), ask_every_ms);
}
