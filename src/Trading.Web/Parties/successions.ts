// 密钥接替: whoever has a new key asks for it here, and those who have seen the person sign the text of the request.
import { succeedText } from '../Client/proofs/records/identity';
import { readKeyFiles } from '../Client/sign/key-files';
import { keyText } from '../Client/sign/key-text';
import { act, tenderAct } from '../Client/pages/centre';
import { fromCard } from '../Client/pages/card-act';
import { signConsent } from '../Client/pages/consent';
import { centreTime, fault, find } from '../Client/pages/form';
import { KeyBox } from '../Client/pages/key-box';
import { say, Sentence } from '../Client/pages/say';
import { finalPartyAct } from '../Client/pages/step-up';
import { codeOf } from '../Client/pages/typed';

const desk = document.querySelector<HTMLElement>('[data-successions]');
if (desk !== null) {
  confirming(desk);
}

const form = document.querySelector<HTMLFormElement>('#successor');
if (form !== null) {
  asking(form);
}

function confirming(root: HTMLElement): void {
  const box = new KeyBox(find(root, '#keys [data-keys]'));
  find(root, '#keys').addEventListener('submit', (event) => {
    event.preventDefault();
  });
  for (const card of root.querySelectorAll<HTMLElement>('[data-succession], [data-custodian]')) {
    const buttons = card.querySelectorAll<HTMLButtonElement>('[data-command]');
    for (const button of buttons) {
      button.addEventListener('click', () => {
        void fromCard(card, button, () => perform(box, card, button.dataset['command'] ?? '')).then((isDone) => {
          for (const one of isDone ? buttons : []) {
            one.disabled = true;
          }
        });
      });
    }
  }
}

async function perform(box: KeyBox, card: HTMLElement, command: string): ReturnType<typeof act> {
  const { party = '', tender = '', role = '' } = card.dataset;
  const number = Number(card.dataset['succession'] ?? card.dataset['custodian']);
  if (command === 'turn_down_succession') {
    const field = find<HTMLInputElement>(card, '[data-reason]');
    const reason = field.value.trim().normalize('NFC');
    if (reason === '') {
      field.focus();
      throw new Sentence('请写明原因。', 'Say why.');
    }

    return finalPartyAct(box, say('不予确认密钥接替', 'Turn the new key down'), party, command, { number, reason }, role);
  }

  if (command === 'confirm_succession' && !find<HTMLInputElement>(card, '[data-seen]').checked) {
    throw new Sentence('请先核对本人和证件，再勾选确认。', 'Verify the person and their documents first, then tick the box.');
  }

  const { statement, certificate } = await signConsent(box, find(card, '[data-statement]').textContent);
  const signature = statement.signatures[0];
  return command === 'confirm_succession'
    ? act(`/api/parties/${party}/acts/${command}`, { number, signature, certificate }, role)
    : tenderAct(tender, command, { custodian: number, signature, certificate }, role);
}

function asking(root: HTMLFormElement): void {
  const keys = find<HTMLElement>(root, '[data-keys]');
  const [box, now, button] = [new KeyBox(keys, { staysUnlocked: false }), centreTime(keys), find<HTMLButtonElement>(root, '[data-ask]')];
  root.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  button.addEventListener('click', () => {
    void fromCard(root, button, async () => {
      const { certificate } = await box.signing();
      const field = find<HTMLInputElement>(root, '#former-file');
      const former = readKeyFiles(await keyText(Array.from(field.files ?? []))).certificates.find(({ usage }) => usage.sign);
      if (former === undefined) {
        const sentence = new Sentence('请选择旧的签名证书。', 'Choose the old signing certificate.', field.id);
        fault(field, sentence.message);
        throw sentence;
      }

      const party = certificate.creditCode ?? codeOf(find<HTMLInputElement>(root, '#person-number').value);
      const text = succeedText({ party, former: former.id, successor: certificate.id, time: now() });
      return act(`/api/parties/${party}/acts/ask_succession`, await signConsent(box, text));
    }).then((isDone) => {
      button.disabled = isDone;
    });
  });
}
