// Runs the steps that follow from a person's decision to join an opening or a draw. The server's task says which step is
// due, so a new tab continues where a closed one stopped (docs/decisions/0048-people-decide-once-and-their-pages-run-the-rounds.md).
import { Refused, Unreachable } from '../pages/centre';
import type { KeyBox } from '../pages/key-box';
import { say } from '../pages/say';
import { isDrawAgreed } from './draw';
import { Participation, type Duty } from './participation';

/** The duty that covers each step, apart from the rounds of a draw. */
const duties: Readonly<Record<string, Duty>> = {
  sign_window_shut: 'custody', release_shares: 'custody', close_window: 'host', join_draw: 'draw',
};

const check_ms = 500;
const retry_ms = 3000;

/** Another tab or person may have been faster. The card of such a step disappears before these retries are used up. */
const conflict_retries = 3;

/** The steps that this page completed. A late response may show the card of one again. */
const completed = new Set<string>();

/** Whether the person has agreed that the page runs this card's step. */
export function runsAutomatically(card: HTMLElement): boolean {
  const duty = duties[card.dataset['command'] ?? ''];
  return duty === undefined ? card.querySelector('[data-draw]') !== null && isDrawAgreed(card)
    : new Participation(card).duties.includes(duty);
}

/**
 * Runs a card's step as soon as the person has agreed to it and the keys are unlocked.
 * @param run Makes one attempt.
 * @param fail Shows why the automatic attempts stopped. The card's button still works.
 */
export async function runWhenAgreed(
  card: HTMLElement, box: KeyBox, run: () => Promise<void>, fail: (failure: unknown) => void,
): Promise<void> {
  const [button, line] = [card.querySelector<HTMLButtonElement>('[data-do]'), card.querySelector('[data-working]')];
  const [duty, draw] = [duties[card.dataset['command'] ?? ''], card.querySelector<HTMLElement>('[data-draw]')?.dataset['draw']];
  if (button === null || line === null || (duty ?? draw) === undefined) {
    return;
  }

  const step = `${card.id} ${draw ?? card.dataset['scope'] ?? ''}`;
  card.addEventListener('done', () => completed.add(step));
  const tell = (words: string): void => {
    if (line.textContent !== words) {
      line.textContent = words;
    }
  };
  let conflicts = 0;
  for (let delay = 0; ; delay = check_ms) {
    await pause(delay);
    if (!button.isConnected || completed.has(step)) {
      return;
    }

    if (button.disabled || !runsAutomatically(card)) {
      continue;
    }

    if (!box.isOpen) {
      tell(say('密钥尚未解锁；如果要求输入口令，请输入后点击按钮继续。', 'Your key is not unlocked yet. If asked, enter the passphrase and press the button.'));
      continue;
    }

    try {
      await run();
    } catch (failure) {
      if (!isTransient(failure) && !(failure instanceof Refused && conflicts++ < conflict_retries)) {
        fail(failure);
        return;
      }

      tell(say('暂时没有办成，正在自动重试…', 'Not done yet; retrying automatically …'));
      await pause(retry_ms);
    }
  }
}

function isTransient(failure: unknown): boolean {
  return failure instanceof Unreachable || (failure instanceof Refused && [401, 429, 503].includes(failure.status));
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => {
    window.setTimeout(resolve, ms);
  });
}
