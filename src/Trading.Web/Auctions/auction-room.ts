// The auction's room: the newest view drawn as it comes, time by the centre's clock, and the own cards kept fresh beside it.
import { startCards } from '../Client/acts/cards';
import { LivePage } from '../Client/live/live-page';
import { find } from '../Client/pages/form';
import { readPart } from '../Client/pages/fresh-part';
import { KeyBox } from '../Client/pages/key-box';
import { mergeCards } from '../Client/pages/live-cards';
import { countdown, ServerClock } from '../Client/room/clock';
import { showDrift } from '../Client/room/drift';
import { Pulse, showAge } from '../Client/room/pulse';
import { Alarms } from './alarms';
import { Announcer } from './announcer';
import { Bell } from './bell';
import { Board } from './board';
import { Console } from './console';
import { offersSince } from './heard';
import { KeyFold } from './key-fold';
import { actInAuction } from './requests';
import type { Offer, Room, Words } from './view';
import { witness } from './witness';

/** A bidder may unlock its key only after the end. */
const witness_every_ms = 20_000;
const announce_every_ms = 2_000;
const measure_every_ms = 60_000;
const tell_left_s = [600, 60, 10];

const root = find<HTMLElement>(document, '#auction');
const board = new Board(root, JSON.parse(root.dataset['words'] ?? '{}') as Words);
const clock = new ServerClock(Date.parse(root.dataset['now'] ?? ''));
const now = (): Date => new Date(Math.floor(clock.now()));
const keys = root.querySelector<HTMLElement>('#keys [data-keys]');
const box = keys === null ? null : new KeyBox(keys);
const fold = box === null ? null : new KeyFold(root, box, () => {
  if (root.querySelector('[data-console]') !== null) {
    window.scrollTo(0, 0);
  }
});
const sound = root.querySelector<HTMLInputElement>('#sound');
const alarms = sound === null ? null : new Alarms(root, board, new Bell(sound, find(root, '[data-muted]')));
let room: Room | null = null;
let desk: Console | null = null;
let until = Date.parse(root.dataset['until'] ?? '');
let stage = root.dataset['stage'] ?? '';
let told = '';
let heard = Number(root.dataset['height'] ?? 0);
let isOld = false;
let asked = 0;
const lines: string[] = [];

// Each has a region of its own: a new stage takes no price away from who listens.
const announcer = (region: string, next: () => string): Announcer => new Announcer(next, (text) => {
  find(root, `[data-announce="${region}"]`).textContent = text;
}, announce_every_ms);
const prices = announcer('price', () => {
  const text = room === null ? '' : offersSince(heard, room, (name, ...values) => board.word(name, ...values));
  heard = Math.max(heard, room?.height ?? 0);
  return text;
});
const stages = announcer('stage', () => lines.splice(0).join(' '));

function tell(line: string): void {
  lines.push(line);
  stages.stir();
}

/** A card that is new on the page. */
function start(card: ParentNode): void {
  startCards(card, box, now, actInAuction);
  const place = card.querySelector<HTMLElement>('[data-console]');
  if (place !== null && box !== null && alarms !== null) {
    const unsent = desk?.unsent ?? '';
    desk = new Console(place, board, box, now, alarms);
    desk.unsent = unsent;
    if (room !== null) {
      desk.show(room);
    }

    desk.doubt(isOld);
  }
}

/** Shows the own cards and the result; returns false if a card in use kept its old content. */
function showPanel(fresh: Document): boolean {
  let isFresh = true;
  const result = fresh.querySelector('[data-result]');
  if (result !== null) {
    root.querySelector('[data-result]')?.replaceChildren(...document.adoptNode(result).childNodes);
  }

  const before = desk;
  for (const cards of root.querySelectorAll<HTMLElement>('[data-cards]')) {
    const next = [...fresh.querySelectorAll<HTMLElement>(`[data-cards="${cards.dataset['cards'] ?? ''}"] > [data-key]`)];
    if (cards.dataset['cards'] === 'now') {
      leaveStale(cards, next);
    }

    isFresh = mergeCards(cards, next, isSame, start) && isFresh;
  }

  if (desk !== before) {
    // Offers are taken from now on: price and console stand at the top.
    window.scrollTo(0, 0);
  }

  witness(root, room, box);
  alarms?.look();
  if (room !== null) {
    board.draw(room);
  }

  tick();
  return isFresh;
}

function isSame(kept: HTMLElement, card: HTMLElement): boolean {
  return kept.dataset['key'] === card.dataset['key'] && kept.dataset['print'] === card.dataset['print'];
}

/** A card that has the keyboard stays as it is. What belongs to one stage must go with it, even under somebody's hands. */
function leaveStale(cards: HTMLElement, next: readonly HTMLElement[]): void {
  const focused = document.activeElement;
  const card = focused?.closest<HTMLElement>('[data-key]');
  if (focused instanceof HTMLElement && card?.parentElement === cards && !next.some((one) => isSame(card, one))) {
    focused.blur();
  }
}

/** An anonymous viewer follows only the public room, which any node serves, and loads the result when the stage changes. */
async function loadResult(): Promise<void> {
  const turn = ++asked;
  const fresh = await readPart('own').catch(() => null);
  if (fresh !== null && turn === asked) {
    showPanel(fresh);
  }
}

function hear(next: Room): void {
  if ((next.amendments?.length ?? 0) + (next.voided?.length ?? 0) > Number(root.dataset['corrections'])) {
    // The terms or the offer history have changed, and the page holds both.
    delete root.dataset['corrections'];
    window.location.reload();
    return;
  }

  room = next;
  until = Date.parse(next.until ?? '');
  board.draw(next);
  desk?.show(next);
  prices.stir();
  if (next.stage !== stage) {
    stage = next.stage;
    if (stage === 'bidding') {
      alarms?.sound('started');
    }

    if (stage !== 'asking') {
      alarms?.withdraw();
    }

    // Before the listing the notice comes first; from then on the price does.
    const notice = root.querySelector('.auction-notice');
    notice?.parentElement?.append(notice);
    tell(`${board.word(`stage:${stage}`)} ${board.word(`sentence:${stage}`)}`.trim());
    if (box === null) {
      void loadResult();
    }
  }

  // A tab in the background gets frames, but hardly any ticks: its title is what somebody sees of it.
  tick();
}

function say(state: 'live' | 'retrying'): void {
  const link = root.querySelector<HTMLElement>('[data-link]');
  const word = link?.querySelector('[data-link-word]');
  if (link !== null && word !== null && word !== undefined && link.dataset['state'] !== state) {
    link.dataset['state'] = state;
    word.textContent = (state === 'live' ? link.dataset['liveWord'] : link.dataset['retryWord']) ?? '';
  }
}

root.addEventListener('submit', (event) => {
  event.preventDefault();
});
root.addEventListener('done', () => {
  page.refresh();
});
start(root);
alarms?.look();

const pulse = new Pulse((old) => {
  isOld = old;
  showAge(root, old);
  say(old ? 'retrying' : 'live');
  desk?.doubt(old);
  tick();
  if (old) {
    tell(board.word('old'));
    if (root.querySelector('[data-console], [data-asked]') !== null) {
      alarms?.sound('stalled');
    }
  } else if (room !== null) {
    board.draw(room);
    desk?.show(room);
  }
});

const page = new LivePage('auction', {
  beat: (time, watchers) => {
    clock.hear(time);
    pulse.beat();
    say('live');
    tick();
    const count = root.querySelector('[data-watchers]');
    if (count !== null && count.textContent !== String(watchers)) {
      count.textContent = String(watchers);
    }
  },
  lost: () => {
    say('retrying');
  },
  room: (content) => {
    // See AuctionLivePage.cs.
    const next = content as { room: Room; offers: Record<string, Offer> };
    hear({ ...next.room, offers: Object.values(next.offers).reverse() });
  },
  panel: box === null ? undefined : (fresh) => fresh === null || showPanel(fresh),
});

window.setInterval(tick, 200);
window.setInterval(() => {
  witness(root, room, box);
}, witness_every_ms);

function tick(): void {
  // An offer may have moved the end: a countdown that nobody confirms is none.
  const left = board.tick(isOld ? Number.NaN : until, clock.now());
  alarms?.tick(until - clock.now(), left);
  fold?.look();
  if (!isOld) {
    tellLeft(until - clock.now());
  }
}

/** Who does not see the countdown hears of its last minutes; an offer that moves the end starts them anew. */
function tellLeft(left: number): void {
  const seconds = Math.ceil(left / 1000);
  const mark = `${until} ${seconds}`;
  if (tell_left_s.includes(seconds) && told !== mark) {
    told = mark;
    tell(`${board.word('left')} ${countdown(left, board.word('day'))}`);
  }
}

/** How far this machine's clock is off: half of the way there and back is no drift. */
async function measure(): Promise<void> {
  try {
    await clock.measure(() => page.time());
    showDrift(root, clock.drift, (name) => board.word(name));
  } catch {
    // Not connected: the last measurement stands, and the page says that the connection is lost.
  }
}

window.setInterval(() => void measure(), measure_every_ms);
window.setTimeout(() => void measure(), 1000);
