// The projector: where the rows do not fit, a page of them after another, under a head that stays. Nothing slides: a page is
// replaced by the next, which needs no motion.
import { word, type Words } from './board';

const page_ms = 12_000;

export class Wall {
  private page = 0;

  public constructor(private readonly root: HTMLElement, private readonly words: Words) {
    window.setInterval(() => {
      this.page++;
      this.show();
    }, page_ms);
    window.addEventListener('resize', () => {
      this.show();
    });
    this.show();
  }

  /** Shows the page whose turn it is, of as many rows as fit. */
  public show(): void {
    const rows = [...this.root.querySelectorAll<HTMLElement>('[data-list="rows"] > tr')];
    const note = this.root.querySelector<HTMLElement>('[data-pages]');
    for (const row of rows) {
      row.hidden = false;
    }

    const pages = this.split(rows, note);
    const now = pages[this.page % Math.max(1, pages.length)] ?? [];
    for (const row of rows) {
      row.hidden = !now.includes(row);
    }

    if (note !== null) {
      note.hidden = pages.length < 2;
      note.textContent = word(this.words, 'page')
        .replace('{0}', String((this.page % Math.max(1, pages.length)) + 1)).replace('{1}', String(pages.length));
    }
  }

  /** Rows are measured as they stand: a long name takes two lines. */
  private split(rows: readonly HTMLElement[], note: HTMLElement | null): HTMLElement[][] {
    const first = rows[0];
    if (first === undefined) {
      return [];
    }

    if (note !== null) {
      note.hidden = false;
    }

    const top = first.getBoundingClientRect().top + window.scrollY;
    const room = window.innerHeight - top - (note?.offsetHeight ?? 0) - 16;
    const pages: HTMLElement[][] = [];
    let left = 0;
    for (const row of rows) {
      const height = row.getBoundingClientRect().height;
      const page = pages.at(-1);
      if (page === undefined || height > left) {
        pages.push([row]);
        left = room - height;
      } else {
        page.push(row);
        left -= height;
      }
    }

    return pages;
  }
}
