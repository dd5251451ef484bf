// A custodian's three steps at an opening. The custodian confirms the first one; the page checks and runs the others.
import { agree } from '../pages/agree';
import { tenderAct, type ActAnswer } from '../pages/centre';
import { signConsent } from '../pages/consent';
import type { KeyBox } from '../pages/key-box';
import { say } from '../pages/say';
import { releaseShares } from '../pages/shares';
import { hex } from '../proofs/primitives/bytes';
import { sm3OfText } from '../proofs/primitives/sm3';
import { doubtAbout } from './custody-checks';
import { policyOf } from './opening-kit';
import { isAutomatic, isCovered, Participation } from './participation';

/** Signs the list of bids received, or the confirmation that decryption is closed. */
export async function signAsCustodian(card: HTMLElement, about: string, text: string, box: KeyBox): Promise<ActAnswer> {
  const { command = '', tender = '', lot = '', role = '' } = card.dataset;
  await box.signing();
  await accept(card, about, text);
  return tenderAct(tender, command, { lot, ...await signConsent(box, text) }, role);
}

export function decryptAsCustodian(card: HTMLElement, about: string, box: KeyBox, now: () => Date): Promise<ActAnswer> {
  const { tender = '', lot = '' } = card.dataset;
  return releaseShares(tender, lot, box, now, (windowShut) => accept(card, about, windowShut), (done, total) => {
    card.querySelector('[data-working]')?.replaceChildren(say(`正在解密：${done} / ${total}`, `Decrypting: ${done} / ${total}`));
  });
}

/** What a custodian agrees to by joining an opening. */
export function custodyConsent(): string {
  return say(
    '确认之后，本页在投标人解密结束时自动核对并完成保管人解密，投标文件随即开启，不能收回。有异常时本页会停下来请您核对。您也是抽取的一方的，一并参加抽取。',
    'Once the bidders have decrypted, this page checks the results and decrypts for you. That opens the bids and cannot be undone. '
    + 'The page stops to ask if anything is wrong. If you are a party to the draw, it joins the draw too.');
}

/** Whether the custodian has accepted an earlier statement of this opening, which a batch must not override unnoticed. */
export function needsOwnCheck(card: HTMLElement): boolean {
  const participation = new Participation(card);
  const liveSet = participation.pinned('live-set');
  switch (card.dataset['command']) {
    case 'sign_live_set':
      return liveSet !== undefined && liveSet !== card.querySelector('[data-text]')?.textContent;
    case 'sign_window_shut':
      return (liveSet ?? participation.pinned('window-shut')) !== undefined;
    default:
      return false;
  }
}

/** Throws unless the custodian confirms the statement, or it follows from what the custodian confirmed before. */
async function accept(card: HTMLElement, about: string, text: string): Promise<void> {
  const participation = new Participation(card);
  if (isAutomatic(card)) {
    const { policy } = await policyOf(card.dataset['tender'] ?? '');
    const accepted = { liveSet: participation.pinned('live-set'), windowShut: participation.pinned('window-shut') };
    const doubt = doubtAbout(text, accepted, policy.parts.length);
    if (doubt !== null) {
      throw doubt;
    }
  } else {
    if (!isCovered(card)) {
      const { closed } = await agree({
        title: say('以保管人身份参加开标', 'Join the opening as a custodian'),
        about, sentence: custodyConsent(), button: say('确认参加', 'Confirm and join'),
      }, text);
      await closed;
    }

    participation.join('custody');
  }

  if (card.dataset['command'] === 'sign_live_set') {
    participation.pin('live-set', text);
  } else {
    participation.pin('window-shut', hex(sm3OfText(text)));
  }
}
