// The award panel's commands (定标). A ballot stays in this browser until every member has sealed one.
import { chosen, reasonOf, wrong } from '../../Client/acts/fields';
import { startLiveForms } from '../../Client/acts/live-forms';
import { agree } from '../../Client/pages/agree';
import { tenderAct, type ActAnswer } from '../../Client/pages/centre';
import { find } from '../../Client/pages/form';
import type { KeyBox } from '../../Client/pages/key-box';
import { forget, recall, remember } from '../../Client/pages/remembered';
import { Sentence } from '../../Client/pages/say';
import { finalTenderAct } from '../../Client/pages/step-up';
import { hex, utf8 } from '../../Client/proofs/primitives/bytes';
import { draw, systemEntropy } from '../../Client/proofs/primitives/entropy';
import { sm3 } from '../../Client/proofs/primitives/sm3';
import { ballotText, recusalText, type MemberRecord } from '../../Client/proofs/records/evaluation';
import { SignedText } from '../../Client/proofs/records/signed-text';

const role = 'Tenderee';

async function act(card: HTMLElement, keys: KeyBox | null, now: () => Date): Promise<ActAnswer> {
  const { command = '', tender = '', lot = '' } = card.dataset;
  const said = (selector: string): string => (find<HTMLElement>(card, selector).textContent ?? '').trim();
  const signed = async (write: (record: MemberRecord) => string, summary: readonly string[] = []): Promise<ActAnswer> => {
    const { key, certificate } = await keys!.signing();
    const text = write({ tender, lot, member: certificate.id, time: now() });
    const about = document.querySelector('h1')?.dataset['about'] ?? '';
    const { closed } = await agree({ title: said('h2'), about, sentence: said('[data-sentence]'), button: said('[data-do]'), summary }, text);
    const statement = (await SignedText.sign(text, key)).toWire();
    return tenderAct(tender, command, { lot, statement, certificate: certificate.toPem() }, role).finally(() => closed);
  };

  switch (command) {
    case 'form_award_panel': {
      const members = selected(card).map(({ value, text }) => ({ certificate: value, name: text }));
      const why = card.querySelector<HTMLTextAreaElement>('[data-reason]');
      return finalTenderAct(keys!, said('h2'), tender, command, { lot, members, ...why === null ? {} : { reason: reasonOf(why) } }, role);
    }

    case 'sign_decision_report':
      return finalTenderAct(keys!, said('h2'), tender, command, { lot, winner: card.dataset['winner'] ?? '' }, role);

    case 'declare_panel_interest': {
      const reason = chosen(card, 'interest', '请选择是否回避。', 'Choose whether you withdraw.') === 'yes' ? reasonIn(card) : null;
      return signed((record) => recusalText({ ...record, reason }));
    }

    case 'seal_ballot': {
      const [options, reason] = [selected(card), reasonIn(card)];
      return signed(
        (record) => seal(record, Number(card.dataset['vote']), options.map(({ value }) => value), reason),
        [options.map(({ text }) => text).join(' → '), reason]);
    }

    default:
      return release(tender, lot, `ballot ${card.dataset['ballot'] ?? ''}`);
  }
}

function seal(record: MemberRecord, vote: number, choices: readonly string[], reason: string): string {
  const salt = hex(draw(systemEntropy, 32));
  const ballotSm3 = sm3(utf8([hex(record.member), salt, choices.join(' '), reason].join('\n')));
  if (!remember('browser', `ballot ${hex(ballotSm3)}`, JSON.stringify({ ballot: { choices, reason }, salt }))) {
    throw new Sentence('浏览器不能保存选票：请允许网站保存数据，或者换一个浏览器。', 'This browser cannot store the ballot. Allow site data or use another browser.');
  }

  return ballotText({ ...record, vote, ballotSm3 });
}

async function release(tender: string, lot: string, name: string): Promise<ActAnswer> {
  const kept = recall('browser', name);
  if (kept === null) {
    throw new Sentence(
      '这个浏览器里没有您的选票。请回到投票时的浏览器；找不回的，请办理“更换成员或者重新投票”。',
      'This browser does not hold your ballot. Use the one in which you voted, or restart the vote.');
  }

  const answer = await tenderAct(tender, 'release_ballot', { lot, ...JSON.parse(kept) as object }, role);
  forget('browser', name);
  return answer;
}

/** One clean line, because the server cannot check a ballot's text until it is too late to change it. */
function reasonIn(card: HTMLElement): string {
  const field = find<HTMLTextAreaElement>(card, '[data-reason]');
  field.value = field.value.replace(/[\s\p{C}]+/gu, ' ').normalize('NFC');
  return reasonOf(field);
}

function selected(card: HTMLElement): readonly HTMLOptionElement[] {
  return Array.from(card.querySelectorAll('select')).map((field, index, all) => {
    if (field.value === '' || all.findIndex(({ value }) => value === field.value) < index) {
      throw wrong(field, '请选择，且不要重复。', 'Choose one that you have not chosen yet.');
    }

    return field.selectedOptions[0]!;
  });
}

startLiveForms('decision', act, (card) => {
  // A fresh card is not in the page yet.
  window.setTimeout(() => card.querySelector<HTMLElement>('[data-command=release_ballot] [data-do]')?.click());
});
