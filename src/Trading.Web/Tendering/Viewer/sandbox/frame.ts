// The script of the sandboxed frame. It shows one file, whose content it requests from the page.
import './frame-setup';
import 'core-js/stable';
import { say } from '../../../Client/pages/say';
import { type Handlers, serve, WorkerLink } from '../../../Client/sign/worker-link';
import { make } from '../elements';
import { openView } from '../formats/open';
import { openPdf, type PdfContext } from '../formats/pdf';
import { describe, Source } from '../source';
import type { Bookmark, View } from '../view';
import type { FrameTasks, PageTasks } from './protocol';

window.onmessage = ({ source, ports: [calls, requests] }): void => {
  if (source === window.parent && calls !== undefined && requests !== undefined) {
    window.onmessage = null;
    const parent = new WorkerLink<PageTasks>(requests);
    serve(calls, handlersFor(parent));
    forwardInput(parent);
    calls.start();
    requests.start();
  }
};

function handlersFor(parent: WorkerLink<PageTasks>): Handlers<FrameTasks> {
  const source = new Source((handler, query) => parent.run('read', { handler, query }), new AbortController().signal);
  const context: PdfContext = { asset: (name) => parent.run('asset', name), fail: (failure) => void parent.run('failed', describe(failure)) };
  let view: View | undefined;
  let bookmarks: Bookmark[] = [];
  const position = (): FrameTasks['show']['output'] => ({ page: view?.page ?? 1, scale: view?.scale ?? 1 });
  return {
    ping: () => Promise.resolve(null),
    async open({ format, hasContextMenu }) {
      document.oncontextmenu = (): boolean => hasContextMenu;
      const element = make('div', { id: 'document', tabindex: '0', role: 'region', 'aria-label': say('文件页面', 'Pages') });
      document.body.append(element);
      view = await openView(format, source, { element, changed: () => void (view && parent.run('moved', position())) }, context);
      return { pages: view.pages, note: view.note, warning: view.warning ?? '', canRotate: view.rotate !== undefined };
    },
    async show({ page, words, occurrence }) {
      await view?.show(page, words, occurrence);
      return position();
    },
    async showCell(cell) {
      await view?.showCell?.(cell);
      return position();
    },
    zoom(scale) {
      view?.zoom(scale);
      return Promise.resolve(null);
    },
    rotate() {
      view?.rotate?.();
      return Promise.resolve(null);
    },
    toggleThumbnails() {
      view?.toggleThumbnails?.();
      return Promise.resolve(null);
    },
    text: async (page) => await view?.text(page) ?? '',
    async bookmarks() {
      bookmarks = await view?.bookmarks() ?? [];
      return bookmarks.map(({ title, depth }) => ({ title, depth }));
    },
    bookmarkPage: async (index) => await bookmarks[index]?.page() ?? 0,
    async addScans(texts) {
      await view?.addScans?.(texts);
      return null;
    },
    async pdfTexts() {
      const pdf = await openPdf(source, context);
      const texts = [];
      for (let page = 1; page <= pdf.pages; page++) {
        texts.push(await pdf.text(page));
      }

      return texts;
    },
  };
}

/** Events do not leave a frame, but the page has shortcuts and counts reading as activity in the session. */
function forwardInput(parent: WorkerLink<PageTasks>): void {
  window.addEventListener('keydown', (event) => {
    const { key, code, altKey, ctrlKey, metaKey, shiftKey, repeat, isComposing, target } = event;
    if ((ctrlKey || metaKey) && key === 'f') {
      event.preventDefault();
    }

    if (!(key.startsWith('Arrow') && target instanceof Element && target.scrollWidth > target.clientWidth)) {
      void parent.run('key', { key, code, altKey, ctrlKey, metaKey, shiftKey, repeat, isComposing });
    }
  });
  let reported = 0;
  for (const kind of ['keydown', 'pointerdown', 'pointermove', 'wheel']) {
    window.addEventListener(kind, (event) => {
      const isResting = kind === 'pointermove' && event instanceof MouseEvent && event.movementX === 0 && event.movementY === 0;
      if (!isResting && Date.now() - reported > 1000) {
        reported = Date.now();
        void parent.run('active', null);
      }
    }, { capture: true, passive: true });
  }
}
