// The page for the day: the cards of all openings and draws, their automatic steps and one batch, in one tab.
import { runsAutomatically } from '../../Client/acts/automatic';
import { Batch } from '../../Client/acts/batch';
import { batchItems } from '../../Client/acts/batch-item';
import { startCards, type Act } from '../../Client/acts/cards';
import { stayAwake } from '../../Client/pages/awake';
import { busy, find } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { mergeCards } from '../../Client/pages/live-cards';
import { startLive } from '../../Client/pages/live-part';
import { say, Sentence } from '../../Client/pages/say';
import { drawOf, performInDraw } from '../../Experts/Draws/perform-in-draw';
import { perform } from '../../Tendering/Tasks/perform';

const refresh_ms = 500;

const root = find<HTMLElement>(document, '#today');
const rows = find<HTMLElement>(root, '[data-rows]');
const [keys, unlock] = [find<HTMLFormElement>(root, '#keys'), find<HTMLButtonElement>(root, '[data-unlock]')];
const box = new KeyBox(find(keys, '[data-keys]'));
const act: Act = (card, ...rest) => (drawOf(card) === undefined ? perform : performInDraw)(card, ...rest);
const now = startLive(root, mergeRows);
const batch = new Batch(find(root, '#batch'), box, now, act);
start(rows);
showState();

keys.addEventListener('submit', (event) => {
  event.preventDefault();
  void busy(unlock, find(keys, '[data-working]'), say('正在解锁…', 'Unlocking …'), async () => {
    await box.open('both');
  }).catch((failure: unknown) => {
    // The key box shows its own errors beside their fields.
    if (!(failure instanceof Sentence)) {
      throw failure;
    }
  });
});

const slept = find<HTMLElement>(root, '[data-slept]');
stayAwake(() => {
  slept.hidden = false;
});
find(slept, 'button').addEventListener('click', () => {
  slept.hidden = true;
});

// Another tab can join an opening or lock the key, and an automatic step can stop, without an event on this page.
window.setInterval(showState, refresh_ms);

function start(cards: ParentNode): void {
  startCards(cards, box, now, act);
}

function mergeRows(part: Document): boolean {
  const next = [...part.querySelectorAll<HTMLElement>('[data-rows] > [data-key]')];
  let areCardsFresh = true;
  const areRowsFresh = mergeCards(rows, next, (kept, row) => {
    areCardsFresh = mergeRow(kept, row) && areCardsFresh;
    return true;
  }, start);
  for (const ended of rows.querySelectorAll(':scope > :not([data-key])')) {
    ended.remove();
  }

  showState();
  return areRowsFresh && areCardsFresh;
}

function mergeRow(kept: HTMLElement, row: HTMLElement): boolean {
  const [status, fresh, cards] = [find(kept, '[data-status]'), find(row, '[data-status]'), find(kept, '[data-cards]')];
  if (status.textContent !== fresh.textContent) {
    status.replaceWith(fresh);
  }

  const isFresh = mergeCards(
    cards, row.querySelectorAll<HTMLElement>('[data-cards] > [data-key]'),
    (old, card) => old.dataset['print'] === card.dataset['print'], start);
  // The row's status says what has been done, so the notices of finished steps would only pile up.
  for (const finished of cards.querySelectorAll(':scope > :not([data-key]) .is-done')) {
    finished.closest('[data-cards] > *')?.remove();
  }

  return isFresh;
}

function showState(): void {
  batch.update();
  const routine = batchItems().map(({ card }) => card);
  let needsKey = false;
  for (const fold of rows.querySelectorAll<HTMLDetailsElement>('[data-cards] > details')) {
    const card = find<HTMLElement>(fold, '[data-task]');
    const [hasFailed, isDone] = [card.querySelector('.error:not([hidden])') !== null, card.matches('.is-done')];
    const isAutomatic = !hasFailed && !isDone && runsAutomatically(card);
    const needsDecision = fold.dataset['isDue'] === 'true' && !isDone && !isAutomatic && !routine.includes(card);
    fold.open ||= hasFailed || needsDecision;
    find<HTMLElement>(fold, '[data-is-automatic]').hidden = !isAutomatic;
    find<HTMLElement>(fold, '[data-has-failed]').hidden = !hasFailed;
    find<HTMLElement>(fold, '[data-is-done]').hidden = !isDone;
    needsKey ||= isAutomatic && !box.isOpen;
  }

  unlock.hidden = box.isOpen;
  find<HTMLElement>(root, '[data-needs-key]').hidden = !needsKey;
}
