// Builds the requests of the inbox's and the opening room's forms that need more than their content.
import { handOverOf } from '../../Client/acts/hand-over';
import { placeOf } from '../../Client/acts/lot-requests';
import type { FilledForm, FollowUps, RequestBuilders, Requests } from '../../Client/acts/submit';
import { signConsent, type SignedTerms } from '../../Client/pages/consent';
import { find } from '../../Client/pages/form';
import { Sentence } from '../../Client/pages/say';
import { fromHex } from '../../Client/proofs/primitives/bytes';
import { asDigest } from '../../Client/proofs/primitives/sm3';
import { clarificationText } from '../../Client/proofs/records/evaluation';
import { readLines } from '../../Client/proofs/records/line-record';
import { shapeOf } from '../../Client/proofs/records/shapes';
import { checkCommittee } from './committee';

/** What a person means to sign with each command. A text of another kind is never signed, whatever the server shows. */
const kinds: Readonly<Record<string, string>> = {
  sign_live_set: 'live-set/1',
  sign_window_shut: 'window-shut/1',
  hand_over: 'handover/1',
  confirm_opening: 'opening-record/1',
  confirm_amendment: 'confirm/1',
};

export const taskRequests: RequestBuilders = {
  hand_over: signShown<Requests['hand_over']>,
  confirm_opening: signShown<Requests['confirm_opening']>,
  confirm_amendment: signShown<Requests['confirm_amendment']>,
  raise_objection: ({ card, content }) => {
    const { frameNo = '', frameSm3 = '' } = find<HTMLElement>(card, '.framed').dataset;
    const frame = frameNo === '' ? {} : { frame: { number: Number(frameNo), sm3: frameSm3 } };
    return { ...content as Requests['raise_objection'], ...frame };
  },
  form_committee: ({ card, content }) => {
    checkCommittee(card);
    const members = Object.entries(content).filter(([name]) => name !== 'defers_hand_over');
    return Object.fromEntries(members) as Requests['form_committee'];
  },
  answer_clarification: async (form) => {
    const { number, price = 'declined', paragraphs, files } = form.content;
    const attached = (files as readonly Readonly<{ name: string; sm3: string }>[])
      .map(({ name, sm3 }) => ({ name, sm3: asDigest(fromHex(sm3)) }));
    const text = clarificationText({
      ...placeOf(form), bidder: form.data as string, number: Number(number), files: attached, time: form.now(),
      priceFen: price === 'declined' ? null : Number(price), paragraphs: paragraphs as readonly string[],
    });
    return { lot: placeOf(form).lot, ...await signConsent(form.keys(), text) };
  },
  order_reevaluation: ({ content }) => {
    const order = content as Requests['order_reevaluation'];
    const { decision = '', ...rest } = order;
    return /^\d{1,6}$/.test(decision) ? { ...rest, objection: Number(decision) } : order;
  },
};

export const taskFollowUps: FollowUps = {
  form_committee: async (form) => {
    const remarks = form.data as string | null;
    return remarks === null || form.content['defers_hand_over'] === true ? null
      : handOverOf(form.keys(), { tender: placeOf(form).tender, role: 'Organisation', time: form.now(), remarks });
  },
};

/** What is shown is what is signed: the text is taken from the page, read strictly, and must speak of this tender and lot. */
export function statementOf(card: HTMLElement, tender: string, lot: string): string {
  const text = find<HTMLElement>(card, '[data-text]').textContent ?? '';
  const kind = kinds[card.dataset['command'] ?? ''];
  const record = kind === undefined ? null : readLines(shapeOf(kind), text);
  if (record?.text('tender') !== tender || (record.optional('lot') ?? lot) !== lot) {
    throw new Sentence(
      '显示的文本不是这个事项的文本，没有签名；请刷新页面，仍不对请告知中心。',
      'The text shown does not belong to this task; nothing was signed. Refresh, and tell the centre if this persists.');
  }

  return text;
}

async function signShown<Request extends SignedTerms>(form: FilledForm): Promise<Request> {
  const { tender, lot } = placeOf(form);
  return { ...form.content, ...await signConsent(form.keys(), statementOf(form.card, tender, lot)) } as Request;
}
