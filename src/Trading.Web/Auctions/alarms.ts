// What a bidder must not miss takes the screen, the tab's title and the bell: that it is asked whether it goes on, that it is out, that it was overtaken.
import { find } from '../Client/pages/form';
import type { Bell } from './bell';
import type { Board } from './board';

/** Dialogs that are shown modally. Older browsers have no selector for this. */
const modal = new WeakSet<HTMLDialogElement>();

/** So long before the end of the asking who has not answered is called once more. */
const again_ms = 30_000;

export class Alarms {
  private readonly title = document.title;
  private question: HTMLDialogElement | null = null;
  private isCalledAgain = false;
  private isOut: boolean;
  private overtaken: string | null = null;

  public constructor(private readonly root: HTMLElement, private readonly board: Board, private readonly bell: Bell) {
    this.isOut = this.out !== null;
    root.addEventListener('done', ({ target }) => {
      if (target instanceof Node && this.question?.contains(target) === true) {
        putBack(this.question);
      }
    });
  }

  /** The own cards are new. */
  public look(): void {
    const question = this.root.querySelector<HTMLDialogElement>('[data-key] > [data-asked]');
    if (question !== null && question !== this.question) {
      this.question = question;
      this.isCalledAgain = false;
      // It is a card like the others, which stands on the page again once it is put off.
      question.addEventListener('cancel', (event) => {
        event.preventDefault();
        putBack(question);
      });
      find(question, '[data-later]').addEventListener('click', () => {
        putBack(question);
      });
      this.ask(question);
    }

    const { out } = this;
    if (out !== null && !this.isOut) {
      this.bell.ring('out');
      out.focus();
    }

    this.isOut = out !== null;
  }

  /** @param price That leads now, where the bidder's own does no more; else null. */
  public stand(price: string | null, isNews: boolean): void {
    this.overtaken = price;
    if (isNews) {
      this.bell.ring('overtaken');
    }
  }

  /** The timed phase has begun, or the connection has stalled. */
  public sound(news: 'started' | 'stalled'): void {
    // A bidder who has not confirmed is out, although its card does not say so yet.
    if (!this.isOut && !(news === 'started' && this.question?.isConnected === true)) {
      this.bell.ring(news);
    }
  }

  /** The asking is over: an unanswered question leaves the screen. */
  public withdraw(): void {
    if (this.question !== null) {
      putBack(this.question);
    }

    this.question = null;
  }

  /** @param left Milliseconds of the present stage, and the same in words. */
  public tick(left: number, words: string): void {
    // An answered question may have left the page before it was marked as done.
    if (this.question?.isConnected === false) {
      this.question = null;
    }

    const waiting = this.question?.querySelector('[data-task]:not(.is-done)') === null ? null : this.question;
    if (waiting !== null && left > 0 && left < again_ms && !this.isCalledAgain) {
      this.isCalledAgain = true;
      this.ask(waiting);
    }

    const news = waiting !== null ? this.board.word('title:asked', words)
      : this.isOut ? this.board.word('title:out')
        : this.overtaken !== null && this.root.querySelector('[data-console]') !== null ? this.board.word('title:overtaken', this.overtaken) : null;
    const title = news === null ? this.title : `${news} · ${this.title}`;
    if (document.title !== title) {
      document.title = title;
    }
  }

  private get out(): HTMLElement | null {
    return this.root.querySelector('[data-out]');
  }

  private ask(question: HTMLDialogElement): void {
    if (!modal.has(question) || !question.open) {
      question.close();
      question.showModal();
      modal.add(question);
      // Not the button: an Enter that was meant for an amount answers nothing.
      const title = find<HTMLElement>(question, 'h2');
      title.tabIndex = -1;
      title.focus();
    }

    this.bell.ring('asked');
  }
}

function putBack(question: HTMLDialogElement): void {
  if (modal.delete(question)) {
    question.close();
    question.open = true;
  }
}
