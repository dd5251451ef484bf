/// <reference path="./trusted-types.d.ts" />
// Workers from our own bundle only. Browsers know no integrity value for a worker, so its script is fetched under one and
// started from the very bytes that were compared (docs/decisions/0007).
import type { Port } from '../sign/worker-link';
import { Sentence } from './say';

/** Addresses that were made here, each good for one worker. */
const made = new Set<string>();
const embedded = new Map<string, string>();

const policy = window.trustedTypes?.createPolicy('centre-workers', {
  createScriptURL: (address: string): string => {
    if (!made.delete(address)) {
      throw new TypeError('A worker comes from the bundle.');
    }

    return address;
  },
});

/** Workers whose text a page carries within itself: the offline page has no server to ask. */
export function embedWorker(name: string, script: string): void {
  embedded.set(`embedded:${name}`, script);
}

/** `/dist/NAME-DIGEST.js#INTEGRITY` as the page names it, or `embedded:NAME`. */
export function startWorker(address: string): Port {
  return new LateWorker(address);
}

/**
 * A worker that begins with its first task: most pages are read and left, and each worker costs a page as much as its own script.
 * Its own is fetched with the page, so that a page which stays open over a new release can still work.
 */
class LateWorker implements Port {
  private readonly listeners: ((event: MessageEvent) => void)[] = [];
  private worker: Worker | null = null;
  private begin: (() => Worker) | null = null;
  private readonly failed: ((failure: unknown) => void)[] = [];
  private failure: unknown = null;
  private waiting: unknown[] = [];

  public constructor(address: string) {
    // A page opened from a file has no origin of its own, and browsers let no module worker begin there.
    const type = embedded.has(address) ? 'classic' : 'module';
    scriptOf(address).then((script) => {
      this.begin = (): Worker => this.start(script, type);
      this.send();
    }).catch((failure: unknown) => {
      this.fail(failure);
    });
  }

  public addEventListener(_: 'message', listener: (event: MessageEvent) => void): void {
    this.listeners.push(listener);
  }

  public whenFailed(listener: (failure: unknown) => void): void {
    this.failed.push(listener);
  }

  public postMessage(message: unknown): void {
    if (this.failure !== null) {
      // Asked after it failed: nobody may wait for an answer that never comes.
      queueMicrotask(() => {
        this.fail(this.failure);
      });
    } else {
      this.waiting.push(message);
      this.send();
    }
  }

  private send(): void {
    if (this.waiting.length === 0 || this.begin === null) {
      return;
    }

    this.worker ??= this.begin();
    for (const message of this.waiting) {
      this.worker.postMessage(message);
    }

    this.waiting = [];
  }

  private fail(failure: unknown): void {
    this.failure = failure;
    for (const listener of this.failed) {
      listener(failure);
    }
  }

  private start(script: Blob, type: WorkerType): Worker {
    const url = URL.createObjectURL(script);
    made.add(url);
    const worker = new Worker((policy?.createScriptURL(url) ?? url) as string, { type });
    worker.onmessage = (event): void => {
      for (const listener of this.listeners) {
        listener(event);
      }
    };
    worker.onerror = (): void => {
      this.fail(notStarted());
    };
    return worker;
  }
}

async function scriptOf(address: string): Promise<Blob> {
  const own = embedded.get(address);
  if (own !== undefined) {
    return new Blob([own], { type: 'text/javascript' });
  }

  const [path = '', integrity = ''] = address.split('#');
  if (!/^\/dist\/[a-z-]+-[0-9a-f]{12}\.js$/.test(path) || !integrity.startsWith('sha384-')) {
    throw new TypeError('A worker comes from the bundle, with its integrity value.');
  }

  let answer: Response;
  try {
    answer = await fetch(path, { integrity, credentials: 'omit', redirect: 'error' });
  } catch {
    throw notStarted();
  }

  if (!answer.ok) {
    throw notStarted();
  }

  return new Blob([await answer.arrayBuffer()], { type: 'text/javascript' });
}

function notStarted(): Sentence {
  return new Sentence(
    '后台程序没有启动：它没有取到，或与本页记下的校验码不符；您填的内容都还在，请刷新页面再试，仍不行请告知中心。',
    'The background program did not start: it was not fetched, or is not the one whose digest this page holds. What you entered is still here; reload the page, and tell the centre if it happens again.');
}
