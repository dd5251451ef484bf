// The viewer's toolbar and panels. FileViewer supplies their behaviour.
import { say } from '../../Client/pages/say';
import { make } from './elements';
import type { ViewerFile } from './source';
import type { View } from './view';

const named = (id: string, label: string): Record<string, string> => ({ id, title: label, 'aria-label': label });

export class Controls {
  public readonly file = make('select', named('file', say('文件', 'File')));
  public readonly outline = make('button', { id: 'outline', 'aria-expanded': 'false' }, say('目录', 'Bookmarks'));
  public readonly thumbnails = make('button', { id: 'thumbnails' }, say('缩略图', 'Thumbnails'));
  public readonly previous = make('button', named('previous', say('上一页', 'Previous page')), '‹');
  public readonly page = make('input', { ...named('page', say('页码', 'Page number')), inputmode: 'numeric', maxlength: '5' });
  public readonly next = make('button', named('next', say('下一页', 'Next page')), '›');
  public readonly smaller = make('button', named('smaller', say('缩小', 'Zoom out')), '−');
  public readonly fit = make('button', { id: 'fit', title: say('适合宽度', 'Fit the width') });
  public readonly larger = make('button', named('larger', say('放大', 'Zoom in')), '+');
  public readonly rotate = make('button', { id: 'rotate' }, say('旋转', 'Rotate'));
  public readonly words = make('input', {
    ...named('search', say('在本文件中查找', 'Search this file')), type: 'search', maxlength: '200', placeholder: say('查找', 'Search'),
  });
  public readonly fullScreen = make('button', { id: 'full-screen' }, say('全屏', 'Full screen'));
  public readonly places = make('div', { id: 'places', role: 'status' });
  public readonly note = make('p', { id: 'note', class: 'note' });
  public readonly seals = make('span', { id: 'seals', 'aria-live': 'polite' });
  public readonly bookmarks = make('div', { id: 'bookmarks', class: 'list' });
  public readonly stage = make('div', { class: 'stage' });
  private readonly side = make('div', { class: 'side' });
  private readonly pages = make('span', { id: 'pages' });
  private readonly downloads = make('span', { class: 'downloads' });

  public constructor(root: HTMLElement, files: readonly ViewerFile[]) {
    this.file.append(...[...files].sort((a, b) => Number(/投标函|响应函/.test(b.label)) - Number(/投标函|响应函/.test(a.label)))
      .map(({ id, label }) => make('option', { value: id, lang: 'zh', title: label }, label.replace(/^(.*)\/(.+)$/, '$2 · $1'))));
    this.fullScreen.hidden = !document.fullscreenEnabled;
    this.fullScreen.onclick = (): void => void (document.fullscreenElement === null ? root.requestFullscreen() : document.exitFullscreen());
    this.outline.onclick = (): void => {
      this.showSide(...this.bookmarks.isConnected ? [] : [this.bookmarks]);
    };
    root.append(
      make('div', { class: 'toolbar' }, this.file, this.outline, this.thumbnails,
        make('span', {}, this.previous, this.page, '/', this.pages, this.next),
        make('span', {}, this.smaller, this.fit, this.larger), this.rotate, this.words, this.fullScreen, this.downloads, this.seals),
      this.places, this.note, make('div', { class: 'panes' }, this.side, this.stage));
    this.showPosition(null);
  }

  /** Without content, closes the side panel. */
  public showSide(...content: Node[]): void {
    this.side.replaceChildren(...content);
    this.outline.setAttribute('aria-expanded', String(this.bookmarks.isConnected));
  }

  public removeDownload(): void {
    this.downloads.querySelector('#download')?.remove();
  }

  /** Clears the previous file, and returns the element for the new one. */
  public showFile(file: ViewerFile): HTMLElement {
    const link = (id: string, href: string | null, label: string): Node[] =>
      href === null ? [] : [make('a', { id, href, download: '' }, label)];
    this.file.value = file.id;
    this.downloads.replaceChildren(
      ...link('download', file.download, say('下载', 'Download')),
      ...link('download-all', file.downloadAll, say('全部下载', 'Download all')));
    this.note.replaceChildren(...file.maskNote ? [make('b', {}, file.maskNote), ' '] : []);
    this.seals.replaceChildren();
    this.bookmarks.replaceChildren();
    this.showSide(...this.bookmarks.isConnected ? [this.bookmarks] : []);
    this.showPosition(null);
    this.stage.querySelector('#sandbox')?.remove();
    return this.stage.appendChild(make('div', {
      id: 'sandbox',
      'data-loading': file.converted === true ? say('正在转换为 PDF，首次打开可能需要一分钟…', 'Converting to PDF. The first time can take a minute…')
        : say('正在打开…', 'Opening…'),
    }));
  }

  public showPosition(view: View | null): void {
    for (const control of [this.previous, this.page, this.next, this.smaller, this.fit, this.larger, this.words]) {
      control.disabled = view === null;
    }

    this.rotate.disabled = view?.rotate === undefined;
    this.thumbnails.disabled = view?.toggleThumbnails === undefined;
    this.pages.textContent = String(view?.pages ?? '–');
    this.fit.textContent = `${Math.round(100 * (view?.scale ?? 1))}%`;

    // A page that finishes drawing must not overwrite a number being typed.
    const page = String(view?.page ?? '');
    if (this.page.defaultValue !== page) {
      this.page.value = this.page.defaultValue = page;
    }
  }
}
