// Runs the readers of one file in a frame with an opaque origin: no cookies, storage, keys or network.
import { Sentence } from '../../../Client/pages/say';
import { serve, WorkerLink } from '../../../Client/sign/worker-link';
import { make } from '../elements';
import { type Source, unreachable } from '../source';
import type { FrameTasks, PageTasks, Position } from './protocol';

export interface SandboxHost {
  /** Receives the frame. It is inside an element with `data-frame`, `data-pdf-worker` and `data-pdf-data`. */
  readonly element: HTMLElement;
  readonly title: string;
  moved?(position: Position): void;
  /** Reports a failure after which the file cannot be read any further. */
  failed(failure: unknown): void;
}

const contentHandlers = ['Bytes', 'Text', 'Fields', 'Sheet', 'Outline', 'Drawing', 'Words', 'ScanLines'];

/** A frame that shows the browser's error page also fires `load`, but never answers. */
const answer_ms = 20_000;

/** The frame is removed, and its pending calls fail, when the source's signal aborts. */
export async function openSandbox(source: Source, host: SandboxHost): Promise<WorkerLink<FrameTasks>> {
  source.signal.throwIfAborted();
  const assets = host.element.closest<HTMLElement>('[data-frame]')?.dataset ?? {};
  const { lang, dataset: { appearance = '' } } = document.documentElement;
  const frame = make('iframe', { sandbox: 'allow-scripts', title: host.title, src: `${assets['frame'] ?? ''}#${lang},${appearance}` });
  const [calls, requests] = [new MessageChannel(), new MessageChannel()];
  const closed = new Promise<never>((_, reject) => {
    source.signal.addEventListener('abort', () => {
      frame.remove();
      calls.port1.close();
      requests.port1.close();
      reject(new DOMException('The file was closed.', 'AbortError'));
    });
  });
  const link = new WorkerLink<FrameTasks>(Object.assign(calls.port1, {
    whenFailed: (listener: (failure: unknown) => void) => void closed.catch(listener),
  }));
  answer(requests.port1, frame, source, host, assets);
  calls.port1.start();
  requests.port1.start();
  await Promise.race([closed, new Promise((resolve) => {
    frame.onload = resolve;
    host.element.append(frame);
  })]);
  frame.contentWindow?.postMessage(null, '*', [calls.port2, requests.port2]);
  await Promise.race([link.run('ping', null), new Promise((resolve) => setTimeout(resolve, answer_ms)).then(unreachable)]);
  return link;
}

function answer(port: MessagePort, frame: HTMLElement, source: Source, host: SandboxHost, assets: DOMStringMap): void {
  const done = Promise.resolve(null);
  serve<PageTasks>(port, {
    // The frame can choose a part of its own file, but no other file or handler.
    read: ({ handler, query }) => (contentHandlers.includes(handler) && Object.keys(query).every((name) => /^(ranges|index)$/.test(name))
      ? source.request(handler, query) : Promise.reject(new RangeError('The frame may not make this request.'))),
    asset(name) {
      const [path = '', integrity = ''] = assets[name === 'pdfData' ? name : 'pdfWorker']?.split('#') ?? [];
      return fetch(path, { integrity }).then((response) => response.arrayBuffer()).catch(unreachable);
    },
    moved(position) {
      host.moved?.(position);
      return done;
    },
    failed(message) {
      host.failed(new Sentence(message, message));
      return done;
    },
    key(key) {
      if (document.activeElement === frame) {
        frame.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true, cancelable: true }));
      }

      return done;
    },
    active() {
      frame.dispatchEvent(new Event('frame-activity'));
      return done;
    },
  });
}
