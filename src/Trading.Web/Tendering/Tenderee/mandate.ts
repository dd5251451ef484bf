// Signing and revoking a mandate, and the agency's draw request and award proposal.
import { untilOf, wrong } from '../../Client/acts/fields';
import { agree } from '../../Client/pages/agree';
import { tenderAct, type ActAnswer } from '../../Client/pages/centre';
import { centreTime, find, forgetFaults } from '../../Client/pages/form';
import type { KeyBox } from '../../Client/pages/key-box';
import { say, Sentence } from '../../Client/pages/say';
import { finalTenderAct } from '../../Client/pages/step-up';
import { codesOf } from '../../Client/pages/typed';
import { writeLines, type Line } from '../../Client/proofs/records/line-record';
import { shapeOf } from '../../Client/proofs/records/shapes';
import { SignedText } from '../../Client/proofs/records/signed-text';
import { timeText } from '../../Client/proofs/records/times';

const now = centreTime(find(document, '#tender'));

export function sendMandated(form: HTMLElement, tender: string, lot: string, role: string, keys: () => KeyBox): Promise<ActAnswer> {
  const command = form.dataset['command'] ?? '';
  forgetFaults(form);
  switch (command) {
    case 'sign_mandate':
      return sign(form, tender, keys());
    case 'revoke_mandate':
      return finalTenderAct(keys(), say('撤销授权委托', 'Revoke the mandate'), tender, command, {}, role);
    case 'request_draw':
      return tenderAct(tender, command, {
        lot, seats: seatsOf(form), meeting: untilOf(find(form, '[data-meeting]')),
        recused: codesOf(find<HTMLTextAreaElement>(form, '[data-recused]').value),
      }, role);
    default:
      return tenderAct(tender, command, { lot, winner: find<HTMLInputElement>(form, 'input:checked').value }, role);
  }
}

async function sign(form: HTMLElement, tender: string, box: KeyBox): Promise<ActAnswer> {
  const field = find<HTMLInputElement>(form, '#engagement');
  const engagement = field.value.normalize('NFC').replace(/\s+/g, ' ').trim();
  if (engagement === '') {
    throw wrong(field, '请填写委托代理合同的名称或者编号。', 'Enter the name or number of the agency contract.');
  }

  const powers = Array.from(form.querySelectorAll<HTMLInputElement>('[data-power]:checked'), ({ value }): Line => ['power', value]);
  if (powers.length === 0) {
    throw new Sentence('请至少勾选一项委托事项。', 'Select at least one power.');
  }

  const { tenderee = '', agency = '' } = form.dataset;
  const { key, certificate } = await box.signing();
  const text = writeLines(shapeOf('mandate/1'), [
    ['tender', tender], ['tenderee', tenderee], ['agency', agency], ['engagement', engagement], ...powers, ['time', timeText(now())],
  ]);
  await agree({
    title: say('签署授权委托书', 'Sign the mandate'),
    about: find(document, 'h1').textContent,
    sentence: say('代理机构在授权范围内办理的事项，对您具有效力。委托书公开，可以随时撤销。',
      'The agency\'s actions within these powers bind you. The mandate is public, and you can revoke it at any time.'),
    button: say('确认并签名', 'Confirm and sign'),
  }, text);
  const statement = (await SignedText.sign(text, key)).toWire();
  return tenderAct(tender, 'sign_mandate', { statement, certificate: certificate.toPem() }, 'Tenderee');
}

function seatsOf(form: HTMLElement): readonly { readonly specialty: string; readonly take: number }[] {
  const typed = ({ value }: HTMLInputElement): string => value.normalize('NFKC').trim().toUpperCase();
  return Array.from(form.querySelectorAll('[data-seats]')).flatMap((row, index) => {
    const [specialty, take] = [find<HTMLInputElement>(row, '[data-specialty]'), find<HTMLInputElement>(row, '[data-take]')];
    if (index > 0 && typed(specialty) + typed(take) === '') {
      return [];
    }

    if (!/^[A-Z](\d\d){1,4}$/.test(typed(specialty))) {
      throw wrong(specialty, '专业代码是一个字母加 2、4、6 或 8 位数字，如 A080101。', 'A specialty is a letter and 2, 4, 6 or 8 digits, such as A080101.');
    }

    if (!/^[1-9]\d?$/.test(typed(take))) {
      throw wrong(take, '请填写人数。', 'Enter the number of experts.');
    }

    return [{ specialty: typed(specialty), take: Number(typed(take)) }];
  });
}
