// Searches the open file page by page, and lists the matches as they are found.
import { say } from '../../Client/pages/say';
import { button, make } from './elements';
import { normalize, occurrences } from './matching';
import type { ScanText, View } from './view';

const maximumMatches = 500;
const pagesAtOnce = 8;

interface Run {
  readonly words: string;
  /** The page that was open when the search began. */
  readonly origin: number;
  readonly steps: (() => Promise<void>)[];
  /** The pages without text. */
  readonly unread: Set<number>;
  /** The match that is shown, as its page and its number on that page. */
  shown: string | null;
  isDone: boolean;
}

export class Search {
  public readonly status = make('p', { id: 'matches', role: 'status' });
  /** Says how far the search covers the bid's scans. */
  public readonly caveat = make('p', { id: 'unsearched' });
  public readonly list = make('div', { id: 'results', class: 'list', lang: 'zh' });
  private running: Run | null = null;
  private current = -1;

  public clear(): void {
    [this.running, this.current] = [null, -1];
    this.status.replaceChildren();
    this.list.replaceChildren();
  }

  /** Goes to the next or previous match. Returns false if these words have no matches yet. */
  public step(typed: string, by: number): boolean {
    const steps = this.running?.words === normalize(typed) ? this.running.steps : [];
    void steps.at((this.current + by) % steps.length)?.();
    return steps.length > 0;
  }

  /** Shows the first match from a page on, or else the file's first. Returns whether there is one. */
  public run(view: View, typed: string, from: number): Promise<boolean> {
    return this.find(view, { words: normalize(typed), origin: view.page, shown: null }, from);
  }

  /** Adds the matches on pages that OCR has just read. A reader who has a match or has moved on stays in place. */
  public async include(view: View, texts: readonly ScanText[]): Promise<void> {
    const { running } = this;
    if (running === null || running.words === '') {
      return;
    }

    if (texts.some(({ text }) => normalize(text).includes(running.words))) {
      await this.find(view, running, running.shown === null && view.page === running.origin ? view.page : null);
    } else {
      texts.filter(({ text }) => text !== '').forEach(({ page }) => running.unread.delete(page));
      this.summarize(running);
    }
  }

  /** @param from Null lists the matches without showing one. */
  private async find(view: View, query: Pick<Run, 'words' | 'origin' | 'shown'>, from: number | null): Promise<boolean> {
    this.clear();
    const running: Run = { ...query, steps: [], unread: new Set(), isDone: false };
    const { words, steps, unread } = this.running = running;
    let texts: Promise<string>[] = [];
    for (let page = 1; words !== '' && page <= view.pages && steps.length < maximumMatches; page++) {
      if (texts.length === 0) {
        this.status.textContent = say(`正在查找：${page} / ${view.pages}`, `Searching: ${page} / ${view.pages}`);
        texts = Array.from({ length: Math.min(pagesAtOnce, view.pages - page + 1) }, (_, i) => view.text(page + i).catch(() => ''));
      }

      const text = normalize(await texts.shift() ?? '');
      if (this.running !== running) {
        return false;
      }

      if (text === '') {
        unread.add(page);
      }

      for (const [occurrence, at] of occurrences(text, words).slice(0, maximumMatches - steps.length).entries()) {
        const index = steps.length;
        const go = (): Promise<void> => {
          this.select(index);
          running.shown = `${page} ${occurrence}`;
          return view.show(page, words, occurrence);
        };
        steps.push(go);
        this.list.appendChild(button('', go)).append(make('b', {}, `${page} `), text.slice(Math.max(0, at - 8), at),
          make('mark', {}, words), text.slice(at + words.length, at + words.length + 16));
        if (running.shown === `${page} ${occurrence}`) {
          this.select(index);
        } else if (this.current < 0 && page >= (from ?? Infinity)) {
          void go();
        }
      }
    }

    running.isDone = true;
    this.summarize(running);
    if (this.current < 0 && from !== null) {
      await (steps[0]?.() ?? view.show(view.page, words));
    }

    return steps.length > 0;
  }

  private select(index: number): void {
    this.list.children[this.current]?.removeAttribute('aria-current');
    this.list.children[this.current = index]?.setAttribute('aria-current', 'true');
  }

  private summarize({ words, steps, unread, isDone }: Run): void {
    const count = `${steps.length}${steps.length < maximumMatches ? '' : '+'}`;
    if (isDone && words !== '') {
      this.status.textContent = say(`找到 ${count} 处。`, `Matches: ${count}. `) + (unread.size === 0 ? ''
        : say(`有 ${unread.size} 页没有读到文字（如扫描件），请翻阅。`, `Pages without readable text, such as scans: ${unread.size}.`));
    }
  }
}
