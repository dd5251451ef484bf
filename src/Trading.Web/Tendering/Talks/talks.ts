// A supplier's side of the talks, kept fresh; nothing that is typed is lost when they go on. Without script the page reads by refresh.
import { startCards } from '../../Client/acts/cards';
import { centreTime, find } from '../../Client/pages/form';
import { readPart } from '../../Client/pages/fresh-part';
import { KeyBox } from '../../Client/pages/key-box';
import { mergeCards } from '../../Client/pages/live-cards';
import { actInTalks } from './acts';

/** Talks are secret, so that no public stream speaks of them: the page is asked. */
const ask_every_ms = 5_000;

function start(root: HTMLElement): void {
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
    startCards(card, box, now, actInTalks);
  };
  const ask = async (): Promise<void> => {
    const page = await readPart('talks').catch(() => null);
    const fresh = page?.querySelector('[data-talks]') ?? null;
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

const talks = document.querySelector<HTMLElement>('[data-talks]');
if (talks !== null) {
  start(talks);
}
