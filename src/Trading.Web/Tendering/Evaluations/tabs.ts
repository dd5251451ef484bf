// Shows one step of the evaluation at a time, and moves on when the member's work in it is done.
import { find } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { make } from '../Viewer/elements';
import type { Typed } from './typed';

export class Tabs {
  private readonly nav: HTMLElement;
  private markup: string;

  public constructor(private readonly root: HTMLElement, private readonly drafts: Typed, private readonly changed: () => void) {
    this.nav = find(root, '[data-tabs]');
    this.markup = this.nav.innerHTML;
    this.advance();
    this.reveal(window.location.hash);
    root.addEventListener('click', (event) => {
      const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>('a[href^="#"]') : null;
      if (link !== null && this.reveal(link.hash)) {
        event.preventDefault();
        for (const notice of root.querySelectorAll('[data-cards] > :not([data-key])')) {
          notice.remove();
        }

        this.changed();
        if (!this.nav.contains(link)) {
          document.getElementById(link.hash.slice(1))?.scrollIntoView();
        }
      }
    });
  }

  public get current(): string {
    return this.drafts.get('tab') ?? '';
  }

  /** The current tab's layout until the member chooses another. */
  public get defaultMode(): string {
    return this.links().find(({ dataset }) => dataset['tab'] === this.current)?.dataset['opens'] ?? 'table';
  }

  public update(page: ParentNode): void {
    const next = find(page, '[data-tabs]');
    if (next.innerHTML !== this.markup) {
      this.markup = next.innerHTML;
      this.nav.replaceChildren(...next.childNodes);
    }

    this.advance();
  }

  public draw(): void {
    for (const card of this.root.querySelectorAll<HTMLElement>('[data-in-tab]')) {
      // The outcome of an action stays visible after its step is gone.
      card.hidden = card.hasAttribute('data-key') && card.dataset['inTab'] !== this.current;
    }

    for (const link of this.links()) {
      const { tab = '', count = '0' } = link.dataset;
      link.setAttribute('aria-current', String(tab === this.current));
      if (tab === this.current && count !== '0') {
        this.drafts.set(`seen ${tab}`, count);
      }

      const unread = Number(count) - Number(this.drafts.get(`seen ${tab}`) ?? 0);
      link.querySelector('b')?.remove();
      if (unread > 0) {
        link.append(make('b', { title: say('未读', 'Unread') }, String(unread)));
      }
    }
  }

  private advance(): void {
    const names = (selector: string): string[] => this.links(selector).map(({ dataset }) => dataset['tab'] ?? '');
    const [all, due] = [names('a'), names('.is-due')];
    const isTyping = document.activeElement instanceof HTMLTextAreaElement && document.activeElement.value !== '';
    const isFinished = due.join() !== this.drafts.get('due') && due.length > 0 && !due.includes(this.current) && !isTyping;
    if (isFinished || !all.includes(this.current)) {
      this.drafts.set('tab', due[0] ?? all.find((tab) => tab === 'report') ?? all[0] ?? '');
    }

    this.drafts.set('due', due.join());
  }

  /** Selects the tab that contains the target of a link. */
  private reveal(hash: string): boolean {
    const tab = document.getElementById(hash.slice(1))?.closest<HTMLElement>('[data-in-tab]')?.dataset['inTab'];
    if (tab !== undefined) {
      this.drafts.set('tab', tab);
      // A reload must return to the member's position, not to the link that opened the room.
      window.history.replaceState(null, '', window.location.pathname + window.location.search);
    }

    return tab !== undefined;
  }

  private links(selector = 'a'): readonly HTMLElement[] {
    return [...this.nav.querySelectorAll<HTMLElement>(selector)];
  }
}
