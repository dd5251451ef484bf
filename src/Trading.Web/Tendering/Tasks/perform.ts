// Performs a task in the inbox or the opening room. Only key shares and draws are not sent by a command form.
import { decryptAsCustodian, signAsCustodian } from '../../Client/acts/custody';
import { performDraw } from '../../Client/acts/draw';
import { Participation } from '../../Client/acts/participation';
import { noKeys, submitWith } from '../../Client/acts/submit';
import { ask, tenderAct, type ActAnswer } from '../../Client/pages/centre';
import type { KeyBox } from '../../Client/pages/key-box';
import { Sentence } from '../../Client/pages/say';
import { Certificate } from '../../Client/proofs/certificates/certificate';
import { base64, fromBase64 } from '../../Client/proofs/primitives/bytes';
import { systemEntropy } from '../../Client/proofs/primitives/entropy';
import { openEnvelope, sealForSession } from '../../Client/proofs/sealing/envelope';
import { statementOf, taskFollowUps, taskRequests } from './requests';

export async function perform(card: HTMLElement, keys: KeyBox | null, now: () => Date): Promise<ActAnswer> {
  const { command = '', tender = '', lot = '', role = '', form } = card.dataset;
  if (form === undefined) {
    const answer = await submitWith(taskRequests, taskFollowUps)(card, keys, now);
    if (command === 'begin_opening') {
      new Participation(card).join('host');
    }

    return answer;
  }

  const box = keys ?? noKeys();
  switch (form) {
    case 'sign':
      return signAsCustodian(card, titleOf(card), statementOf(card, tender, lot), box);
    case 'shares':
      return decryptAsCustodian(card, titleOf(card), box, now);
    case 'reopen':
      return tenderAct(tender, command, { lot, half: await halfFor(tender, lot, role, box) }, role);
    default:
      return performDraw(card, box, now);
  }
}

/** What the card is about, in words: the title, and the tender with its lot below it. */
function titleOf(card: HTMLElement): string {
  return Array.from(card.querySelectorAll('header h2, header p:not(.clock-tag)'))
    .map(({ textContent }) => (textContent ?? '').trim()).join(' · ');
}

/** A keeper's half of the session key: opened with its own key, closed again to the key of the restarted centre. */
async function halfFor(tender: string, lot: string, role: string, box: KeyBox): Promise<string> {
  const kit = await ask<{ readonly envelope: string; readonly certificate: string }>(
    `/api/tenders/${tender}/lots/${lot}/keeper-kit`, { role });
  const envelope = fromBase64(kit.envelope);
  for (const { key } of (await box.open('encrypt')).encryption) {
    const half = envelope === null ? null : await openEnvelope(envelope, key);
    if (half !== null) {
      return base64(sealForSession(half, Certificate.fromPem(kit.certificate), systemEntropy));
    }
  }

  throw new Sentence('这把加密密钥打不开由您保管的那一半；请换用开标时选定的保管人密钥文件。',
    'This encryption key does not open your key share; use the key file of the holder chosen when the opening began.');
}
