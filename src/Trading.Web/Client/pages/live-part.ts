// Keeps the live part of a page fresh: the server says that something changed, the page asks for its part anew. Clocks tick by the
// server's time. Without script such a page works by refresh.
import { readPart } from './fresh-part';

const refresh_every_ms = 30_000;
const poll_every_ms = 5_000;

interface Live {
  readonly root: HTMLElement;
  /** What else of the fresh part is wanted. */
  readonly taken: (part: Document) => void;
  readonly link: HTMLElement | null;
  offset: number;
  version: string;
  loading: boolean;
  again: boolean;
}

/** Begins with the live part as the server drew it; the root names the stream that speaks of changes. */
export function startLive(root: HTMLElement, taken: (part: Document) => void = () => undefined): void {
  const live: Live = {
    root, taken, link: document.querySelector('[data-link]'), offset: 0, version: part(root).dataset['version'] ?? '', loading: false, again: false,
  };
  hear(live, part(root).dataset['serverTime'] ?? '');
  const source = new EventSource(root.dataset['events'] ?? '');
  source.addEventListener('open', () => {
    say(live, 'live');
  });
  source.addEventListener('error', () => {
    say(live, 'retrying');
  });
  source.addEventListener('change', (event) => {
    const { data, lastEventId } = event as MessageEvent<string>;
    hear(live, data);
    say(live, 'live');
    if (lastEventId !== live.version) {
      void load(live);
    }
  });
  window.setInterval(() => {
    tick(live);
  }, 250);
  // Warnings age by themselves: what became too late did so without anybody's act.
  window.setInterval(() => void load(live), refresh_every_ms);
  window.setInterval(() => {
    if (part(root).dataset['polls'] === 'yes' && !document.hidden && !live.loading) {
      void load(live);
    }
  }, poll_every_ms);
  tick(live);
}

function part(root: HTMLElement): HTMLElement {
  const found = root.querySelector<HTMLElement>('[data-live-part]');
  if (found === null) {
    throw new Error('The page has no live part.');
  }

  return found;
}

function hear(live: Live, serverTime: string): void {
  const at = Date.parse(serverTime);
  if (!Number.isNaN(at)) {
    live.offset = at - Date.now();
  }
}

function say({ link }: Live, state: 'live' | 'retrying'): void {
  const word = link?.querySelector('[data-link-word]');
  if (link === null || word === null || word === undefined || link.dataset['state'] === state) {
    return;
  }

  link.dataset['state'] = state;
  word.textContent = (state === 'live' ? link.dataset['liveWord'] : link.dataset['retryWord']) ?? '';
}

async function load(live: Live): Promise<void> {
  if (live.loading) {
    live.again = true;
    return;
  }

  live.loading = true;
  try {
    const fresh = await readPart('live');
    const next = fresh.querySelector<HTMLElement>('[data-live-part]');
    if (next !== null) {
      live.taken(fresh);
      show(live, document.adoptNode(next));
    }
  } catch {
    // The stream says when it is back; the next change or the next half minute asks again.
    say(live, 'retrying');
  } finally {
    live.loading = false;
    if (live.again) {
      live.again = false;
      void load(live);
    }
  }
}

/** Puts the new part in place and leaves the keyboard where it was. */
function show(live: Live, next: HTMLElement): void {
  const before = part(live.root);
  const focused = document.activeElement instanceof HTMLAnchorElement && before.contains(document.activeElement)
    ? document.activeElement.getAttribute('href') : null;
  hear(live, next.dataset['serverTime'] ?? '');
  live.version = next.dataset['version'] ?? '';
  next.querySelector('#verification')?.toggleAttribute('open', before.querySelector('#verification[open]') !== null);
  before.replaceWith(next);
  if (focused !== null) {
    [...next.querySelectorAll('a')].find((link) => link.getAttribute('href') === focused)?.focus();
  }

  tick(live);
}

function tick({ root, offset }: Live): void {
  const now = Date.now() + offset;
  for (const place of root.querySelectorAll<HTMLElement>('[data-clock]')) {
    set(place, second(now));
  }

  for (const place of root.querySelectorAll<HTMLElement>('[data-until]')) {
    const left = Date.parse(place.dataset['until'] ?? '') - now;
    set(place, left > 0 ? countdown(left) : place.dataset['over'] ?? '');
  }
}

function set(place: HTMLElement, text: string): void {
  if (place.textContent !== text) {
    place.textContent = text;
  }
}

/** Beijing time to the second. */
function second(at: number): string {
  return new Date(at + 8 * 3_600_000).toISOString().slice(0, 19).replace('T', ' ');
}

function countdown(left: number): string {
  const seconds = Math.floor(left / 1000);
  const two = (value: number): string => String(value).padStart(2, '0');
  const days = Math.floor(seconds / 86_400);
  const clock = `${two(Math.floor(seconds / 3600) % 24)}:${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  return days === 0 ? clock : `${days} ${document.documentElement.lang === 'en' ? (days === 1 ? 'day' : 'days') : '天'} ${clock}`;
}
