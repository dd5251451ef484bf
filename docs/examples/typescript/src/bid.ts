import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { act, answer, type Centre, present } from './centre.js';
import type { Company } from './company.js';
import { isSigned, sm3 } from './sm.js';
import { type Line, signed, statement } from './statement.js';
import { trading } from './tool.js';

export interface Lot {
  tender: string;
  lot: string;
}

const version = 1;
const chunkBytes = 4 * 1024 * 1024;

/** Seals the parts, uploads them and hands them in; returns the receipt, which is checked and saved. */
export async function submit(centre: Centre, company: Company, { tender, lot }: Lot, contents: Record<string, string>): Promise<string> {
  const terms = await answer(centre.api.GET('/api/tenders/{tender}/sealing-terms', { params: { path: { tender } } }));
  await writeFile(join(company.folder, 'terms.json'), JSON.stringify(terms));
  await writeFile(join(company.folder, 'policy.txt'), terms.policy.text);

  const parts: Line[] = [];
  for (const part of valuesOf(terms.policy.text, 'part')) {
    const content = contents[part];
    if (content === undefined) {
      throw new Error(`The tender asks for the part ${part}.`);
    }
    await writeFile(join(company.folder, part), content);
    await trading(
      company, 'seal', part, '--part', part, '--tender', tender, '--lot', lot, '--bidder', company.code, '--version', String(version),
      '--policy', 'policy.txt', '--terms', 'terms.json', '--bidder-cert', 'encrypt.crt', '--output', `${part}.bidseal`);
    const file = await readFile(join(company.folder, `${part}.bidseal`));
    await upload(centre, file);
    parts.push(['part', part], ['file-sm3', sm3(file)], ['file-size', file.length], ['header-sm3', sm3(headerOf(file))]);
  }

  const text = statement('submit/1', [
    ['tender', tender],
    ['lot', lot],
    ['bidder', company.code],
    ['version', version],
    ['opening', sm3(terms.policy.text)],
    ['documents', present(valuesOf(terms.schedule.text, 'documents')[0], 'documents')],
    ...parts,
    ['bidder-key', company.encryption.key.id],
    ['time', new Date()],
  ]);
  const { receipts } = await answer(centre.api.POST('/api/tenders/{tender}/acts/submit_bid', {
    params: { path: { tender } },
    body: act({
      lot,
      statement: signed(text, company.signing.key),
      certificate: company.signing.certificate,
      encryption_certificates: [company.encryption.certificate],
    }),
  }));

  const receipt = present(receipts[0], 'receipt');
  await writeFile(join(company.folder, 'bid.receipt'), receipt);
  // Against a real centre, take this certificate once from where the centre publishes it, and keep it.
  checkReceipt(receipt, text, await answer(centre.api.GET('/api/centre', { parseAs: 'text' })));
  return receipt;
}

/** The centre says how much it has, and the next chunk begins there: so an upload that broke off goes on. */
async function upload(centre: Centre, file: Buffer): Promise<void> {
  let state = await answer(centre.api.POST('/api/uploads', { body: { digest: sm3(file).toString('hex'), size: file.length, class: 'sealed' } }));
  const path = { upload: state.id };
  while (!state.is_whole) {
    const chunk = file.subarray(state.received, state.received + chunkBytes);
    state = await answer(centre.api.PATCH('/api/uploads/{upload}', {
      params: { path, header: { 'Upload-Offset': state.received } },
      headers: { 'Content-Type': 'application/octet-stream' },
      // The generator types bytes as a string; they are sent as they are.
      body: '',
      bodySerializer: () => chunk,
    }));
  }
  await answer(centre.api.POST('/api/uploads/{upload}/complete', { params: { path } }));
}

/** A receipt counts where the centre signed it, and it names this very statement, which names the files. */
export function checkReceipt(receipt: string, submission: string, centreCertificate: string): void {
  const [, text, signature] = /^(receipt\/1 SM\n.*?\n)\n— centre (\S+)\n/s.exec(receipt) ?? [];
  // Four bytes that name the key stand before the signature.
  if (!text || !signature || !isSigned(text, Buffer.from(signature, 'base64').subarray(4), centreCertificate)) {
    throw new Error('The centre did not sign this receipt.');
  }
  if (valuesOf(text, 'submission-sm3')[0] !== sm3(submission).toString('base64')) {
    throw new Error('The receipt is of another bid.');
  }
}

/** Up to the end of the line that begins with three hyphens. */
function headerOf(sealed: Buffer): Buffer {
  return sealed.subarray(0, sealed.indexOf('\n', sealed.indexOf('\n--- ') + 1) + 1);
}

function valuesOf(text: string, name: string): string[] {
  return text.split('\n').filter((line) => line.startsWith(`${name} `)).map((line) => line.slice(name.length + 1));
}
