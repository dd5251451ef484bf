// Adds the chosen forms and seals to a bid. It runs before each encryption, so a form never shows an earlier price.
import type { OpenKey } from '../../../Client/pages/key-box';
import type { KeptFile } from '../../../Client/pages/saving';
import { say, Sentence } from '../../../Client/pages/say';
import { notice } from '../../../Client/pages/sealing-view';
import { startWorker } from '../../../Client/pages/workers';
import { WorkerLink } from '../../../Client/sign/worker-link';
import type { WrittenBid } from '../bid-form';
import type { BidFiles } from '../file-choice';
import { CompanySeal, repack, type Draft, type Skipped } from './company-seal';
import type { FilledForm, FormChoices } from './form-choices';
import type { PdfTasks } from './pdf-tasks';
import { drawSeal } from './seal-picture';

const forms_folder = '标准表格';

const reasons: Readonly<Record<Skipped['reason'], string>> = {
  encrypted: say(
    '设有密码或权限保护；评委打不开设有打开密码的文件，请先取消密码',
    'password-protected; remove any password for opening it, or the committee cannot read it'),
  locked: say('再盖章会影响原有签章', 'another seal would invalidate the existing one'),
  unreadable: say('已损坏或格式特殊，请另存为新的 PDF', 'damaged or unusual; save it as a new PDF'),
  'no-such-page': say('没有所填的页码', 'it has no page of that number'),
  'too-large': say('文件太大，请拆分', 'too large; split it'),
  'too-many': say('文件太多，请合并', 'too many files; merge some'),
};

interface SealedBid {
  readonly files: BidFiles;
  /** Whether some files could not be sealed, and the bidder has not seen that yet. */
  readonly hasNewWarning: boolean;
}

type Tell = (words: string) => void;

export class BidSeals {
  private worker: WorkerLink<PdfTasks> | null = null;
  private seal: CompanySeal | null = null;
  private font: Blob | null = null;
  private warning = '';

  public constructor(private readonly choices: FormChoices, private readonly now: () => Date) {}

  public async forms(filled: readonly FilledForm[], signer: OpenKey, tell: Tell): Promise<KeptFile[]> {
    const drafts = await this.draftForms(filled, '', signer, tell);
    return drafts.map(await this.sign(drafts, signer, tell));
  }

  public async apply({ files: chosen, forms: filled }: WrittenBid, signer: OpenKey, tell: Tell): Promise<SealedBid> {
    const [parts, skipped] = [new Map<string, readonly Draft[]>(), [] as Skipped[]];
    for (const [part, zip] of chosen) {
      const forms = await this.draftForms(filled.filter((form) => form.part === part), `${forms_folder}/`, signer, tell);
      if (forms.length > 0 || this.choices.sealsPdfsOf(part)) {
        const own = await this.sealOf(signer).draftPdfs(zip, {
          placementOf: (name) => forms.some((form) => form.name === name) ? null : this.choices.placementOf(part, name),
          progress: (name) => {
            tell(sealing(name));
          },
        });
        parts.set(part, [...forms, ...own.drafts]);
        skipped.push(...own.skipped);
      }
    }

    const files = new Map(chosen);
    if (parts.size > 0) {
      const sealed = await this.sign([...parts.values()].flat(), signer, tell);
      for (const [part, zip] of chosen) {
        files.set(part, await repack(zip, parts.get(part)?.map(sealed) ?? []));
      }
    }

    const warning = skipped.map(({ name, reason }) => `${name} (${reasons[reason]})`).join(say('；', '; '));
    const hasNewWarning = warning !== '' && warning !== this.warning;
    this.warning = warning;
    notice(document, 'unsealed', warning || null);
    return { files, hasNewWarning };
  }

  private async draftForms(filled: readonly FilledForm[], folder: string, signer: OpenKey, tell: Tell): Promise<Draft[]> {
    const drafts = [];
    for (const { name, text } of filled) {
      this.font ??= await this.fetchFont(tell);
      tell(sealing(name));
      drafts.push(await this.sealOf(signer).draftForm(`${folder}${name}.pdf`, text, this.font));
    }

    return drafts;
  }

  private sign(drafts: readonly Draft[], signer: OpenKey, tell: Tell): Promise<(draft: Draft) => KeptFile> {
    tell(say(`正在签署 ${drafts.length} 个文件…`, `Signing ${drafts.length} files…`));
    return this.sealOf(signer).sign(drafts);
  }

  private sealOf(signer: OpenKey): CompanySeal {
    if (this.worker === null) {
      const port = startWorker(this.choices.root.dataset['worker'] ?? '');
      this.worker = new WorkerLink<PdfTasks>(port);
      port.whenFailed?.(() => {
        [this.worker, this.seal] = [null, null];
      });
    }

    if (this.seal?.setup.signer !== signer) {
      const { bidder: name, limits } = this.choices.facts;
      const ink = drawSeal(name, signer.certificate.isTestOnly);
      this.seal = new CompanySeal({ worker: this.worker, signer, name, ink, limits, now: this.now });
    }

    return this.seal;
  }

  /** Fetches the whole font without cookies. Asking for only some characters would reveal the price in words. */
  private async fetchFont(tell: Tell): Promise<Blob> {
    tell(say('正在下载表格的字体（15 MB）…', 'Downloading the font for the forms (15 MB)…'));
    const font = await fetch(this.choices.root.dataset['font'] ?? '', { credentials: 'omit' })
      .then((response) => response.ok ? response.blob() : null).catch(() => null);
    if (font === null) {
      throw new Sentence(
        '未能下载表格的字体。请重试，或者不勾选表格，改用自己的文件。',
        'The font for the forms could not be downloaded. Try again, or untick the forms and add your own.');
    }

    return font;
  }
}

function sealing(name: string): string {
  return say(`正在盖章：${name}`, `Sealing ${name}…`);
}
