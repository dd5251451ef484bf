// What the members of a committee do in their room, each act from its own card. Whatever is signed is shown as a whole before.
import { fromHex } from '../../Client/proofs/primitives/bytes';
import { asDigest } from '../../Client/proofs/primitives/sm3';
import { marksText, readMarks } from '../../Client/proofs/records/draws';
import { recusalText, reportText, reviewText, type MemberRecord } from '../../Client/proofs/records/evaluation';
import { SignedText } from '../../Client/proofs/records/signed-text';
import { chosen, minutesOf, paragraphsOf, reasonOf, wrong } from '../../Client/acts/fields';
import { tiesOf } from '../../Client/acts/ties';
import { agree } from '../../Client/pages/agree';
import { tenderAct, type ActAnswer } from '../../Client/pages/centre';
import { find } from '../../Client/pages/form';
import type { KeyBox } from '../../Client/pages/key-box';
import { say, Sentence } from '../../Client/pages/say';
import { finalTenderAct } from '../../Client/pages/step-up';
import { correctedPriceOf, correctionFacts } from './corrected-price';
import { amendedMarks, correctionNames, correctionOf } from './corrections';
import { demonstrationOf, invitationOf } from './demonstrations';
import { columnsOf } from './mapping';
import { ScoreSheet } from './marks';
import { paperOn } from './papers';
import { ReviewSheet } from './review';
import { commitSheet, type ScoreReason } from './sheet';
import type { Worksheet } from './worksheet';
import { codeOf } from '../../Client/pages/typed';

export async function actInRoom(
  card: HTMLElement, keys: KeyBox | null, now: () => Date, sheet: Worksheet | null,
): Promise<ActAnswer> {
  const { command = '', tender = '', lot = '', role = '' } = card.dataset;
  const box = keys ?? fail();
  const send = (name: string, content: object): Promise<ActAnswer> => tenderAct(tender, name, { lot, ...content }, role);
  const confirm = (content: Parameters<typeof finalTenderAct>[4]): Promise<ActAnswer> =>
    finalTenderAct(box, `${wordsOf(card).title} · ${wordsOf(card).about}`, tender, command, { lot, ...content }, role);
  const isCorrection = card.querySelector('[data-rules]') !== null && card.querySelector('[value=keep]:checked') === null;

  /** Shows the whole text; what is done with it happens behind the dialogue. */
  const agreed = async <T>(write: (base: MemberRecord) => string, then: (text: string) => Promise<T>): Promise<T> => {
    const { certificate } = await box.signing();
    const text = write({ tender, lot, member: certificate.id, time: now() });
    const summary = sheet?.data.command === command ? sheet.summary() : isCorrection ? choicesOf(card) : [];
    const { closed } = await agree({ ...wordsOf(card), summary, names: isCorrection ? correctionNames(card) : sheet?.names() ?? new Map() }, text);
    try {
      return await then(text);
    } finally {
      await closed;
    }
  };
  const signed = (write: (base: MemberRecord) => string, name = command, content = {}): Promise<ActAnswer> =>
    agreed(write, async (text) => {
      const { key, certificate } = await box.signing();
      return send(name, { ...content, statement: (await SignedText.sign(text, key)).toWire(), certificate: certificate.toPem() });
    });
  const seal = async (text: string, reasons: readonly ScoreReason[], name: 'commit_sheet' | 'correct_score'): Promise<ActAnswer> => {
    const answer = await commitSheet({ tender, lot, role }, text, reasons, box, now(), name);
    card.dispatchEvent(new CustomEvent('sealed', { bubbles: true, detail: readMarks(text).marks }));
    return answer;
  };
  if (isCorrection) {
    const [place, { mark, cause }, reason] = [{ tender, lot, role }, correctionOf(card), reasonOf(find(card, '[data-reason]'))];
    if (command === 'correct_score') {
      const reasons = [{ bidder: mark.bidder, item: mark.item, text: reason }];
      return agreed((base) => marksText({ ...base, marks: [mark] }), (text) => seal(text, reasons, command));
    }

    const marks = await amendedMarks(mark, place);
    return signed((base) => marksText({ ...base, marks }), 'amend_sheet', { cause, reason });
  }

  if (card.querySelector('[data-finding]') !== null) {
    return answerAll(card, (finding, text) => send(command, { finding, text }));
  }

  switch (command) {
    case 'declare_interest': {
      const reason = choiceOf(card) === 'yes' ? lineOf(find(card, '[data-reason]')) : null;
      return signed((base) => recusalText({ ...base, reason }));
    }

    case 'vote_for_leader':
      return send(command, { leader: Number(choiceOf(card)) });
    case 'review_bids': {
      const verdicts = sheet instanceof ReviewSheet ? sheet.verdicts() : outdated();
      return signed((base) => reviewText({ ...base, verdicts }));
    }

    case 'ask_clarification': {
      const recipient = find<HTMLSelectElement>(card, '[data-bidder]');
      if (recipient.value === '') {
        throw wrong(recipient, '请先选择一家投标人。', 'Choose a bidder.');
      }

      const text = reasonOf(find(card, '[data-reason]'));
      const minutes = minutesOf(find(card, '[data-minutes]'));
      const name = recipient.selectedOptions[0]?.text ?? '';
      const { closed } = await agree({ ...wordsOf(card), facts: [[say('发给', 'To'), name], [say('问题', 'Question'), text]] }, []);
      await closed;
      return send(command, {
        bidder: recipient.value, text, until: new Date(now().getTime() + minutes * 60_000).toISOString(),
        ...(find<HTMLInputElement>(card, '[data-price]').checked ? { about_price: true } : {}),
        ...(card.querySelector('[data-correction]:checked') === null ? {} : { confirms_price: true }),
      });
    }

    case 'decide_correction': {
      const decision = { ...correctedPriceOf(card), is_confirmed: choiceOf(card) === 'yes', reason: reasonOf(find(card, '[data-reason]')) };
      const { closed } = await agree({ ...wordsOf(card), facts: correctionFacts(card, decision.price) }, []);
      await closed;
      return send(command, decision);
    }

    case 'remap_bill':
      return send(command, { columns: columnsOf(card), reason: reasonOf(find(card, '[data-reason]')) });
    case 'post_discussion':
      return send(command, { text: paragraphsOf(find(card, '[data-reason]')).join('\n') });
    case 'close_review':

      return confirm(card.querySelector('[data-competition]') === null
        ? {} : { competition: { is_sufficient: choiceOf(card) === 'yes', reasons: reasonOf(find(card, '[data-reason]')) } });
    case 'open_round':
      return send(command, { letters: lettersOf(card), until: endOf(card, now()) });
    case 'propose_change':
      return send(command, { subject: find<HTMLSelectElement>(card, '[data-subject]').value, text: paragraphsOf(find(card, '[data-reason]')).join('\n') });
    case 'decide_change':
      return send(command, { number: Number(find<HTMLElement>(card, '[data-change]').dataset['change']), is_confirmed: choiceOf(card) === 'yes' });
    case 'call_last_offers':
      return send(command, { until: endOf(card, now()) });
    case 'close_last_offers':
    case 'open_last_offers':
      return send(command, {});
    case 'commit_sheet': {
      const { marks, reasons } = sheet instanceof ScoreSheet ? sheet.read() : outdated();
      return agreed((base) => marksText({ ...base, marks }), (text) => seal(text, reasons, command));
    }

    case 'invite_demonstrations':
      return send(command, invitationOf(card));
    case 'record_demonstration':
      return send(command, demonstrationOf(card));
    case 'find_score_abnormal': {
      const [member = '', bidder, item] = find<HTMLSelectElement>(card, 'select').value.split(' ');
      if (bidder === undefined || item === undefined) {
        throw new Sentence('请先选择一项评分。', 'Choose a score.');
      }

      return send(command, { member: Number(member), bidder, item, reason: reasonOf(find(card, '[data-reason]')) });
    }

    case 'question_review':
      return send(command, { reason: reasonOf(find(card, '[data-reason]')) });
    case 'cover_page': {
      const paper = paperOn(choiceOf(card));
      if (paper === null) {
        throw new Sentence('这一侧没有打开文件。', 'No document is open on that side.');
      }

      const page = find<HTMLInputElement>(card, '[data-page]');
      return send(command, {
        page: { content: paper.content, paper: paper.number, page: page.value.trim() === '' ? null : numberOf(page) },
        reason: reasonOf(find(card, '[data-reason]')),
      });
    }

    case 'address_committee': {
      const member = find<HTMLSelectElement>(card, '[data-member]').value;
      const asks = find<HTMLInputElement>(card, '[data-explain]').checked;
      return send(command, {
        text: reasonOf(find(card, '[data-reason]')), asks_explanation: asks, ...(asks && member !== '' ? { member: Number(member) } : {}),
      });
    }

    case 'file_report': {
      const matters = find<HTMLTextAreaElement>(card, '[data-reason]');
      const uncleared = card.querySelector<HTMLTextAreaElement>('[data-uncleared]');
      const opinions = Array.from(card.querySelectorAll<HTMLElement>('[data-opinion]'), (one) => ({
        bidder: one.dataset['opinion'] ?? '',
        strengths: reasonOf(find(one, '[data-name=strengths]')),
        risks: reasonOf(find(one, '[data-name=risks]')),
      }));
      const ties = tiesOf(card);
      return confirm({
        ...(ties === null ? {} : { ties }),
        ...(opinions.length === 0 ? {} : { opinions }),
        ...(matters.value.trim() === '' ? {} : { matters: reasonOf(matters) }),
        ...(uncleared === null ? {} : { uncleared: reasonOf(uncleared) }),
      });
    }

    case 'sign_report': {
      const { report = '' } = find<HTMLElement>(card, '[data-report]').dataset;
      const dissent = choiceOf(card) === 'yes' ? [] : paragraphsOf(find(card, '[data-reason]'));
      return signed((base) => reportText({ ...base, reportSm3: asDigest(fromHex(report)), dissent }));
    }

    case 'note_silence':
      return send(command, { member: Number(choiceOf(card)), explanation: reasonOf(find(card, '[data-reason]')) });
    case 'replace_member': {
      const person = find<HTMLSelectElement>(card, '[data-person]').selectedOptions[0];
      const employer = codeOf(find<HTMLInputElement>(card, '[data-employer]').value);
      const { party = '', kind = '' } = person?.dataset ?? {};
      return confirm({
        number: Number(find<HTMLSelectElement>(card, '[data-seat]').value),
        member: { certificate: person?.value ?? '', party, kind, employer: employer === '' ? (kind === 'expert' ? null : party) : employer },
        cause: choiceOf(card), reason: reasonOf(find(card, '[data-reason]')),
      });
    }

    default:
      throw new Error(`No way to do ${command}.`);
  }
}

/** The words of the card, said again above what is signed. */
function wordsOf(card: HTMLElement): Parameters<typeof agree>[0] {
  const said = (selector: string): string => (find<HTMLElement>(card, selector).textContent ?? '').trim();
  return { title: said('h2'), about: document.querySelector('h1')?.dataset['about'] ?? '', sentence: said('[data-sentence]'), button: said('[data-do]') };
}

/** What each supplier is told: what is said to all, then what is said to it alone. */
function lettersOf(card: HTMLElement): readonly { readonly bidder: string; readonly text: string }[] {
  const common = find<HTMLTextAreaElement>(card, '[data-reason]').value;
  return Array.from(card.querySelectorAll<HTMLTextAreaElement>('[data-letter]'), (field) => {
    const text = `${common}\n${field.value}`.split('\n').map((line) => line.trim()).filter((line) => line !== '').join('\n');
    if (text === '') {
      throw wrong(field, '每一家都要谈到：请写明对这一家说的话，或者对各家都说的话。', 'Every supplier needs a message: write to this one, or to all.');
    }

    return { bidder: field.dataset['letter'] ?? '', text };
  });
}

/** The end of the suppliers' time, on a whole minute that leaves them all of it however long the request is on its way. */
function endOf(card: HTMLElement, now: Date): string {
  const minute_ms = 60_000;
  const field = find<HTMLInputElement>(card, '[data-minutes]');
  const [minutes, least] = [minutesOf(field), Number(field.dataset['least'])];
  if (minutes < least) {
    throw wrong(field, `不少于 ${least} 分钟。`, `At least ${least} minutes.`);
  }

  return new Date((Math.round(now.getTime() / minute_ms) + 1 + minutes) * minute_ms).toISOString();
}

/** A whole number from 1 to what the field allows. */
function numberOf(field: HTMLInputElement): number {
  const text = field.value.normalize('NFKC').trim();
  const most = Number(field.dataset['most']);
  if (!/^\d{1,6}$/.test(text) || Number(text) < 1 || Number(text) > most) {
    throw wrong(field, `请填写 1 到 ${most} 之间的整数。`, `Enter a whole number from 1 to ${most}.`);
  }

  return Number(text);
}

function choiceOf(card: HTMLElement): string {
  return chosen(card, 'option', '请先选择。', 'Choose first.');
}

/** Records hold a reason as one line. */
function lineOf(field: HTMLTextAreaElement): string {
  return reasonOf(field).replace(/\s+/g, ' ');
}

/** The options and texts entered on a card, in the card's own words. */
function choicesOf(card: HTMLElement): readonly string[] {
  const options = Array.from(card.querySelectorAll('[data-choice]:checked'), (one) => one.closest('label')?.querySelector('b')?.textContent ?? '');
  const fields = Array.from(card.querySelectorAll<HTMLInputElement>('[data-mark], [data-reason]'))
    .filter((field) => field.offsetParent !== null && field.value.trim() !== '');
  const selected = Array.from(card.querySelectorAll('option:checked'), (one) => one.textContent ?? '');
  return [...options, ...selected, ...fields.map((field) => `${field.labels?.[0]?.textContent ?? ''}${say('：', ': ')}${field.value}`)];
}

/** Sends every answer that is filled in. Similar findings share one answer. */
async function answerAll(card: HTMLElement, answer: (finding: string, text: string) => Promise<ActAnswer>): Promise<ActAnswer> {
  let last: ActAnswer | null = null;
  for (const finding of card.querySelectorAll<HTMLElement>('[data-finding]')) {
    const row = finding.closest('li');
    const field = find<HTMLTextAreaElement>(row ?? card, '[data-reason]');
    if (row === null || field.value.trim() !== '') {
      last = await answer(finding.dataset['finding'] ?? '', paragraphsOf(field).join('\n'));
    }
  }

  if (last === null) {
    throw new Sentence('请至少填写一项说明。', 'Answer at least one finding.');
  }

  return last;
}

function outdated(): never {
  throw new Sentence('评标已经进入下一阶段。', 'The evaluation has moved on to the next stage.');
}

function fail(): never {
  throw new Sentence('本页没有密钥栏，请刷新。', 'This page has no key field; reload it.');
}
