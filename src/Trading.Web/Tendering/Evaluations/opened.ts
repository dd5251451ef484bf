// 各评委评分: of many marks the page has one line a bidder. The table comes when its line is opened; without script a link leads to it.
import { readPart } from '../../Client/pages/fresh-part';

export function startOpened(cards: HTMLElement): void {
  // This event does not rise: it is met on its way down.
  cards.addEventListener('toggle', ({ target }) => {
    if (target instanceof HTMLDetailsElement && target.open) {
      void show(target);
    }
  }, { capture: true });
}

async function show(fold: HTMLDetailsElement): Promise<void> {
  const link = fold.querySelector('[data-marks-link]');
  const bidder = fold.dataset['marksOf'] ?? '';
  if (link !== null) {
    // Where nothing comes, the link is still there.
    const page = await readPart('marks', { marks: bidder }).catch(() => null);
    const table = page?.querySelector(`[data-marks-of="${CSS.escape(bidder)}"] .table-box`) ?? null;
    if (table !== null) {
      link.replaceWith(table);
    }
  }
}
