// An invited expert: brings its certificate or makes one, registers with it, logs in, and is bound. The code is in the part of the address
// that no browser sends, and goes to the centre in the body of a request alone.
import { Certificate } from '../../Client/proofs/certificates/certificate';
import { base64 } from '../../Client/proofs/primitives/bytes';
import { PublicKey } from '../../Client/proofs/primitives/sm2';
import { certifyText } from '../../Client/proofs/records/identity';
import { isSupported } from '../../Client/pages/guard';
import { ConnectorKey } from '../../Client/sign/connector';
import type { SignTasks } from '../../Client/sign/key-desk';
import { KeyFileConnector } from '../../Client/sign/key-file-connector';
import { WorkerLink } from '../../Client/sign/worker-link';
import { fromCard } from '../../Client/pages/card-act';
import { act, ask, Refused } from '../../Client/pages/centre';
import { busy, centreTime, fault, find, sentenceOf } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { logIn } from './log-in';
import { checkField, Registration } from './party-fields';
import { remember, remembered_keys } from '../../Client/pages/remembered';
import { save } from '../../Client/pages/saving';
import { say, Sentence } from '../../Client/pages/say';
import { startWorker } from '../../Client/pages/workers';
import { contactPhoneOf } from '../../Client/pages/typed';

const shortest_passphrase = 10;

interface Invited {
  readonly pool: string;
  readonly number: string;
  readonly name: string;
  readonly party: string;
  readonly until: string;
  readonly is_bound: boolean;
}

/** What the expert binds. */
interface Brought {
  readonly key: ConnectorKey;
  readonly signing: Certificate;
  readonly encryption: readonly Certificate[];
}

class Invitation {
  private invited: Invited | null = null;
  private made: (Brought & { readonly file: string }) | null = null;
  private readonly box: KeyBox;
  private readonly worker: KeyFileConnector;
  private readonly now: () => Date;
  private readonly code: HTMLInputElement;

  public constructor(private readonly root: HTMLFormElement) {
    this.box = new KeyBox(find(root, '[data-keys]'), { staysUnlocked: false });
    this.worker = new KeyFileConnector(new WorkerLink<SignTasks>(startWorker(root.dataset['worker'] ?? '')));
    this.now = centreTime(root);
    this.code = find(root, '#code');
    const look = find<HTMLButtonElement>(root, '[data-look] button');
    look.addEventListener('click', () => {
      void this.look(look);
    });
    for (const way of root.querySelectorAll<HTMLInputElement>('input[name=way]')) {
      way.addEventListener('change', () => {
        this.showWay();
      });
    }

    root.querySelector<HTMLButtonElement>('[data-make]')?.addEventListener('click', ({ currentTarget }) => {
      void this.make(currentTarget as HTMLButtonElement);
    });
    root.addEventListener('submit', (event) => {
      event.preventDefault();
      void this.finish();
    });
    const given = location.hash.slice(1);
    if (given !== '') {
      this.code.value = given;
      // Whoever looks at the history of this browser finds no code.
      history.replaceState(null, '', location.pathname);
      void this.look(look);
    }
  }

  private get way(): string {
    return this.root.querySelector<HTMLInputElement>('input[name=way]:checked')?.value ?? 'own';
  }

  private showWay(): void {
    for (const part of this.root.querySelectorAll<HTMLElement>('[data-way]')) {
      part.hidden = part.dataset['way'] !== this.way;
    }
  }

  private async look(button: HTMLButtonElement): Promise<void> {
    fault(this.code, null);
    try {
      await busy(button, find(this.root, '[data-looking]'), say('正在查看…', 'Looking …'), async () => {
        this.show(await ask<Invited>('/api/experts/invitations', { method: 'POST', body: { code: this.code.value } }));
      });
    } catch (failure) {
      fault(this.code, failure instanceof Refused ? failure.message : sentenceOf(failure));
      this.code.focus();
    }
  }

  private show(invited: Invited): void {
    this.invited = invited;
    for (const part of this.root.querySelectorAll<HTMLElement>('[data-code], [data-look]')) {
      part.hidden = true;
    }

    find(this.root, '[data-name]').textContent = invited.name;
    find(this.root, '[data-number]').textContent = invited.number;
    find(this.root, '[data-until]').textContent = new Date(invited.until)
      .toLocaleString('sv-SE', { timeZone: 'Asia/Shanghai', dateStyle: 'short', timeStyle: 'short' });
    for (const line of this.root.querySelectorAll<HTMLElement>('[data-invited]')) {
      line.hidden = invited.is_bound;
    }

    find<HTMLElement>(this.root, '[data-bound]').hidden = !invited.is_bound;
    find<HTMLElement>(this.root, '[data-rest]').hidden = invited.is_bound;
  }

  /** Keys made here, certified by the test CA, and given to the person to keep before anything is bound to them. */
  private async make(button: HTMLButtonElement): Promise<void> {
    const wrong = find<HTMLElement>(this.root, '[data-make-error]');
    wrong.hidden = true;
    const passphrase = find<HTMLInputElement>(this.root, '#new-passphrase').value;
    const faults = [
      ...checkField(this.root, 'new-passphrase', passphrase.length >= shortest_passphrase,
        say(`口令至少 ${shortest_passphrase} 个字符。`, `A pass phrase has at least ${shortest_passphrase} characters.`)),
      ...checkField(this.root, 'again', find<HTMLInputElement>(this.root, '#again').value === passphrase,
        say('两次输入的口令不一样，请重新输入。', 'The two pass phrases differ; enter them again.')),
    ];
    if (faults[0] !== undefined) {
      faults[0][0].focus();
      return;
    }

    try {
      await busy(button, find(this.root, '[data-making]'), say('正在生成密钥…', 'Making keys …'), async () => {
        this.made ??= await this.certify(passphrase);
      });
      this.keep(button);
    } catch (failure) {
      wrong.textContent = sentenceOf(failure);
      wrong.hidden = false;
    }
  }

  private async certify(passphrase: string): Promise<Brought & { readonly file: string }> {
    const { name, party } = this.expectInvited();
    const [sign, encrypt] = [await this.worker.generate(passphrase), await this.worker.generate(passphrase)];
    const text = certifyText({ subject: name, code: party, sign: sign.spki, encrypt: encrypt.spki, time: this.now() });
    const answer = await ask<{ readonly signing: string; readonly encryption: string }>('/api/test-ca/certificates', {
      method: 'POST', body: { statement: text, signature: base64(await this.worker.sign(PublicKey.fromSpki(sign.spki).id, text)) },
    });
    const [signing, encryption] = [Certificate.fromPem(answer.signing), Certificate.fromPem(answer.encryption)];
    return {
      key: new ConnectorKey(this.worker, signing), signing, encryption: [encryption],
      file: signing.toPem() + sign.file + encryption.toPem() + encrypt.file,
    };
  }

  private keep(button: HTMLButtonElement): void {
    if (this.made !== null) {
      save(button, { name: `${this.expectInvited().number}.keys.pem`, content: new Blob([this.made.file], { type: 'application/x-pem-file' }) });
      // The next login in this tab asks for the pass phrase alone.
      remember('tab', remembered_keys, this.made.file);
      for (const field of this.root.querySelectorAll<HTMLInputElement>('#new-passphrase, #again, input[name=way]')) {
        field.disabled = true;
      }
    }
  }

  private async finish(): Promise<void> {
    const invited = this.expectInvited();
    const isDone = await fromCard(this.root, find(this.root, 'button[type=submit]'), async () => {
      const brought = await this.bring();
      if (!await this.isKnown(brought)) {
        await this.register(brought, invited);
        await logIn(brought.key, brought.signing, invited.party, () => undefined);
      }

      return act(`/api/experts/${invited.pool}/acts/bind_expert`, { code: this.code.value });
    });
    if (isDone) {
      location.assign('/expert');
    }
  }

  private async bring(): Promise<Brought> {
    if (this.way === 'own') {
      const { signing, encryption } = await this.box.open('sign');
      if (signing === null) {
        throw new Error('Opened without a signing key.');
      }

      return { key: signing.key, signing: signing.certificate, encryption: encryption.map(({ certificate }) => certificate) };
    }

    if (this.made === null) {
      throw new Sentence('请先生成并保存密钥文件。', 'Make and save your key file first.');
    }

    return this.made;
  }

  /** Logs in who has registered this certificate before, such as for another pool or a moment ago. */
  private async isKnown({ key, signing }: Brought): Promise<boolean> {
    try {
      await logIn(key, signing, null, () => undefined);
      return true;
    } catch (failure) {
      if (failure instanceof Refused && failure.code === 'NotRegisteredHere') {
        return false;
      }

      throw failure;
    }
  }

  private async register({ key, signing, encryption }: Brought, { name, party }: Invited): Promise<void> {
    const phone = find<HTMLInputElement>(this.root, '#phone');
    if (phone.value.trim() === '') {
      const sentence = new Sentence('请填写联系电话。', 'Enter a telephone number.', phone.id);
      fault(phone, sentence.message);
      phone.focus();
      throw sentence;
    }

    await new Registration(
      { kind: 'expert', code: party, name, contact: { person: name, phone: contactPhoneOf(phone.value) } }, signing, encryption, this.now()).send(key);
  }

  private expectInvited(): Invited {
    if (this.invited === null) {
      throw new Error('No invitation was shown.');
    }

    return this.invited;
  }
}

const form = document.querySelector<HTMLFormElement>('#invitation');
if (form !== null && isSupported(form)) {
  new Invitation(form);
}
