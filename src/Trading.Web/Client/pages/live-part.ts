// Replaces the live part of a page with each version that the server sends. Clocks tick by the server's time. Without
// script such a page works by refresh.
import { accessEnded, LivePage } from '../live/live-page';
import { isStopped } from './paused-clock';

interface Live {
  readonly root: HTMLElement;
  readonly link: HTMLElement | null;
  offset: number;
  /** The part's content as the server rendered it. */
  rendered: string;
  isRefused: boolean;
}

/**
 * @param root Its id is the page's name in LivePagesSetup.cs.
 * @param taken Takes what else it needs from each version; returns false if a card in use kept its old content.
 * @returns The server's clock.
 */
export function startLive(root: HTMLElement, taken: (part: Document) => boolean = () => true): () => Date {
  const offset = Date.parse(part(root).dataset['serverTime'] ?? '') - Date.now();
  const live: Live = { root, link: document.querySelector('[data-link]'), offset, rendered: part(root).innerHTML, isRefused: false };
  const page = new LivePage(root.id, {
    beat: (time) => {
      live.offset = time - Date.now();
      say(live, live.isRefused ? 'retrying' : 'live');
    },
    lost: () => {
      say(live, 'retrying');
    },
    panel: (fresh) => {
      live.isRefused = fresh === null;
      if (fresh === null) {
        return true;
      }

      const next = part(fresh.body);
      const rendered = next.innerHTML;
      const isFresh = taken(fresh);
      if (rendered !== live.rendered) {
        live.rendered = rendered;
        show(live, document.adoptNode(next));
      }

      return isFresh;
    },
  });
  root.addEventListener('done', () => {
    page.refresh();
  });
  window.setInterval(() => {
    tick(live);
  }, 250);
  tick(live);
  return () => new Date(Date.now() + live.offset);
}

function part(root: HTMLElement): HTMLElement {
  const found = root.querySelector<HTMLElement>('[data-live-part]');
  if (found === null) {
    throw new Error('The page has no live part.');
  }

  return found;
}

function say({ link, isRefused }: Live, state: 'live' | 'retrying'): void {
  const word = link?.querySelector<HTMLElement>('[data-link-word]');
  if (link === null || word === null || word === undefined) {
    return;
  }

  link.dataset['state'] = state;
  set(word, isRefused ? accessEnded() : (state === 'live' ? link.dataset['liveWord'] : link.dataset['retryWord']) ?? '');
}

/** Puts the new part in place and leaves the keyboard where it was. */
function show(live: Live, next: HTMLElement): void {
  const before = part(live.root);
  const focused = document.activeElement instanceof HTMLAnchorElement && before.contains(document.activeElement)
    ? document.activeElement.getAttribute('href') : null;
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
    const until = Date.parse(place.dataset['until'] ?? '');
    const text = until > now ? countdown(until - now) : place.dataset['over'] ?? '';
    set(place, isStopped(until) ? '—' : text);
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
