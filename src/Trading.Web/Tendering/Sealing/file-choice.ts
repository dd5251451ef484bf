// The files of a bid as a person drops or chooses them, one for each part that the tender asks for, checked as they land.
import { Readings, whenChosen } from '../../Client/pages/chosen';
import { fault, find, sentenceOf } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { fileFault } from './bid-file';
import { lookForNames, mostFound, type PdfReader } from './blind-papers';
import { sortByItem } from './item-files';
import { megabytes } from '../../Client/pages/meter';
import { lookInto, type PackageLook } from './bid-package';
import { areLoose, looseSentence, packed } from './loose-papers';
import { withOwnPapers } from './own-papers';
import { partName } from './part-name';
import { entriesOf, isLitter } from './zip-entries';
import { emptyZip, zipWith, type AddedFile } from './zip-with';

/** By part; the opening list is none of them. */
export type BidFiles = ReadonlyMap<string, File>;

/** A part that the tender asks for, with what is chosen for it. */
export interface ChosenPart {
  readonly part: string;
  readonly file: File | null;
  /** The bidder's own zip, without the checklist's files. */
  readonly zip: File | null;
  /** Null without a file, and where its directory cannot be read. */
  readonly look: PackageLook | null;
}

export function whenDropped(target: HTMLElement, take: (files: readonly File[]) => void): void {
  for (const kind of ['dragover', 'dragleave', 'drop'] as const) {
    target.addEventListener(kind, (event) => {
      event.preventDefault();
      target.classList.toggle('over', kind === 'dragover');
    });
  }

  target.addEventListener('drop', (event) => {
    take(Array.from(event.dataTransfer?.files ?? []));
  });
}

export class FileChoices {
  private readonly choices: readonly FileChoice[];

  /** @param readPdf For the blind check, which the offline page does not have. */
  public constructor(form: HTMLElement, readPdf?: PdfReader) {
    this.choices = Array.from(form.querySelectorAll<HTMLElement>('[data-part]'), (place) => new FileChoice(place, readPdf));
  }

  public get asked(): readonly ChosenPart[] {
    return this.choices.filter(({ isAsked }) => isAsked);
  }

  public get isTouched(): boolean {
    return this.choices.some(({ file }) => file !== null);
  }

  /** Until what was chosen is checked, the file before it would be sealed. */
  public async read(): Promise<void> {
    const pending = this.choices.map(({ readings }) => readings.done);
    await Promise.all(pending);
    // New files can change the page marks, which are packed in turn.
    if (this.choices.some(({ readings }, index) => readings.done !== pending[index])) {
      await this.read();
    }
  }

  /** The packages that exist only in this page, because it packed them or added to them. */
  public get packed(): readonly File[] {
    return this.choices.flatMap(({ file, zip, loose }) => (file === null || (file === zip && loose.length === 0) ? [] : [file]));
  }

  /** Sets the files that are added to a part's zip, or that make up the part if no zip is chosen. */
  public extend(part: string, added: readonly AddedFile[]): void {
    this.choices.find((choice) => choice.part === part)?.extend(added);
  }

  /** Shows only the places of these parts; the others ask for nothing. */
  public ask(parts: readonly string[]): void {
    for (const choice of this.choices) {
      choice.isAsked = parts.includes(choice.part);
    }
  }

  /**
   * Returns the files of the parts asked for, and adds the missing ones to the faults.
   * @param mayBeEmpty A part for which generated forms are enough.
   */
  public complete(faults: (readonly [HTMLElement, string])[], mayBeEmpty?: string): BidFiles {
    const empty = this.choices.filter(({ part, isEmpty }) => part === mayBeEmpty && isEmpty);
    const asked = this.choices.filter((choice) => choice.isAsked && !empty.includes(choice));
    for (const { field, part, loose, addedFault } of asked.filter(({ file }) => file === null)) {
      const sentence = addedFault !== '' ? addedFault : loose.length > 0 ? looseSentence(loose)
        : part === 'technical' ? say('请选择技术标（zip）。', 'Choose the technical bid (zip).')
        : part === 'qualify' ? say('请选择商务资格文件（zip）。', 'Choose the business and qualification documents (zip).')
        : part === 'price' ? say('请选择报价文件（zip）。', 'Choose the price documents (zip).')
        : say('请选择投标文件（zip）。', 'Choose the bid documents (zip).');
      fault(field, sentence);
      faults.push([field, sentence]);
    }

    return new Map([...asked, ...empty].map(({ part, file }) => [part, file ?? emptyZip(partName(part))]));
  }

  /** The documents changed on disk, or are gone: they are chosen again. */
  public forget(): void {
    for (const choice of this.choices) {
      choice.forget();
    }
  }
}

/** Says by the event `chosen` that it holds another file. */
class FileChoice {
  public readonly part: string;
  public readonly field: HTMLInputElement;
  /** What will be sealed: the bidder's zip with the checklist's files. */
  public file: File | null = null;
  public zip: File | null = null;
  /** Why the checklist's files could not be packed, if so. */
  public addedFault = '';
  public look: PackageLook | null = null;
  /** Papers that were chosen where a zip is asked for. */
  public loose: readonly File[] = [];
  public readonly readings = new Readings();
  private readonly drop: HTMLElement;
  private readonly packButton = document.createElement('button');
  private readonly removeButton = document.createElement('button');
  private added: readonly AddedFile[] = [];
  /** Whether the last choice gave no zip. The checklist's files are then not sealed without it. */
  private isUnresolved = false;
  /** The bid with the company's papers, once they are in it. */
  private withPapers: File | null = null;

  public constructor(private readonly place: HTMLElement, private readonly readPdf?: PdfReader) {
    this.part = place.dataset['part'] ?? '';
    this.field = find(place, 'input');
    this.drop = find(place, '[data-drop]');
    whenDropped(this.drop, (files) => {
      this.choose(files);
    });
    whenChosen(this.field, () => {
      this.choose(Array.from(this.field.files ?? []));
    });
    const line = document.createElement('p');
    [line.className, this.packButton.type, this.packButton.className, this.packButton.hidden] = ['pack', 'button', 'act', true];
    this.packButton.dataset['pack'] = '';
    this.packButton.addEventListener('click', ({ detail }) => {
      // A double click is one click.
      if (detail < 2) {
        this.readings.add(() => this.pack());
      }
    });
    Object.assign(this.removeButton, { type: 'button', className: 'act quiet', hidden: true, textContent: say('只用上面逐项放入的文件', 'Use only the files added above') });
    this.removeButton.addEventListener('click', () => {
      this.readings.add(() => {
        this.forget();
        return this.assemble();
      });
    });
    line.append(this.packButton, ' ', this.removeButton);
    this.drop.after(line);
    const papers = place.querySelector<HTMLButtonElement>('[data-own-papers]');
    papers?.addEventListener('click', () => {
      this.readings.add(() => this.addPapers(papers));
    });
  }

  public get isEmpty(): boolean {
    return this.file === null && !this.isUnresolved && this.addedFault === '';
  }

  public get isAsked(): boolean {
    return !this.place.hidden;
  }

  public set isAsked(isAsked: boolean) {
    this.place.hidden = !isAsked;
  }

  public forget(): void {
    [this.field.value, this.zip, this.isUnresolved] = ['', null, false];
    this.offer([]);
    this.take(null);
  }

  public extend(added: readonly AddedFile[]): void {
    this.added = added;
    this.readings.add(async () => {
      if (this.added === added) {
        await this.assemble();
      }
    });
  }

  /** Puts the company's confirmed papers into the chosen bid. */
  private async addPapers(button: HTMLButtonElement): Promise<void> {
    const file = this.file === null ? null : this.zip ?? emptyZip(partName(this.part));
    if (file === null) {
      fault(this.field, say('请先选择投标文件，再放入企业资料。', 'Choose the bid documents first, then add the credentials.'));
      return;
    }

    if (file === this.withPapers) {
      return;
    }

    button.disabled = true;
    try {
      const today = new Date(Date.now() + 8 * 3_600_000).toISOString().slice(0, 10);
      const { bid, count } = await withOwnPapers(file, button.dataset['ownPapers'] ?? '', today);
      const wrong = await fileFault(bid);
      fault(this.field, wrong);
      if (wrong === null) {
        this.zip = bid;
        await this.assemble();
        this.withPapers = bid;
        button.textContent = say(`已放入 ${count} 份企业资料`, `Credentials added: ${count}`);
      }
    } catch (failure) {
      fault(this.field, sentenceOf(failure));
    } finally {
      button.disabled = false;
    }
  }

  private choose(files: readonly File[]): void {
    const [file] = files;
    if (file !== undefined) {
      this.readings.add(async () => {
        [this.zip, this.isUnresolved, this.addedFault] = [null, true, ''];
        this.take(null);
        this.offer(areLoose(files) ? files : []);
        if (this.loose.length > 0) {
          fault(this.field, looseSentence(files));
        } else if (files.length > 1) {
          fault(this.field, say('这里只收一个 zip；请把全部文件装进同一个 zip 再选。', 'Choose only one zip, with all your files in it.'));
        } else {
          await this.check(file);
        }
      });
    }
  }

  private async check(file: File): Promise<void> {
    const wrong = await fileFault(file) ?? await this.lookBlind(file);
    fault(this.field, wrong);
    if (wrong === null) {
      [this.zip, this.isUnresolved] = [file, false];
      await this.assemble();
    }
  }

  private async assemble(): Promise<void> {
    const { zip, added } = this;
    if (this.isUnresolved) {
      this.take(null);
      return;
    }

    // A zip that cannot be extended is sealed without its page marks rather than not at all.
    const hasFiles = added.some(({ name }) => !isLitter(name));
    const whole = added.length === 0 || (zip === null && !hasFiles) ? null
      : await zipWith(zip ?? emptyZip(partName(this.part)), added).catch(() => null);
    const wrong = !hasFiles ? null : whole !== null ? await fileFault(whole) ?? await this.lookBlind(whole) : say(
      '打包失败：有文件已改动或读不了，合计超过 4 GiB，或者所选 zip 是 Zip64 格式。请重新放入，或自行打包。',
      'Packing failed: a file changed or is unreadable, the total exceeds 4 GiB, or your zip uses Zip64. Add the files again, or pack them yourself.');
    const file = wrong === null ? whole ?? zip : null;
    this.addedFault = wrong ?? '';
    fault(this.field, wrong);
    this.take(file, file === null ? null : await lookInto(file));
  }

  private offer(loose: readonly File[]): void {
    this.loose = loose;
    this.packButton.hidden = loose.length === 0;
    this.packButton.textContent = loose.length > 1 ? say(`把这 ${loose.length} 个文件打包成 zip`, `Zip these ${loose.length} files`) : say('把它打包成 zip', 'Zip this file');
  }

  private async pack(): Promise<void> {
    try {
      if (this.file === null) {
        await this.check(await packed(this.loose, this.part));
      }
    } catch (failure) {
      fault(this.field, sentenceOf(failure));
    }

    if (this.file !== null) {
      this.packButton.hidden = true;
      this.field.focus();
    }
  }

  /** Of papers that are marked without names: what nobody could open, which is wrong, and what tells whose they are, which is shown. */
  private async lookBlind(file: File): Promise<string | null> {
    const notice = this.place.querySelector<HTMLElement>('[data-names]');
    if (notice === null || this.readPdf === undefined) {
      return null;
    }

    // Who leads the project stands in the opening list.
    const typed = Array.from(document.querySelectorAll<HTMLInputElement>('[data-list][data-kind="text"]'), ({ value }) => value);
    const status = find<HTMLElement>(this.place, '[data-unchecked]');
    [status.hidden, status.textContent] = [false, say('正在检查是否泄露身份…', 'Checking for names…')];
    const look = await lookForNames(file, [...(this.place.dataset['words'] ?? '').split('\n'), ...typed], this.readPdf);
    const skipped = look.unchecked.slice(0, mostFound).join('、');
    status.hidden = skipped === '';
    status.textContent = say(
      `这些文件读不出文字（扫描件、设有密码、损坏或过大），请自行检查：${skipped}。评委打不开设有密码的文件，请先取消密码。`,
      `Check these yourself; they are scans, password-protected, damaged or too large: ${skipped}. `
      + 'Remove any password, or the committee cannot open the file.');
    find(notice, 'ul').replaceChildren(...look.found.slice(0, mostFound).map(({ name, word, places }) => {
      const line = document.createElement('li');
      line.textContent = `${name}：${word}${places.length === 0 ? '' : `（${places.slice(0, 10).join('、')}${places.length > 10 ? '…' : ''}）`}`;
      return line;
    }));
    notice.hidden = look.found.length === 0;
    await this.lookForItems(file);
    const names = look.unreadable.slice(0, 5).join('、');
    return look.unreadable.length === 0 ? null : say(
      `评委在暗标评审时打不开这些文件：${names}。请转换成 PDF 再打包选择。`, `Experts cannot open these files during blind scoring: ${names}. Convert them to PDF and add them again.`);
  }

  /** Where each item has its own papers: which has none, and which files name none. Both are sealed all the same. */
  private async lookForItems(file: File): Promise<void> {
    const notice = this.place.querySelector<HTMLElement>('[data-item-files]');
    if (notice === null) {
      return;
    }

    const items = Array.from(this.place.querySelectorAll<HTMLElement>('[data-item]'), ({ dataset: { item = '', label = '' } }) => ({ id: item, label }));
    const { empty, loose } = sortByItem((await entriesOf(file)).map(({ name }) => name).filter((name) => !isLitter(name)), items);
    const [none, all] = [empty.join('、'), loose.slice(0, 5).join('、')];
    notice.textContent = [
      empty.length === 0 ? '' : say(`这些评分项没有自己的文件：${none}。`, `These items have no file of their own: ${none}.`),
      loose.length === 0 ? '' : say(`这些文件不属于任何一项，会在每一项下显示：${all}。`, `These files do not match a criterion, so they will appear under all of them: ${all}.`),
    ].join(' ').trim();
    notice.hidden = notice.textContent === '';
  }

  private take(file: File | null, look: PackageLook | null = null): void {
    [this.file, this.look] = [file, look];
    this.removeButton.hidden = this.added.length < 2 || (this.zip === null && !this.isUnresolved);
    this.drop.classList.toggle('full', this.zip !== null);
    find<HTMLElement>(this.drop, '[data-chosen]').textContent = this.zip === null
      ? say('把 zip 文件拖到这里，或', 'Drop the zip file here, or')
      : `${this.zip.name} · ${megabytes(this.zip.size)}`;
    this.place.dispatchEvent(new Event('chosen', { bubbles: true }));
  }
}
