// A company seal with the test vectors' key, whose worker runs in this thread.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Certificate } from '@client/proofs/certificates/certificate';
import { readKey } from '@client/proofs/certificates/key-file';
import type { Bytes } from '@client/proofs/primitives/bytes';
import { ConnectorKey } from '@client/sign/connector';
import { CompanySeal, repack, type Skipped } from '@web/Tendering/Sealing/forms/company-seal';
import { pdfTasks, type PdfTasks } from '@web/Tendering/Sealing/forms/pdf-tasks';
import type { Placement } from '@web/Tendering/Sealing/forms/seal-place';
import type { FormFacts, FormText } from '@web/Tendering/Sealing/forms/wording';
import { root, vectorText } from './vectors';

export const now = new Date('2027-01-31T16:00:00Z');

export const facts: FormFacts = {
  bidder: '测试甲公司', code: '91440300MA5TEST01X', tenderee: '测试招标人', project: '测试道路工程', tender: 'T1', lot: '一标段',
  validityDays: 90, isCalculated: false,
  terms: { bidder: '投标人', documents: '招标文件', bid: '投标文件', lot: '标段', deadline: '投标截止', validity: '投标有效期', win: '中标' },
};

const fonts = join(root, 'src/Trading.Documents/Fonts/node_modules/@expo-google-fonts/noto-serif-sc');
export const font = new Blob([readFileSync(join(fonts, '400Regular/NotoSerifSC_400Regular.ttf'))]);

export async function companySeal(limits = { pdfBytes: 200 << 20, pdfs: 200 }): Promise<CompanySeal> {
  const [certificate, held] = [Certificate.fromPem(vectorText('b.crt')), await readKey(vectorText('b.key'), null)];
  const key = new ConnectorKey({ sign: (_: Bytes, message: Bytes) => held.sign(message) } as never, certificate);
  const run = <K extends keyof PdfTasks>(task: K, input: PdfTasks[K]['input']): unknown => pdfTasks[task](input, null as never);
  return new CompanySeal({
    worker: { run } as never, signer: { key, certificate }, name: facts.bidder, now: () => now, limits,
    ink: new Uint8Array(100).fill(255, 0, 20),
  });
}

export interface SealedPackage {
  readonly file: File;
  readonly skipped: readonly Skipped[];
}

export async function sealedForm(text: FormText): Promise<Blob> {
  const seal = await companySeal();
  const draft = await seal.draftForm('form.pdf', text, font);
  return (await seal.sign([draft]))(draft).content;
}

export async function sealedZip(
  seal: CompanySeal, zip: File, placement: Placement = { pages: 'last', at: 'bottom-right' },
): Promise<SealedPackage> {
  const { drafts, skipped } = await seal.draftPdfs(zip, { placementOf: () => placement, progress: () => undefined });
  return { file: await repack(zip, drafts.map(await seal.sign(drafts))), skipped };
}
