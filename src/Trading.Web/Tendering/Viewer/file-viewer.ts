// Opens files and connects the open one to the controls.
import { say, Sentence } from '../../Client/pages/say';
import { Controls } from './controls';
import { renditionOf } from './conversion';
import { button, make } from './elements';
import type { ViewerPosition, ViewerTarget } from './embedding';
import { normalize } from './matching';
import { openSandboxedView } from './sandbox/sandboxed-view';
import { Scans } from './scans';
import { showSeals } from './seals';
import { Search } from './search';
import { describe, passwordProtected, serverSource, type Source, type ViewerFile, unreadable } from './source';
import type { View } from './view';
import { beijingTime } from './watermark';

const zoomStep = 1.25;

export class FileViewer {
  public readonly files: readonly ViewerFile[];
  public readonly address: string;
  public readonly controls: Controls;
  public file: ViewerFile | undefined;
  public view: View | null = null;
  private readonly search = new Search();
  public readonly scans = new Scans(this.search);
  private readonly lastPages = new Map<string, number>();
  private closing = new AbortController();
  private opening: Promise<View | null> = Promise.resolve(null);
  private latest: ViewerTarget | null = null;

  public constructor(private readonly root: HTMLElement, private readonly moved: (position: ViewerPosition) => void) {
    this.files = JSON.parse(root.dataset['files'] ?? '[]') as ViewerFile[];
    this.address = root.dataset['viewer'] ?? '';
    const controls = this.controls = new Controls(root, this.files);
    controls.note.before(this.scans.note);
    controls.file.onchange = (): void => void this.go({ file: controls.file.value });
    controls.page.onchange = (): void => {
      const page = Number.parseInt(normalize(controls.page.value), 10);
      controls.page.value = controls.page.defaultValue;
      void this.go(Number.isNaN(page) ? {} : { page });
    };
    controls.previous.onclick = (): void => void this.view?.show(this.view.page - 1);
    controls.next.onclick = (): void => void this.view?.show(this.view.page + 1);
    controls.smaller.onclick = (): void => this.view?.zoom(Math.max(0.1, this.view.scale / zoomStep));
    controls.larger.onclick = (): void => this.view?.zoom(Math.min(5, this.view.scale * zoomStep));
    controls.fit.onclick = (): void => this.view?.zoom(null);
    controls.rotate.onclick = (): void => this.view?.rotate?.();
    controls.thumbnails.onclick = (): void => this.view?.toggleThumbnails?.();
    controls.words.onkeydown = (event): void => {
      if (event.key === 'Enter' && !event.isComposing && this.view !== null && controls.words.value !== '') {
        controls.showSide(this.search.status, this.search.caveat, this.search.list);
        if (!this.search.step(controls.words.value, event.shiftKey ? -1 : 1)) {
          void this.search.run(this.view, controls.words.value, this.view.page);
        }
      }
    };
    controls.words.oninput = (): void => {
      if (controls.words.value === '') {
        controls.showSide();
        void this.go({ search: '' });
      }
    };
  }

  /** Returns whether the place was found. */
  public async go(target: ViewerTarget): Promise<boolean> {
    this.latest = target;
    const file = this.choose(target.file ?? (target.cell === undefined ? undefined : this.bill()?.id));
    if (file === undefined) {
      this.controls.note.textContent = say('这里没有文件。', 'There are no files here.');
      this.root.dataset['state'] = 'failed';
      return false;
    }

    const wanted = target.page ?? this.lastPages.get(file.id) ?? 1;
    if (file !== this.file) {
      this.opening = this.open(file);
      if (file.part !== null) {
        void this.scans.follow(this.address, file.id, this.opening);
      }
    }

    const view = await this.opening;
    if (view === null || this.latest !== target) {
      return false;
    }

    const page = Math.min(Math.max(1, wanted), view.pages);
    if (this.view !== view || target.page !== undefined) {
      this.view = view;
      await view.show(page, target.search === undefined ? undefined : normalize(target.search));
    }

    if (target.cell !== undefined) {
      await view.showCell?.(target.cell);
    }

    if (this.view !== view) {
      return false;
    }

    if (this.root.dataset['state'] !== 'ready') {
      this.root.dataset['state'] = 'ready';
      void this.listBookmarks(view);
    }

    if (target.search === undefined || this.latest !== target) {
      return true;
    }

    // A cited page stays open even if the words also occur elsewhere.
    this.controls.words.value = target.search;
    return target.page !== undefined || this.search.run(view, target.search, 1);
  }

  private bill(): ViewerFile | undefined {
    const workbooks = this.files.filter(({ format }) => format === 'workbook');
    return workbooks.find(({ name }) => name.includes('清单')) ?? workbooks[0];
  }

  private choose(wanted: string | undefined): ViewerFile | undefined {
    const readable = this.files.filter(({ refusal, format }) => refusal === null && format !== 'fields');
    return this.files.find(({ id, name }) => id === wanted || name === wanted)
      ?? this.files.find(({ part, name }) => part === wanted || `${part ?? ''}/${name}` === wanted) ?? this.file
      ?? readable.find(({ format }) => /^(pdf|docx?|ofd)$/.test(format ?? '')) ?? readable[0] ?? this.files[0];
  }

  private async open(file: ViewerFile): Promise<View | null> {
    this.closing.abort();
    const closing = this.closing = new AbortController();
    const { signal } = closing;
    [this.file, this.view] = [file, null];
    this.search.clear();
    this.root.dataset['state'] = 'loading';
    const element = this.controls.showFile(file);
    const source = serverSource(this.address, file.id, signal);
    const changed = (): void => {
      if (!signal.aborted) {
        this.report(file);
      }
    };
    const fail = (failure: unknown): null => {
      if (!signal.aborted) {
        this.view = null;
        this.opening = Promise.resolve(null);
        this.showFailure(file, element, failure);
        changed();
        closing.abort();
      }

      return null;
    };
    try {
      if (file.refusal !== null) {
        throw new Sentence(file.refusal, file.refusal);
      }

      const shown = await renditionOf(file, source);
      const view = await openSandboxedView(
        shown.source, { format: shown.format, hasContextMenu: file.download !== null }, { element, title: file.label, moved: changed, failed: fail });
      signal.throwIfAborted();
      const warning = (shown.warning ?? '') + (view.warning ?? '');
      this.controls.note.append(warning ? make('strong', { role: 'alert' }, warning) : '', shown.note, view.note);
      if (file.part !== null) {
        void this.showConfirmation(source);
        if (file.format === 'pdf' || file.format === 'ofd') {
          void showSeals(source, this.controls);
        }
      }

      return view;
    } catch (failure) {
      return fail(failure);
    }
  }

  private report({ id, label }: ViewerFile): void {
    this.controls.showPosition(this.view);
    if (this.view !== null || this.root.dataset['state'] === 'failed') {
      const [content = '', number] = id.split('-');
      const page = this.view?.page ?? this.lastPages.get(id) ?? 1;
      this.lastPages.set(id, page);
      this.moved({ file: id, name: label, content, number: Number(number), page, pages: this.view?.pages ?? 0 });
    }
  }

  private showFailure(file: ViewerFile, element: HTMLElement, failure: unknown): void {
    const cause = describe(failure);
    const needsPassword = cause === passwordProtected().message;
    // A blind PDF is shown from the copy that a download would get. Other formats can fail later, in their conversion.
    const hasNoCopy = file.isBlind === true && file.format === 'pdf' && cause === unreadable().message;
    if (hasNoCopy) {
      this.controls.removeDownload();
    }

    const omission = hasNoCopy && file.downloadAll !== null
      ? make('p', {}, say('“全部下载”也不含这份文件。', '“Download all” omits this file too.')) : '';
    const retry = button(say('重试', 'Try again'), () => {
      this.file = undefined;
      return this.go({ file: file.id });
    });
    this.root.dataset['state'] = 'failed';
    element.dataset['opened'] = '';
    element.replaceChildren(make('div', { class: 'failure', role: 'alert' },
      make('p', {}, cause), make('p', {}, adviceFor(file, needsPassword)), omission,
      file.refusal === null && !needsPassword ? retry : ''));
  }

  private async listBookmarks(view: View): Promise<void> {
    const bookmarks = await view.bookmarks().catch(() => []);
    if (this.view === view) {
      this.controls.bookmarks.replaceChildren(...bookmarks.length === 0
        ? [make('p', {}, say('这份文件没有目录，可以用缩略图或查找。', 'This file has no bookmarks. Use the thumbnails or the search.'))]
        : bookmarks.slice(0, 5000).map((one) => button(one.title, async () => view.show(await one.page(), normalize(one.title)), {
          lang: 'zh', 'data-depth': String(Math.min(one.depth, 4)),
        })));
    }
  }

  private async showConfirmation(source: Source): Promise<void> {
    const found = await source.json<{ confirmedAt: string; until: string | null } | null>('Confirmation').catch(() => null);
    if (found !== null && !source.signal.aborted) {
      this.controls.note.prepend(make('b', {}, say('受理部门已与原件核对 ', 'Reception checked this against the original on '),
        beijingTime(Date.parse(found.confirmedAt)), found.until === null ? '' : say(' · 有效至 ', ' · valid until ') + found.until), ' ');
    }
  }
}

/** What a reader can do about a file that cannot be shown. */
function adviceFor({ part, download, isBlind }: ViewerFile, needsPassword: boolean): string {
  const isBid = part !== null;
  if (needsPassword) {
    return isBid
      ? say('原件同样需要密码，请由评标委员会决定如何处理。', 'The original needs the password too. The committee decides how to treat it.')
      : say('原件同样需要密码，请联系招标人。', 'The original needs the password too. Ask the tenderee.');
  }

  const offersOriginal = download !== null && isBlind !== true;
  return offersOriginal
    ? say('也可以下载后查阅。', 'You can also download the file.')
    : say('评委如需查看原件，请向监督人员提出。', 'If you need the original, ask the supervisor.');
}
