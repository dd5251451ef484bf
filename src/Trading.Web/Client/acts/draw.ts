// A party's part of a draw, in its three rounds: commit, hand in the envelope, reveal; or open what another withholds. What each
// step needs of the others stands on the card, and so does the act it is sent as.
import { Certificate } from '../proofs/certificates/certificate';
import { base64, hex, utf8 } from '../proofs/primitives/bytes';
import { draw as drawBytes, systemEntropy } from '../proofs/primitives/entropy';
import { sm3, sm3OfText, type Digest } from '../proofs/primitives/sm3';
import { drawCommitment } from '../proofs/draws/draw-core';
import { openDrawShare, sealDraw } from '../proofs/draws/draw-envelope';
import { drawCommitText } from '../proofs/records/draws';
import { SignedText } from '../proofs/records/signed-text';
import { act, isDoneBefore, tenderAct, type ActAnswer } from '../pages/centre';
import { fault, find } from '../pages/form';
import type { KeyBox, OpenKey } from '../pages/key-box';
import { Sentence } from '../pages/say';
import { findDraw, keepDraw, revealOf, saveDraw, takeDraw, type KeptDraw } from './kept-draw';
import { Participation } from './participation';

/** Where an envelope does not open or never came, this stands in the place of the share. */
const no_share = 'none';

interface Step {
  readonly card: HTMLElement;
  readonly draw: string;
  readonly party: number;
  readonly needed: number;
  readonly commitment: string;
  readonly round: string;
}

export function readStep(card: HTMLElement): Step {
  const { draw = '', party = '', needed = '', commitment = '', round = '' } = find<HTMLElement>(card, '[data-draw]').dataset;
  return { card, draw, party: Number(party), needed: Number(needed), commitment, round };
}

/** The save button and the file field of a card; done once, when the page starts. */
export function startDraw(card: HTMLElement): void {
  const { draw, commitment } = readStep(card);
  const button = card.querySelector<HTMLButtonElement>('[data-save]');
  const kept = commitment === '' ? null : findDraw(draw, commitment);
  card.querySelector('[data-kept]')?.toggleAttribute('hidden', kept === null);
  card.querySelector('[data-lost]')?.toggleAttribute('hidden', kept !== null);
  button?.addEventListener('click', () => {
    const found = findDraw(draw, commitment);
    if (found !== null) {
      saveDraw(button, found);
    }
  });
}

/** Whether the page may run this round without asking: the person joined the draw here, or the opening that holds it. */
export function isDrawAgreed(card: HTMLElement): boolean {
  const [{ draw, commitment, round }, participation] = [readStep(card), new Participation(card)];
  // One agreement covers one secret. Otherwise a server that has seen a result could quietly ask for another draw.
  return round === 'commit' ? participation.duties.length > 0 && participation.pinned('draw') === undefined
    : round !== 'recover' && findDraw(draw, commitment) !== null;
}

export async function performDraw(card: HTMLElement, box: KeyBox, now: () => Date): Promise<ActAnswer> {
  const step = readStep(card);
  if (step.round !== 'commit') {
    new Participation(card).pin('draw', step.draw);
  }

  switch (step.round) {
    case 'commit':
      return commit(step, box, now);
    case 'envelope':
      return handIn(step, box, now);
    case 'reveal': {
      const kept = await keptOf(step);
      const reveal = await revealOf(kept, (await box.open('encrypt')).encryption);
      return send(step, { reveal: hex(reveal) });
    }

    default:
      return recover(step, box);
  }
}

async function commit(step: Step, box: KeyBox, now: () => Date): Promise<ActAnswer> {
  const { signing, own } = await pair(box);
  // Dice or typed digits may be mixed in: they only ever add chance to what the machine drew.
  const typed = step.card.querySelector<HTMLInputElement>('[data-dice]')?.value ?? '';
  const reveal = sm3(drawBytes(systemEntropy, 32), utf8(typed));
  const envelope = envelopeOf(step, reveal);
  const kept = keepDraw(step.draw, step.party, reveal, envelope, own.certificate);
  const answer = await send(step, { ...await signCommitment(step, reveal, envelope, signing, now()), encryption_certificate: own.certificate.toPem() });
  saveDraw(find(step.card, '[data-done]'), kept);
  return answer;
}

/** The envelope is rebuilt for the certificates that are now fixed, so a misaddressed one is never sent. */
async function handIn(step: Step, box: KeyBox, now: () => Date): Promise<ActAnswer> {
  const kept = await keptOf(step);
  const reveal = await revealOf(kept, (await box.open('both')).encryption);
  const [envelope, signing] = [envelopeOf(step, reveal), await box.signing()];
  if (envelope !== kept.envelope) {
    const { ownPem = '', commitCommand = '' } = find<HTMLElement>(step.card, '[data-draw]').dataset;
    try {
      await send(step, { ...await signCommitment(step, reveal, envelope, signing, now()), encryption_certificate: ownPem }, commitCommand);
    } catch (failure) {
      if (!isDoneBefore(failure)) {
        throw failure;
      }
    }
  }

  return send(step, { statement: (await SignedText.sign(envelope, signing.key)).toWire() });
}

function envelopeOf({ card, draw, party, needed }: Step, reveal: Digest): string {
  const others = Array.from(card.querySelectorAll<HTMLElement>('[data-other]'), ({ dataset: { other, pem = '', side = '' } }) => {
    if (pem === '') {
      throw new Sentence(
        `${side}还没有登记加密证书，不能抽取。请对方在“我的证书”中登记之后再试。`,
        `No encryption certificate is registered for: ${side}. Ask them to add one under My certificates, then try again.`);
    }

    return [Number(other), Certificate.fromPem(pem)] as const;
  });
  return sealDraw(draw, party, reveal, needed, new Map(others));
}

async function signCommitment({ card, draw, party }: Step, reveal: Digest, envelope: string, signing: OpenKey, time: Date): Promise<object> {
  const text = drawCommitText({
    draw, party, role: find<HTMLElement>(card, '[data-draw]').dataset['drawRole'] ?? '',
    commit: drawCommitment(reveal, draw), envelopeSm3: sm3OfText(envelope), time,
  });
  return { statement: (await SignedText.sign(text, signing.key)).toWire(), certificate: signing.certificate.toPem() };
}

async function recover(step: Step, box: KeyBox): Promise<ActAnswer> {
  const chosen = step.card.querySelector<HTMLInputElement>('input[data-withholding]:checked');
  if (chosen === null) {
    throw new Sentence('请选择没有完成的一方。', 'Choose the party that has not finished.');
  }

  const envelope = chosen.dataset['envelope'] ?? '';
  const { encryption } = await box.open('encrypt');
  for (const { key } of envelope === '' ? [] : encryption) {
    const share = await openDrawShare(envelope, step.party, key);
    if (share !== null) {
      return send(step, { party: Number(chosen.value), share: base64(share) });
    }
  }

  const none = find<HTMLElement>(step.card, '[data-none]');
  if (!find<HTMLInputElement>(none, 'input').checked) {
    none.hidden = false;
    throw new Sentence(
      '无法代这一方完成：它还没有准备就绪，或者您用的不是参加时的密钥。请先联系对方重新打开本页；确实联系不上的，请勾选后再点，本次抽取将以该方的名义作废。',
      'Your key cannot decrypt a share from this party\'s envelope, or none was submitted. Try your other encryption key; if there is none, tick the box and try again: the draw is then void in that party\'s name.');
  }

  return send(step, { party: Number(chosen.value), share: no_share });
}

async function keptOf(step: Step): Promise<KeptDraw> {
  const kept = findDraw(step.draw, step.commitment);
  if (kept !== null) {
    return kept;
  }

  const field = find<HTMLInputElement>(step.card, '[data-kept-file]');
  fault(field, null);
  const file = field.files?.[0];
  if (file === undefined) {
    field.closest<HTMLElement>('[data-lost]')?.removeAttribute('hidden');
    throw new Sentence('这个浏览器里没有您的随机数；请选择参加抽取时保存的抽取凭据文件，或回到参加抽取时所用的浏览器。',
      'Your random bytes are not in this browser; choose the draw file that you saved when you joined, or go back to that browser.');
  }

  return takeDraw(await file.text(), step.draw, step.commitment);
}

async function pair(box: KeyBox): Promise<{ readonly signing: OpenKey; readonly own: OpenKey }> {
  const { signing, encryption } = await box.open('both');
  const own = encryption[0];
  if (signing === null || own === undefined) {
    throw new Error('Opened without both keys.');
  }

  return { signing, own };
}

/** A draw of its own has its own address; a coefficient's belongs to its lot, and a lottery's step is one act of its auction. */
function send({ card }: Step, content: object, command = card.dataset['command'] ?? ''): Promise<ActAnswer> {
  const { acts, tender = '', lot = '', role = '' } = card.dataset;
  if (card.dataset['lottery'] === 'true') {
    return act(`${acts ?? ''}/draw_lots`, { step: { type: command, ...content } }, role);
  }

  return acts === undefined ? tenderAct(tender, command, { lot, ...content }, role) : act(`${acts}/${command}`, content, role);
}
