// The cards of a person's open tasks on any page: each is done from its own button, with the keys opened once for the page.
import { eventText } from '../pages/told';
import { isDoneBefore, type ActAnswer } from '../pages/centre';
import { fileErrorOf } from '../pages/file-errors';
import { busy, find, forgetFaults, sentenceOf } from '../pages/form';
import type { KeyBox } from '../pages/key-box';
import { say, Sentence } from '../pages/say';
import { runWhenAgreed } from './automatic';
import { startConditionalFields } from './conditional-fields';
import { startDraw } from './draw';
import { isCovered } from './participation';

/** What the button of a card does. */
export type Act = (card: HTMLElement, box: KeyBox | null, now: () => Date) => Promise<ActAnswer>;

export function startCards(root: ParentNode, box: KeyBox | null, now: () => Date, act: Act): void {
  for (const card of root.querySelectorAll<HTMLElement>('[data-task]')) {
    startCard(card, box, now, act);
  }
}

function startCard(card: HTMLElement, box: KeyBox | null, now: () => Date, act: Act): void {
  if (card.dataset['form'] === 'draw' && card.querySelector('[data-draw]') !== null) {
    // A card has no step while it waits, or if the draw ended while the server rendered it.
    startDraw(card);
  }

  startConditionalFields(card);
  card.querySelector('[data-do]')?.addEventListener('click', () => {
    attempt(card, 'pressed', () => act(card, box, now)).catch((failure: unknown) => {
      showFailure(card, failure);
    });
  });
  if (box !== null) {
    void runWhenAgreed(card, box, () => attempt(card, 'automatic', () => act(card, box, now)), (failure) => {
      showFailure(card, failure);
      card.querySelector('[data-do]')?.scrollIntoView({ block: 'nearest' });
    });
  }
}

/** Sends a card's command and shows its success. The caller shows a failure. */
export async function attempt(
  card: HTMLElement, origin: 'pressed' | 'batched' | 'automatic', send: () => Promise<ActAnswer>,
): Promise<void> {
  find<HTMLElement>(card, '[data-error]').hidden = true;
  card.querySelector('[data-done]')?.setAttribute('hidden', '');
  forgetFaults(card);
  // A browser restores choices without an event, and the fields that depend on them must not stay hidden.
  card.dispatchEvent(new Event('refresh'));
  try {
    await busy(find<HTMLButtonElement>(card, '[data-do]'), find(card, '[data-working]'), say('正在办理…', 'Working …'), async () => {
      card.toggleAttribute('data-automatic', origin === 'automatic');
      card.toggleAttribute('data-batched', origin === 'batched');
      showDone(card, await send());
    });
  } catch (failure) {
    if (!isDoneBefore(failure)) {
      throw failure;
    }

    showDone(card, null);
  }
}

export function showFailure(card: HTMLElement, failure: unknown): void {
  if (!(failure instanceof Sentence && failure.field !== null && document.getElementById(`${failure.field}-error`) !== null)) {
    const wrong = find<HTMLElement>(card, '[data-error]');
    wrong.textContent = fileErrorOf(card, failure) ?? sentenceOf(failure);
    wrong.hidden = false;
  }
}

/** Without an answer where it was done before. */
function showDone(card: HTMLElement, answer: ActAnswer | null): void {
  card.classList.add('is-done');
  find<HTMLButtonElement>(card, '[data-do]').hidden = true;
  const done = find<HTMLElement>(card, '[data-done]');
  done.hidden = false;
  find<HTMLElement>(done, '[data-event]').textContent = answer === null ? '' : eventText(answer);
  if (!isCovered(card)) {
    // The button that had the keyboard is gone.
    done.focus();
  }

  card.dispatchEvent(new CustomEvent('done', { bubbles: true }));
}
