// Every act that a card offers, by its form: what is read from the card, signed with the person's keys, and sent.
import { Certificate } from '../proofs/certificates/certificate';
import { base64, fromBase64 } from '../proofs/primitives/bytes';
import { systemEntropy } from '../proofs/primitives/entropy';
import type { Json } from '../proofs/records/canonical';
import { clarificationText } from '../proofs/records/evaluation';
import { readLines } from '../proofs/records/line-record';
import { shapeOf } from '../proofs/records/shapes';
import { SignedText } from '../proofs/records/signed-text';
import { openEnvelope, sealForSession } from '../proofs/sealing/envelope';
import { ask, tenderAct, type ActAnswer } from '../pages/centre';
import { find } from '../pages/form';
import type { KeyBox } from '../pages/key-box';
import { say, Sentence } from '../pages/say';
import { agreedTenderAct, finalTenderAct } from '../pages/step-up';
import { answerFiles } from './answer-files';
import { committeeOf } from './committee';
import { decryptAsCustodian, signAsCustodian } from './custody';
import { performDraw } from './draw';
import { chosen, determinedOf, feesOf, minutesOf, paragraphsOf, reasonOf, untilOf } from './fields';
import { isAutomatic, Participation } from './participation';
import { scopeOf } from './reevaluation';
import { noticeOf } from './result-notice';

/** What a person means to sign with each act: the text of another kind is never signed, whatever the server shows. */
const kinds: Readonly<Record<string, string>> = {
  sign_live_set: 'live-set/1',
  sign_window_shut: 'window-shut/1',
  hand_over: 'handover/1',
  confirm_opening: 'opening-record/1',
  confirm_amendment: 'confirm/1',
};

/** What a final act says, as the signature that confirms it covers it. */
type Confirmed = Readonly<Record<string, Json>>;

export async function perform(card: HTMLElement, box: KeyBox | null, now: () => Date): Promise<ActAnswer> {
  const { command = '', tender = '', lot = '', role = '', form = '', to = '' } = card.dataset;
  const about = lot === '' ? {} : { lot };
  const confirm = (content: Confirmed, remark = ''): Promise<ActAnswer> =>
    finalTenderAct(expectBox(box), titleOf(card) + remark, tender, command, { ...about, ...content }, role);
  const send = (content: object): Promise<ActAnswer> => tenderAct(tender, command, { ...about, ...content }, role);
  switch (form) {
    case 'sign': {
      const text = textOf(card, command, tender, lot);
      if (role === 'Custodian') {
        return signAsCustodian(card, titleOf(card), text, expectBox(box));
      }

      const { key, certificate } = await expectBox(box).signing();
      const statement = (await SignedText.sign(text, key)).toWire();
      return send({ statement, certificate: certificate.toPem(), ...(to === '' ? {} : { to: snake(to) }) });
    }

    case 'keepers': {
      const answer = await confirm({
        attestation_certificate: find<HTMLSelectElement>(card, '[data-attestation]').value,
        supervisor_certificate: find<HTMLSelectElement>(card, '[data-supervisor]').value,
        ...(card.querySelector('[data-accept-damage]:checked') === null ? {} : { accept_damage: true }),
      }, say('。投标人全部解密之后，开标室页面自动截止解密、参加抽取。', '. Once all bidders have decrypted, the room closes decryption and joins any draw for you.'));
      new Participation(card).join('host');
      return answer;
    }

    case 'shares':
      return decryptAsCustodian(card, titleOf(card), expectBox(box), now);
    case 'plain':
      return isAutomatic(card) ? agreedTenderAct(expectBox(box), tender, command, about, role) : confirm({});
    case 'close': {
      const reason = card.querySelector<HTMLTextAreaElement>('[data-reason]');
      return confirm(reason === null ? {} : { no_contract: reasonOf(reason) });
    }

    case 'extend':
      return confirm({ minutes: minutesOf(find(card, '[data-minutes]')), reason: reasonOf(find(card, '[data-reason]')) });
    case 'failure':
      return confirm({
        bidder: chosen(card, 'bidder', '请选择一家投标人。', 'Choose a bidder.'),
        attribution: chosen(card, 'attribution', '请选择责任归属。', 'Choose who is responsible.'),
        reason: reasonOf(find(card, '[data-reason]')),
      });
    case 'answer':
      return send({
        number: Number(chosen(card, 'objection', '请选择要答复的异议。', 'Choose the objection to answer.')),
        text: reasonOf(find(card, '[data-reason]')),
      });
    case 'reopen':
      return send({ half: await halfFor(tender, lot, role, expectBox(box)) });
    case 'publish':
      return confirm({ until: untilOf(find(card, '[data-until]')), ...determinedOf(card), ...noticeOf(card) });
    case 'reevaluate': {
      const decision = find<HTMLInputElement>(card, '[data-decision]').value.normalize('NFKC').trim();
      return confirm({
        ...scopeOf(card),
        cause: chosen(card, 'cause', '请选择属于哪一种情形。', 'Choose the case.'), reason: reasonOf(find(card, '[data-reason]')),
        ...(/^\d{1,6}$/.test(decision) ? { objection: Number(decision) } : decision === '' ? {} : { decision }),
      });
    }

    case 'reference':
      return send({ reference: reasonOf(find(card, '[data-reason]')) });
    case 'demonstration':
      return send({});
    case 'fees':
      return send({ fees: feesOf(card) });
    case 'call':
      return confirm({ opening: untilOf(find(card, '[data-until]')) });
    case 'committee': {
      const appointed = card.querySelector<HTMLInputElement>('[data-appointed]')?.value.trim() ?? '';
      return confirm({
        members: committeeOf(card),
        attestation_certificate: find<HTMLSelectElement>(card, '[data-attestation]').value,
        supervisor_certificate: find<HTMLSelectElement>(card, '[data-supervisor]').value,
        ...(appointed === '' ? {} : { appointed }),
      });
    }

    case 'clarify': {
      const number = chosen(card, 'clarification', '请选择要答复的事项。', 'Choose the question to answer.');
      const accepted = card.querySelector(`[data-corrected="${number}"]`) === null ? ''
        : chosen(card, `accepts-${number}`, '请选择是否接受修正后的报价。', 'Choose whether you accept the corrected price.');
      const { key, certificate } = await expectBox(box).signing();
      const text = clarificationText({
        tender, lot, bidder: find<HTMLElement>(card, '[data-bidder]').dataset['bidder'] ?? '',
        number: Number(number), priceFen: accepted === '' ? null : Number(accepted),
        paragraphs: paragraphsOf(find(card, '[data-reason]')), files: await answerFiles(find(card, '[data-files]')), time: now(),
      });
      return send({ statement: (await SignedText.sign(text, key)).toWire(), certificate: certificate.toPem() });
    }

    case 'draw':
      return performDraw(card, expectBox(box), now);
    default:
      throw new Error(`No way to do ${form}.`);
  }
}

/** What the card is about, in words: the title, and the tender with its lot below it. */
function titleOf(card: HTMLElement): string {
  return Array.from(card.querySelectorAll('header h2, header p:not(.clock-tag)'))
    .map(({ textContent }) => (textContent ?? '').trim()).join(' · ');
}

/** What is shown is what is signed: the text is taken from the page, read strictly, and must speak of this tender and lot. */
function textOf(card: HTMLElement, command: string, tender: string, lot: string): string {
  const text = find<HTMLElement>(card, '[data-text]').textContent ?? '';
  const kind = kinds[command];
  const record = kind === undefined ? null : readLines(shapeOf(kind), text);
  if (record?.text('tender') !== tender || (record.optional('lot') ?? lot) !== lot) {
    throw new Sentence(
      '显示的文本不是这个事项的文本，没有签名；请刷新页面，仍不对请告知中心。',
      'The text shown does not belong to this task; nothing was signed. Refresh, and tell the centre if this persists.');
  }

  return text;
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

function expectBox(box: KeyBox | null): KeyBox {
  if (box === null) {
    throw new Error('The page has no keys.');
  }

  return box;
}

function snake(name: string): string {
  return name.replace(/(?!^)[A-Z]/g, (letter) => `_${letter}`).toLowerCase();
}
