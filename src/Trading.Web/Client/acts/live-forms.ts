// Keeps a page's forms up to date over its live connection, without losing typed input.
import { accessEnded, LivePage } from '../live/live-page';
import { centreTime, find } from '../pages/form';
import { KeyBox } from '../pages/key-box';
import { mergeCards } from '../pages/live-cards';
import { startCards, type Act } from './cards';

/** Starts the cards under the element marked `data-NAME`, if the page has one. NAME is its name in LivePagesSetup.cs. */
export function startLiveForms(name: string, act: Act, started?: (card: HTMLElement) => void): void {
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
  const lost = find<HTMLElement>(root, '[data-lost]');
  const retrying = lost.textContent;
  const page = new LivePage(name, {
    lost: () => {
      [lost.hidden, lost.textContent] = [false, retrying];
    },
    panel: (panel) => {
      const fresh = panel?.querySelector(`[data-${name}]`) ?? null;
      lost.hidden = fresh !== null;
      if (fresh === null) {
        lost.textContent = accessEnded();
        return true;
      }

      return mergeCards(find(root, '[data-cards]'), cardsOf(fresh), (kept, card) => drawn.get(kept) === drawn.get(card), startCard);
    },
  });

  cardsOf(root).forEach(startCard);
  root.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  root.addEventListener('done', () => {
    page.refresh();
  });
}
