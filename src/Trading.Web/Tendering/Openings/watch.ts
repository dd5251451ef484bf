// Makes the opening room live. Without it the same page works by refresh.
import { Board, word, type Words } from './board';
import { countdown, second, ServerClock } from '../../Client/room/clock';
import { showDrift } from '../../Client/room/drift';
import { FeedList } from './feed';
import type { View } from './frames';
import { OwnPanel } from './own';
import { Pulse, showAge } from '../../Client/room/pulse';
import { LivePage } from '../../Client/live/live-page';
import { Wall } from './wall';

const measure_every_ms = 60_000;
const announce_at_s = [600, 300, 60, 10];

function start(root: HTMLElement): void {
  const words = JSON.parse(root.dataset['words'] ?? '{}') as Words;
  const board = new Board(root, words);
  const feed = new FeedList(root, words, document.documentElement.lang === 'en');
  const wall = root.dataset['projector'] === 'true' ? new Wall(root, words) : null;
  const clock = new ServerClock(Date.parse(root.dataset['serverTime'] ?? ''));
  const own = root.querySelector<HTMLElement>('[data-own]');
  const panel = own === null ? null : new OwnPanel(own, words, () => new Date(clock.now()), () => {
    page.refresh();
  });
  const link = root.querySelector<HTMLElement>('[data-link]');
  const live = root.querySelector<HTMLElement>('[data-announce]');
  let view: View | null = null;
  let deadline = Date.parse(root.dataset['deadline'] ?? '');
  let announced = Number.POSITIVE_INFINITY;

  const set = (name: string, text: string): void => {
    for (const place of root.querySelectorAll(`[data-live="${name}"]`)) {
      if (place.textContent !== text) {
        place.textContent = text;
      }
    }
  };

  const announce = (text: string): void => {
    if (live !== null) {
      live.textContent = text;
    }
  };

  // A page that works by refresh alone is never old: it says when it was made.
  const pulse = new Pulse((isOld) => {
    showAge(root, isOld);
  });

  const onView = (next: View): void => {
    const before = view === null ? null : Board.phase(view);
    view = next;
    root.dataset['version'] = String(view.version);
    board.draw(view);
    feed.draw(view.lot.opening?.feed ?? {});
    wall?.show();
    panel?.follow(view.lot.opening?.last ?? null);
    const phase = Board.phase(view);
    const ends = phase === 'before' ? view.schedule?.opening : phase === 'bidder_release' ? view.lot.opening?.window_ends : null;
    deadline = view.outage === 'suspended' || view.outage === 'paused' ? Number.NaN : Date.parse(ends ?? '');
    if (before !== null && before !== phase) {
      announced = Number.POSITIVE_INFINITY;
      announce(word(words, `phase:${phase}`));
    }
  };

  const onState = (state: 'connecting' | 'live' | 'retrying', waiting_ms: number): void => {
    if (link !== null && link.dataset['state'] !== state) {
      link.dataset['state'] = state;
    }

    const seconds = waiting_ms >= 1000 ? ` (${Math.ceil(waiting_ms / 1000)} s)` : '';
    set('link', word(words, `link:${state}`) + seconds);
  };

  const tick = (): void => {
    const now = clock.now();
    set('clock', second(now));
    const left = deadline - now;
    const text = Number.isNaN(left) ? '' : countdown(left, word(words, 'day'));
    for (const place of root.querySelectorAll<HTMLElement>('[data-left]')) {
      const shown = place.closest('[data-phase]')?.classList.contains('now') === true ? text : '';
      if (place.textContent !== shown) {
        place.textContent = shown;
      }
    }

    const next = announce_at_s.find((at) => left > 0 && left <= at * 1000 && at < announced && left > at * 1000 - 2000);
    if (next !== undefined) {
      announced = next;
      announce(`${word(words, 'left')} ${text}`);
    }
  };

  const page: LivePage = new LivePage('opening', {
    beat: (time, watchers) => {
      pulse.beat();
      clock.hear(time);
      set('watchers', String(watchers));
      onState('live', 0);
    },
    lost: (waiting_ms) => {
      onState('retrying', waiting_ms);
    },
    room: (next) => {
      onView(next as View);
    },
    panel: panel === null ? undefined : (parts) => panel.show(parts),
  });

  const measure = async (): Promise<void> => {
    try {
      await clock.measure(() => page.time());
      showDrift(root, clock.drift, (name) => word(words, name));
    } catch {
      // Not connected: the last measurement stands, and the page says that the connection is lost.
    }
  };

  onState('connecting', 0);
  window.setInterval(tick, 250);
  window.setInterval(() => void measure(), measure_every_ms);
  window.setTimeout(() => void measure(), 1000);
  tick();
}

const room = document.getElementById('room');
if (room !== null) {
  start(room);
}
