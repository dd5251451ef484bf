// Shows the number of tasks in the menu, and the most urgent task in a bar. Neither moves the page's content.
import { say } from '../Client/pages/say';
import { countdown } from '../Client/room/clock';
import { button, make } from '../Tendering/Viewer/elements';

interface UrgentTask {
  readonly key: string;
  readonly title: string;
  readonly matter: string;
  readonly address: string;
  readonly due: string;
}

/** See TaskSummary.cs. */
export interface TaskSummary {
  readonly now: string;
  readonly count: number;
  readonly open: readonly string[];
  readonly urgent: readonly UrgentTask[];
}

export class TaskBar {
  private readonly bar = make('aside', { class: 'task-bar', 'aria-live': 'polite', 'aria-label': say('紧急待办', 'Urgent tasks') });
  private readonly left = make('b', { role: 'timer', 'aria-live': 'off' });
  private readonly dismissed = new Set<string>();
  private shown = '';
  private due = 0;

  public constructor() {
    document.body.append(this.bar);
    window.setInterval(() => {
      this.tick();
    }, 1000);
  }

  /** @param isStale Whether this page is the inbox and no longer lists the current tasks. */
  public show(summary: TaskSummary, isStale: boolean): void {
    const { now, count } = summary;
    document.querySelector('[data-task-count]')?.setAttribute('data-task-count', count > 99 ? '99+' : count > 0 ? String(count) : '');
    const urgent = summary.urgent.filter((task) => !this.dismissed.has(task.key + task.due) && !isOnThisPage(task));
    const [first] = urgent;
    this.due = first === undefined ? 0 : performance.now() + Date.parse(first.due) - Date.parse(now);
    this.tick();

    // Redrawing an unchanged bar would repeat the announcement and drop the focus.
    const shown = JSON.stringify([urgent, isStale]);
    if (shown === this.shown) {
      return;
    }

    this.shown = shown;
    document.title = (first === undefined ? '' : `(${urgent.length}) `) + document.title.replace(/^\(\d+\) /, '');
    document.documentElement.classList.toggle('has-task-bar', first !== undefined || isStale);
    if (first === undefined) {
      this.bar.replaceChildren(...isStale ? [link('/desk', say('待办有变化，点此刷新', 'Your tasks have changed: reload'))] : []);
      return;
    }

    const more = urgent.length - 1;
    this.bar.replaceChildren(
      link(first.address, first.title, make('span', { lang: 'zh' }, ` ${first.matter}`)),
      this.left,
      ...more > 0 ? [link('/desk', say(`另 ${more} 项`, `${more} more`))] : [],
      button(say('收起', 'Hide'), () => {
        urgent.forEach(({ key, due }) => this.dismissed.add(key + due));
        this.show(summary, isStale);
      }));
  }

  private tick(): void {
    const left = this.due - performance.now();
    this.left.textContent = left > 0 ? countdown(left, say('天', 'd')) : say('时间已到', 'Due now');
  }
}

function isOnThisPage({ key, address }: UrgentTask): boolean {
  const { pathname } = window.location;
  return document.getElementById(key) !== null || (pathname !== '/desk' && pathname === address.split(/[?#]/)[0]);
}

function link(href: string, ...content: (Node | string)[]): HTMLElement {
  const element = make('a', { href }, ...content);
  element.addEventListener('click', () => {
    // A link within the inbox would only scroll, but the page does not have the new task yet.
    if (element.pathname === window.location.pathname && element.hash !== '') {
      window.setTimeout(() => {
        window.location.reload();
      });
    }
  });
  return element;
}
