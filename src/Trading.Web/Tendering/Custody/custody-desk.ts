// The custodian's desk: each policy is accepted from its own card, in two steps: open the test envelope, read, sign.
import { Refused, type ActAnswer } from '../../Client/pages/centre';
import { busy, centreTime, find, sentenceOf } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { say, Sentence } from '../../Client/pages/say';
import { openTest, sendAcceptance, type Acceptance } from './accept';
import { eventText } from '../../Client/pages/told';

const keys = document.querySelector<HTMLElement>('#keys [data-keys]');
if (keys !== null) {
  const [box, now] = [new KeyBox(keys), centreTime(keys)];
  document.querySelector('#keys')?.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  for (const card of document.querySelectorAll<HTMLElement>('[data-held]')) {
    if (card.querySelector('[data-accept]') !== null) {
      start(card, card.dataset['held'] ?? '', box, now);
    }
  }
}

function start(card: HTMLElement, tender: string, box: KeyBox, now: () => Date): void {
  const wrong = find<HTMLElement>(card, '[data-error]');
  const [open, sign] = [find<HTMLButtonElement>(card, '[data-open]'), find<HTMLButtonElement>(card, '[data-sign]')];
  let acceptance: Acceptance | null = null;
  const failed = (failure: unknown): void => {
    if (failure instanceof Refused && failure.code === 'CustodyAlreadyAccepted') {
      // Another tab was faster: what was to be done is done.
      done(card, null);
      return;
    }

    const told = box.explain(failure);
    if (!(told instanceof Sentence && told.field !== null)) {
      wrong.textContent = sentenceOf(told);
      wrong.hidden = false;
    }
  };
  open.addEventListener('click', () => {
    wrong.hidden = true;
    void busy(open, find(card, '[data-working]'), say('正在验证密钥…', 'Testing the key …'), async () => {
      acceptance = await openTest(tender, box, now);
      find<HTMLElement>(card, '[data-text]').textContent = acceptance.text;
      find<HTMLElement>(card, '[data-step="open"]').classList.add('done');
      find<HTMLElement>(card, '[data-first]').hidden = true;
      find<HTMLElement>(card, '[data-second]').hidden = false;
      sign.focus();
    }).catch(failed);
  });
  sign.addEventListener('click', () => {
    wrong.hidden = true;
    void busy(sign, find(card, '[data-signing]'), say('正在签名…', 'Signing …'), async () => {
      if (acceptance === null) {
        throw new Error('Nothing was opened.');
      }

      done(card, await sendAcceptance(tender, acceptance));
    }).catch(failed);
  });
}

function done(card: HTMLElement, answer: ActAnswer | null): void {
  find<HTMLElement>(card, '[data-accept]').hidden = true;
  const state = find<HTMLElement>(card, '[data-proof]');
  state.textContent = say('密钥已验证', 'Key proved');
  state.classList.replace('wait', 'good');
  const notice = find<HTMLElement>(card, '[data-proved]');
  notice.hidden = false;
  find<HTMLElement>(notice, '[data-event]').textContent = answer === null ? '' : eventText(answer);
  notice.focus();
}
