// The evaluation room: a member's cards, the papers beside them, and the committee's progress kept fresh. Nothing that is typed is
// lost when the room goes on. Without script the page reads by refresh.
import { startCards } from '../../Client/acts/cards';
import { submitWith } from '../../Client/acts/submit';
import { accessEnded, LivePage } from '../../Client/live/live-page';
import { centreTime, fault, find } from '../../Client/pages/form';
import { readPart } from '../../Client/pages/fresh-part';
import { KeyBox } from '../../Client/pages/key-box';
import { mergeCards } from '../../Client/pages/live-cards';
import { Call } from '../../Onsite/Calls/call';
import { DraftStatus } from './draft-status';
import { startHints } from './hints';
import { startOpened } from './opened';
import { committeeRequests } from './requests';
import { signSheet } from './sign-sheet';
import { Typed } from './typed';
import { Workspace } from './workspace';

const autosave_ms = 3_000;

class CommitteeRoom {
  private readonly cards: HTMLElement;
  private readonly box: KeyBox | null;
  private readonly now: () => Date;
  private readonly typed: Typed;
  /** Each card as the server drew it, before anybody typed into it. */
  private readonly drawn = new WeakMap<Element, string>();
  /** Null for visitors who only watch. */
  private readonly workspace: Workspace | null;
  private readonly draftStatus: DraftStatus | null;
  private readonly page: LivePage;
  private version: string;
  /** The query of the address for which the cards were loaded. */
  private query = window.location.search;
  private isRenewing = false;
  /** Counts the member's commands, each of which outdates a renewal in progress. */
  private commands = 0;

  public constructor(private readonly root: HTMLElement) {
    this.cards = find(root, '[data-cards]');
    const keys = root.querySelector<HTMLElement>('[data-keys]');
    this.box = keys === null ? null : new KeyBox(keys);
    this.now = keys === null ? () => new Date() : centreTime(keys);
    root.dataset['unkept'] = '';
    this.typed = new Typed(root.dataset['room'] ?? '', this.cards);
    this.version = find<HTMLElement>(root, '[data-progress]').dataset['version'] ?? '';
    for (const card of this.cardsOf(root)) {
      this.start(card);
    }

    root.addEventListener('submit', (event) => {
      event.preventDefault();
    });
    root.addEventListener('click', (event) => {
      if (event.target instanceof Element && event.target.closest('[data-do]') !== null) {
        // The notice of what was done before has been read.
        for (const settled of this.cards.querySelectorAll(':scope > :not([data-key])')) {
          settled.remove();
        }
      }
    });
    root.addEventListener('done', (event) => {
      this.typed.forget(event.target as HTMLElement);
      this.version = '';
      this.commands++;
      this.page.refresh();
    });
    this.cards.addEventListener('input', (event) => {
      if (event.target instanceof HTMLElement && event.target.id !== '') {
        fault(event.target, null);
      }
    });
    root.addEventListener('unsaved', () => {
      find<HTMLElement>(root, '[data-unsaved]').hidden = false;
    });
    this.workspace = root.hasAttribute('data-workspace') ? new Workspace(root, this.typed) : null;
    this.draftStatus = this.workspace === null || this.box === null ? null : new DraftStatus(root, this.typed, this.box, this.workspace);
    startOpened(this.cards);
    startHints(this.cards);
    this.startCall();
    this.page = new LivePage('evaluation', {
      lost: () => {
        root.classList.add('is-lost');
      },
      panel: (panel) => this.showProgress(panel),
    });
    window.setInterval(() => {
      this.draftStatus?.poll();
      if (!root.classList.contains('is-lost')) {
        this.workspace?.reconnect();
      }
    }, autosave_ms);
  }

  private startCall(): void {
    const panel = this.root.querySelector<HTMLElement>('[data-call]');
    const call = panel && new Call(
      panel, `call ${this.root.dataset['room'] ?? ''}`, (shown, name) => this.workspace?.openShown(shown, name));
    // Navigating would interrupt the call, so another page of a list is loaded in place.
    this.root.addEventListener('click', (event) => {
      const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>('.pages a') : null;
      if (link !== null && call?.isJoined === true) {
        event.preventDefault();
        window.history.replaceState(null, '', link.href);
        this.version = '';
        this.commands++;
        this.page.refresh();
      }
    });
  }

  private cardsOf(page: ParentNode): readonly HTMLElement[] {
    const cards = Array.from(find(page, '[data-cards]').querySelectorAll<HTMLElement>(':scope > [data-key]'));
    for (const card of cards) {
      this.drawn.set(card, card.outerHTML);
    }

    return cards;
  }

  private start(card: HTMLElement): void {
    this.typed.restore(card);
    startCards(card, this.box, this.now, async (task, box, now) => {
      try {
        return await (task.classList.contains('command-form')
          ? submitWith(committeeRequests)(task, box, now)
          : signSheet(task, box, now, this.workspace?.sheet ?? null));
      } finally {
        this.workspace?.foldKeys(box?.isOpen === true);
      }
    });
  }

  /** Returns false until the cards have the same version as the progress. */
  private showProgress(page: Document | null): boolean {
    const fresh = page?.querySelector<HTMLElement>('[data-progress]');
    const shown = find<HTMLElement>(this.root, '[data-progress]');
    this.root.classList.toggle('is-lost', fresh === undefined || fresh === null);
    const notice = find<HTMLElement>(this.root, '.link-lost span');
    notice.dataset['offline'] ??= notice.textContent;
    notice.textContent = page === null ? accessEnded() : page.querySelector('[data-no-committee]')?.textContent ?? notice.dataset['offline'];
    if (page !== null && fresh === null) {
      shown.querySelector('[data-evaluation-over]')?.remove();
    }

    if (fresh === undefined || fresh === null) {
      return true;
    }

    for (const fold of ['details[data-outages]', 'details:not([data-outages])']) {
      fresh.querySelector(fold)?.toggleAttribute('open', shown.querySelector<HTMLDetailsElement>(fold)?.open === true);
    }

    if (shown.innerHTML !== fresh.innerHTML) {
      shown.replaceChildren(...fresh.childNodes);
    }

    const version = fresh.dataset['version'] ?? '';
    if (version !== this.version && !this.isRenewing) {
      const commands = this.commands;
      this.isRenewing = true;
      void this.renew().then((isFresh) => {
        this.version = isFresh && commands === this.commands ? version : '';
      }).finally(() => {
        this.isRenewing = false;
      });
    }

    return version === this.version;
  }

  /** The cards of now; false where one in work may be out of date, so that they are asked for again. */
  private async renew(): Promise<boolean> {
    const query = window.location.search;
    const page = await readPart('room').catch(() => null);
    // A re-evaluation may have ended the committee in the meantime. The next progress update says so.
    const cards = page?.querySelector('[data-cards]') ?? null;
    if (page === null || cards === null) {
      return false;
    }

    const isFresh = mergeCards(
      this.cards, this.cardsOf(page),
      // What was done may be done again, such as another question: its card begins anew.
      (kept, card) => this.drawn.get(kept) === this.drawn.get(card) && kept.querySelector('.is-done') === null,
      (card) => {
        this.start(card);
      });
    if (query !== this.query) {
      this.query = query;
      this.workspace?.forgetBids();
    }

    this.workspace?.update(page);
    return isFresh;
  }
}

const room = document.querySelector<HTMLElement>('[data-room]');
if (room !== null) {
  new CommitteeRoom(room);
}
