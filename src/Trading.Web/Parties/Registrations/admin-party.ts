// The security administrator before one party: roles granted and revoked, certificates revoked, each by a signature of its own.
import { fromCard } from '../../Client/pages/card-act';
import { find } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { say, Sentence } from '../../Client/pages/say';
import { finalPartyAct } from '../../Client/pages/step-up';
import { listenForCover } from '../cover';
import { addFile } from '../Login/add-certificates';

const role = 'SecurityAdministrator';
const departments = ['Reception', 'Organisation', 'Attestation'];
const page = document.querySelector<HTMLElement>('[data-party]');
if (page !== null) {
  start(page, page.dataset['party'] ?? '');
}

function start(root: HTMLElement, party: string): void {
  const box = new KeyBox(find(root, '#keys [data-keys]'));
  find(root, '#keys').addEventListener('submit', (event) => {
    event.preventDefault();
  });
  const staff = root.querySelector<HTMLElement>('#add-file');
  if (staff !== null) {
    addFile(staff, { party, box });
    listenForCover(root, box, party);
  }

  for (const card of root.querySelectorAll<HTMLElement>('[data-certificate]')) {
    const certificate = card.dataset['certificate'] ?? '';
    const on = (button: HTMLButtonElement | null, words: string, name: string, command: () => Record<string, string>): void => {
      button?.addEventListener('click', () => {
        void fromCard(card, button, async () => finalPartyAct(box, words, party, name, { certificate, ...command() }, role)).then((isDone) => {
          if (isDone && name === 'grant_role') {
            showGranted(card, button);
            return;
          }

          // What the card shows of roles is no longer so: nothing on it is pressed twice.
          for (const one of isDone ? card.querySelectorAll('button') : []) {
            one.disabled = true;
          }
        });
      });
    };
    offerCentres(card);
    on(card.querySelector('[data-grant]'), say('授予角色', 'Grant a role'), 'grant_role', () => grantOn(card));
    for (const button of card.querySelectorAll<HTMLButtonElement>('[data-revoke]')) {
      on(button, say('撤销角色', 'Revoke a role'), 'revoke_role', () => ({ role: snake(button.dataset['revoke'] ?? '') }));
    }

    on(card.querySelector('[data-revoke-certificate]'), say('注销证书', 'Revoke a certificate'), 'revoke_certificate', () => ({ reason: reasonOf(card) }));
  }
}

/** Moves the granted role from the choices to the person's list, so that another can be granted without a reload. */
function showGranted(card: HTMLElement, button: HTMLButtonElement): void {
  const choice = find<HTMLSelectElement>(card, '[data-role]');
  const item = document.createElement('li');
  item.textContent = choice.selectedOptions[0]?.textContent ?? '';
  find(card, '.roles').append(item);
  card.querySelector('[data-no-role]')?.remove();
  const taken = departments.includes(choice.value) ? departments : [choice.value];
  for (const option of Array.from(choice.options).filter(({ value }) => taken.includes(value))) {
    option.remove();
  }

  choice.dispatchEvent(new Event('change'));
  button.disabled = choice.length === 0;
}

/** The centre is asked for beside roles of one alone. */
function offerCentres(card: HTMLElement): void {
  const [role, centre] = [card.querySelector<HTMLSelectElement>('[data-role]'), card.querySelector<HTMLSelectElement>('[data-centre]')];
  if (role !== null && centre !== null) {
    const offer = (): void => {
      centre.hidden = !isOfCentre(role);
    };
    role.addEventListener('change', offer);
    offer();
  }
}

function isOfCentre(role: HTMLSelectElement): boolean {
  return role.selectedOptions[0]?.dataset['ofCentre'] === 'True';
}

/** For which centre a role is held is said only where there are several, and the role is one of a centre. */
function grantOn(card: HTMLElement): Record<string, string> {
  const role = find<HTMLSelectElement>(card, '[data-role]');
  const centre = card.querySelector<HTMLSelectElement>('[data-centre]')?.value ?? '';
  return { role: snake(role.value), ...(centre === '' || !isOfCentre(role) ? {} : { centre }) };
}

function reasonOf(card: HTMLElement): string {
  const field = find<HTMLInputElement>(card, '[data-reason]');
  const reason = field.value.trim().normalize('NFC');
  if (reason === '') {
    field.focus();
    throw new Sentence('请写明注销原因；它会公开。', 'Say why the certificate is revoked; the reason is public.');
  }

  return reason;
}

function snake(name: string): string {
  return name.replace(/(?!^)[A-Z]/g, (letter) => `_${letter}`).toLowerCase();
}
