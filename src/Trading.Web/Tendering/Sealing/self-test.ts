// 环境检测: signs, decrypts and seals through the same connectors and store as a bid, without sending anything to the centre.
import { busy, centreTime, find, sentenceOf } from '../../Client/pages/form';
import { missing } from '../../Client/pages/guard';
import { KeyBox, type OpenKey } from '../../Client/pages/key-box';
import { say, Sentence } from '../../Client/pages/say';
import { startWorker } from '../../Client/pages/workers';
import { sameBytes, utf8 } from '../../Client/proofs/primitives/bytes';
import { systemEntropy } from '../../Client/proofs/primitives/entropy';
import { releaseMessage, sealForSession } from '../../Client/proofs/sealing/envelope';
import { drawPrintableSecret } from '../../Client/proofs/sealing/printable-secret';
import { WorkerLink } from '../../Client/sign/worker-link';
import type { SealTasks } from './seal-desk';
import { sealTrialBid } from './trial-bid';

const page = find<HTMLElement>(document, '#self-test');
const keys = find<HTMLElement>(page, '[data-keys]');
const button = find<HTMLButtonElement>(page, 'button[type=submit]');
const box = new KeyBox(keys);
const now = centreTime(keys);
const sealer = new WorkerLink<SealTasks>(startWorker(page.dataset['worker'] ?? ''));

/** Each check returns its details, or throws the reason for its failure. */
const checks = Object.entries<() => string | Promise<string>>({ browser, certificates, sign, decrypt, seal });

find(page, 'form').addEventListener('submit', (event) => {
  event.preventDefault();
  void busy(button, find(page, '[data-working]'), say('正在检测，请留意 PIN 提示…', 'Testing; watch for a PIN prompt…'), run);
});
button.disabled = false;

async function run(): Promise<void> {
  const verdict = find(page, '[data-verdict]');
  verdict.textContent = '';
  for (const [id] of checks) {
    show(id, '', say('未检测', 'Not tested'), '');
  }

  for (const [id, check] of checks) {
    try {
      show(id, 'good', say('通过', 'Passed'), await check());
    } catch (failure) {
      // Continuing after a wrong PIN would ask for it again.
      show(id, 'bad', say('未通过', 'Failed'), sentenceOf(failure));
      verdict.textContent = say('检测未通过，请按提示处理后重新检测。', 'The test failed. Follow the advice and test again.');
      return;
    }
  }

  verdict.textContent = say('检测通过：这台电脑和密钥可以签名、加密和解密。', 'The test passed: this computer and key can sign, encrypt and decrypt.');
}

function show(id: string, look: string, result: string, detail: string): void {
  Object.assign(find(page, `[data-check=${id}] .state`), { className: `state ${look}`, textContent: result });
  find(page, `[data-check=${id}] [data-detail]`).textContent = detail;
}

function browser(): string {
  const lacking = missing().join(', ');
  if (lacking !== '') {
    throw new Sentence(`请升级浏览器，它缺少：${lacking}`, `Update the browser; it lacks: ${lacking}`);
  }

  return window.isSecureContext ? '' : say(
    '本站没有使用 HTTPS。仍可投标，但评委的草稿不能保存到服务器，请告知交易中心。',
    'This site does not use HTTPS. You can bid, but experts cannot save drafts to the server. Tell the centre.');
}

function isCurrent({ certificate }: OpenKey): boolean {
  return certificate.notBefore <= now() && now() <= certificate.notAfter;
}

function describe({ certificate: { holderName, notAfter } }: OpenKey): string {
  const day = notAfter.toLocaleDateString('zh-CN', { timeZone: 'Asia/Shanghai' });
  return say(`${holderName}，有效期至 ${day}`, `${holderName}, valid until ${day}`);
}

async function certificates(): Promise<string> {
  const { signing, encryption } = await box.open('both');
  if (signing === null || !isCurrent(signing) || !encryption.some(isCurrent)) {
    throw new Sentence('证书已过期或尚未生效，请联系发证机构。', 'A certificate has expired or is not valid yet; contact its CA.');
  }

  return '';
}

async function sign(): Promise<string> {
  const signing = await box.signing();
  await signing.key.sign(utf8(`conformance/1 self-test\n环境检测 𠮷 ${now().toISOString()}\n`));
  return describe(signing);
}

async function encryptionKeys(): Promise<readonly OpenKey[]> {
  const current = (await box.open('encrypt')).encryption.filter(isCurrent);
  const dedicated = current.filter(({ certificate }) => !certificate.usage.sign);
  return dedicated.length > 0 ? dedicated : current;
}

async function decrypt(): Promise<string> {
  const secret = releaseMessage('bidder', 0, drawPrintableSecret(systemEntropy));
  const share = releaseMessage('custodian', 1, new Uint8Array(32).fill(0xff));
  let limit = '';
  const recipients = await encryptionKeys();
  for (const { key, certificate } of recipients) {
    const opened = await key.openEnvelope(sealForSession(secret, certificate, systemEntropy));
    if (opened === null || !sameBytes(opened, secret)) {
      throw new Sentence('解密结果不正确，请不要用这把密钥投标，并联系发证机构。',
        'The key did not decrypt correctly. Do not bid with it, and contact its CA.');
    }

    const binary = await key.openEnvelope(sealForSession(share, certificate, systemEntropy)).catch(() => null);
    if (binary === null || !sameBytes(binary, share)) {
      limit = say('\n只能解密在网页上加密的投标文件。保管人、评标专家和工作人员请改用 USB Key 中间件。',
        '\nIt decrypts only bids that were sealed in the browser. Custodians, experts and staff must use the USB key middleware.');
    }
  }

  return recipients.map(describe).join('; ') + limit;
}

async function seal(): Promise<string> {
  const [key] = await encryptionKeys();
  if (key === undefined) {
    throw new Sentence('没有在有效期内的加密证书，请联系发证机构。', 'There is no valid encryption certificate; contact your CA.');
  }

  return await sealTrialBid(sealer, key, now()) ? '' : say(
    '这个浏览器不能把密文保存到磁盘。仍可投标，但加密之后、收到回执之前不要刷新或关闭页面。',
    'This browser cannot store encrypted files on disk. You can still bid, but do not reload or close the page between encrypting and the receipt.');
}
