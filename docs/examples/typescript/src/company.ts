import { randomBytes, randomInt } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { act, answer, type Centre } from './centre.js';
import { Key, sm3 } from './sm.js';
import { signed, statement } from './statement.js';

export interface Company {
  /** 统一社会信用代码 */
  code: string;
  /** Holds its keys, sealed files, receipt and letter. */
  folder: string;
  signing: { key: Key; certificate: string };
  encryption: { key: Key; certificate: string };
}

/** A new company with TEST ONLY certificates, registered and logged in. */
export async function register(centre: Centre, name: string): Promise<Company> {
  const company = await certify(centre, name, testCode());
  const { code, signing, encryption } = company;

  // Members in alphabetical order and no spaces: for these two texts that is canonical JSON.
  const contact = { person: `${name}联系人`, phone: `000-${code.slice(9, 17)}` };
  const salt = randomBytes(32);
  const text = statement('register/1', [
    ['kind', 'bidder'],
    ['code', code],
    ['name', name],
    ['sign', signing.key.id],
    ['encrypt', encryption.key.id],
    ['contact', sm3(salt, JSON.stringify(contact))],
    ['time', new Date()],
  ]);
  await answer(centre.api.POST('/api/parties/{party}/acts/register_party', {
    params: { path: { party: code } },
    body: act({
      statement: signed(text, signing.key),
      signing_certificate: signing.certificate,
      encryption_certificates: [encryption.certificate],
      contact,
      contact_salt: salt.toString('hex'),
    }),
  }));

  await centre.login(signing.key, signing.certificate);
  return company;
}

async function certify(centre: Centre, name: string, code: string): Promise<Company> {
  const [sign, encrypt] = [new Key(), new Key()];
  const text = statement('certify/1', [['subject', name], ['code', code], ['sign', sign.spki], ['encrypt', encrypt.spki], ['time', new Date()]]);
  const pair = await answer(centre.api.POST('/api/test-ca/certificates', { body: { statement: text, signature: sign.sign(text) } }));

  const folder = `bid-${code}`;
  await mkdir(folder, { mode: 0o700 });
  const files = { 'sign.key': sign.toPem(), 'sign.crt': pair.signing, 'encrypt.key': encrypt.toPem(), 'encrypt.crt': pair.encryption };
  for (const [file, pem] of Object.entries(files)) {
    await writeFile(join(folder, file), pem, { mode: 0o600 });
  }
  return { code, folder, signing: { key: sign, certificate: pair.signing }, encryption: { key: encrypt, certificate: pair.encryption } };
}

/** A code of the region 000000, which is nobody's, with its check character (GB 32100). */
function testCode(): string {
  const first = `91000000${randomInt(100_000_000, 1_000_000_000)}`;
  const sum = Array.from(first).reduce((total, digit, i) => total + Number(digit) * (3 ** i % 31), 0);
  return first + '0123456789ABCDEFGHJKLMNPQRTUWXY'.charAt((31 - (sum % 31)) % 31);
}
