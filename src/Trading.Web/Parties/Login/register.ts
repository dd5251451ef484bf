// Registration of a company: keys made here, certified by the test CA, kept by the person, registered by a signature.
import { Certificate } from '../../Client/proofs/certificates/certificate';
import { base64 } from '../../Client/proofs/primitives/bytes';
import { PublicKey } from '../../Client/proofs/primitives/sm2';
import { certifyText } from '../../Client/proofs/records/identity';
import { ask } from '../../Client/pages/centre';
import { busy, centreTime, fault, find, sentenceOf, summarise } from '../../Client/pages/form';
import { findMade, forgetMade, keepMade, type Made, type MadeFile } from './kept-registration';
import {
  checkField, checkParty, expectNew, isRegisteredBefore, listenForParty, readParty, registeredBefore, Registration, type Fault,
} from './party-fields';
import { remember, remembered_keys } from '../../Client/pages/remembered';
import { offerTestCompany } from './test-company';
import { save } from '../../Client/pages/saving';
import { isSupported } from '../../Client/pages/guard';
import { notice } from '../../Client/pages/sealing-view';
import { ConnectorKey } from '../../Client/sign/connector';
import type { SignTasks } from '../../Client/sign/key-desk';
import { summariseStatements } from '../../Client/summary/view';
import { KeyFileConnector, type NewKey } from '../../Client/sign/key-file-connector';
import { sentenceFor } from '../../Client/sign/sentences';
import { WorkerLink } from '../../Client/sign/worker-link';
import { say, Sentence } from '../../Client/pages/say';
import { startWorker } from '../../Client/pages/workers';

const shortest_passphrase = 10;

const form = document.querySelector<HTMLFormElement>('#register');
if (form !== null) {
  if (isSupported(form)) {
    start(form);
  } else {
    for (const part of form.querySelectorAll<HTMLElement>('.step')) {
      part.hidden = true;
    }
  }
}

function start(root: HTMLFormElement): void {
  summariseStatements();
  const keys = new KeyFileConnector(new WorkerLink<SignTasks>(startWorker(root.dataset['worker'] ?? '')));
  const now = centreTime(root);
  listenForParty(root);
  offerTestCompany(root);
  const working = find<HTMLElement>(root, '[data-working]');
  root.addEventListener('submit', (event) => {
    event.preventDefault();
    if (!summarise(root, check(root))) {
      return;
    }

    const button = find<HTMLButtonElement>(root, 'button[type=submit]');
    void busy(button, working, say('正在生成密钥…', 'Making keys …'), async (tell) => {
      const made = await make(root, keys, now, tell);
      const isKept = keepMade(made);
      const signing = Certificate.fromPem(made.signing);
      offer(root, made, now, isKept, () => Promise.resolve(new ConnectorKey(keys, signing)));
    }).catch((failure: unknown) => {
      summarise(root, [[find(root, '#code'), sentenceOf(failure)]]);
    });
  });
  const made = findMade();
  if (made !== null) {
    goOn(root, made, keys, now);
  }
}

/** After a reload or the way back: the files are here again, and the pass phrase opens the key that signs. */
function goOn(root: HTMLFormElement, made: Made, keys: KeyFileConnector, now: () => Date): void {
  const { kind, code, name, contact: { person, phone, mail = '' } } = made;
  for (const [id, value] of Object.entries({ kind, code, name, person, phone, mail })) {
    find<HTMLInputElement | HTMLSelectElement>(root, `#${id}`).value = value;
  }

  const signing = Certificate.fromPem(made.signing);
  const passphrase = find<HTMLInputElement>(root, '#new-passphrase');
  offer(root, made, now, true, async () => {
    try {
      await keys.open(made.key, [signing], passphrase.value);
    } catch (failure) {
      const known = sentenceFor(failure, false);
      if (known === null) {
        throw failure;
      }

      fault(passphrase, known.sentence.message);
      passphrase.focus();
      throw new Sentence(known.sentence.message, known.sentence.message, passphrase.id);
    }

    return new ConnectorKey(keys, signing);
  });
  passphrase.disabled = false;
  for (const part of ['keys', 'certificates']) {
    step(root, part);
  }

  notice(root, 'resumed', '');
  find<HTMLButtonElement>(root, '[data-anew]').addEventListener('click', () => {
    forgetMade();
    window.location.reload();
  });
}

function check(root: HTMLFormElement): readonly Fault[] {
  const passphrase = find<HTMLInputElement>(root, '#new-passphrase').value;
  return [
    ...checkParty(root),
    ...checkField(root, 'new-passphrase', passphrase.length >= shortest_passphrase,
      say(`口令至少 ${shortest_passphrase} 个字符。`, `A pass phrase has at least ${shortest_passphrase} characters.`)),
    ...checkField(root, 'again', find<HTMLInputElement>(root, '#again').value === passphrase,
      say('两次输入的口令不一样，请重新输入。', 'The two pass phrases differ; enter them again.')),
  ];
}

async function make(
  root: HTMLFormElement, keys: KeyFileConnector, now: () => Date, tell: (words: string) => void,
): Promise<Made> {
  const party = readParty(root);
  const passphrase = find<HTMLInputElement>(root, '#new-passphrase').value;
  const { name, code } = party;
  const hasSecond = find<HTMLInputElement>(root, '#second').checked;
  await expectNew(code);

  tell(say('正在用口令加密密钥…', 'Encrypting the keys with your pass phrase …'));
  const sign = await keys.generate(passphrase);
  const signKey = PublicKey.fromSpki(sign.spki);
  const encrypt: NewKey[] = [];
  for (let i = 0; i < (hasSecond ? 2 : 1); i++) {
    encrypt.push(await keys.generate(passphrase));
  }

  step(root, 'keys');
  tell(say('正在申请测试证书…', 'Asking for test certificates …'));
  let signing: Certificate | null = null;
  const encryption: Certificate[] = [];
  for (const key of encrypt) {
    const text = certifyText({ subject: name, code, sign: sign.spki, encrypt: key.spki, time: now() });
    const answer = await ask<{ readonly signing: string; readonly encryption: string }>('/api/test-ca/certificates', {
      method: 'POST', body: { statement: text, signature: base64(await keys.sign(signKey.id, text)) },
    });
    signing ??= Certificate.fromPem(answer.signing);
    encryption.push(Certificate.fromPem(answer.encryption));
  }

  step(root, 'certificates');
  if (signing === null) {
    throw new Error('No certificate was asked for.');
  }

  const [first, second] = encryption.map((certificate, i) => certificate.toPem() + (encrypt[i]?.file ?? ''));
  const files: MadeFile[] = [{ name: `${code}.keys.pem`, text: signing.toPem() + sign.file + (first ?? '') }];
  if (second !== undefined) {
    files.push({ name: `${code}.second.pem`, text: second });
  }

  return {
    ...party, key: sign.file, signing: signing.toPem(), encryption: encryption.map((one) => one.toPem()), files, saved: [],
  };
}

/** Nothing is registered before every file was given to the person. */
function offer(root: HTMLFormElement, made: Made, now: () => Date, isKept: boolean, open: () => Promise<ConnectorKey>): void {
  find<HTMLElement>(root, '[data-make]').hidden = true;
  find<HTMLButtonElement>(root, '[data-test-company] button').disabled = true;
  find<HTMLElement>(root, '[data-files]').hidden = false;
  for (const field of root.querySelectorAll<HTMLInputElement>('input, select')) {
    field.disabled = true;
  }

  let isDone = false;
  window.addEventListener('beforeunload', (event) => {
    if (!isKept && !isDone) {
      event.preventDefault();
    }
  });
  const register = find<HTMLButtonElement>(root, '[data-register]');
  const saved = new Set(made.saved);
  const look = (): void => {
    if (made.files.every(({ name }) => saved.has(name))) {
      step(root, 'files');
      register.disabled = false;
      find<HTMLElement>(root, '[data-sign]').hidden = false;
    }
  };
  find<HTMLElement>(root, '[data-downloads]').replaceChildren(...made.files.map(({ name, text }, i) => {
    const button = document.createElement('button');
    button.type = 'button';
    button.className = saved.has(name) ? 'act quiet' : 'act';
    button.textContent = i === 0 ? say('保存主密钥文件（签名 + 加密）', 'Save the main key file (signing + encryption)')
      : say('保存备用加密密钥（另处保管）', 'Save the second encryption key (keep it elsewhere)');
    button.addEventListener('click', () => {
      save(button, { name, content: new Blob([text], { type: 'application/x-pem-file' }) });
      button.classList.add('quiet');
      saved.add(name);
      keepMade({ ...made, saved: [...saved] });
      look();
    });
    return button;
  }));
  find<HTMLElement>(root, '[data-downloads] button').focus();
  look();

  const registration = new Registration(
    made, Certificate.fromPem(made.signing), made.encryption.map((pem) => Certificate.fromPem(pem)), now());
  find<HTMLElement>(root, '[data-statement]').textContent = registration.statement;
  const wrong = find<HTMLElement>(root, '[data-error]');
  register.addEventListener('click', () => {
    wrong.hidden = true;
    void busy(register, find(root, '[data-registering]'), say('正在签名并登记…', 'Signing and registering …'), async () => {
      await registration.send(await open());
      isDone = true;
      forgetMade();
      // The login that follows in this tab asks for the pass phrase alone, whatever became of the saved file.
      remember('tab', remembered_keys, made.files[0]?.text ?? '');
      step(root, 'register');
      find<HTMLElement>(root, '[data-sign]').hidden = true;
      const done = find<HTMLElement>(root, '[data-done]');
      done.hidden = false;
      find<HTMLElement>(done, 'a').focus();
    }).catch((failure: unknown) => {
      if (!(failure instanceof Sentence && failure.field !== null)) {
        wrong.textContent = isRegisteredBefore(failure)
          ? say('没有再登记一次：', 'Nothing was registered again. ') + registeredBefore().message
            + say('本页生成的密钥没有登记，请不要留用。', ' The keys made on this page are not registered: do not keep them.')
          : sentenceOf(failure);
        wrong.hidden = false;
      }
    });
  });
}

function step(root: HTMLFormElement, part: string): void {
  root.querySelector(`[data-part="${part}"]`)?.classList.add('done');
}
