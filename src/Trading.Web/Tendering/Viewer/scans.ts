// Follows the server's OCR of a bid: shows its progress, and passes the open file's text to the view and the search.
import { say } from '../../Client/pages/say';
import { make } from './elements';
import type { Search } from './search';
import { serverSource, type Source } from './source';
import type { ScanText, View } from './view';

/** See Bid.Scans.cs. */
interface Progress {
  readonly isOn: boolean;
  readonly isReading: boolean;
  readonly read: number;
  readonly note: string;
  readonly pages: readonly number[];
}

const [firstInterval_ms, longestInterval_ms] = [1000, 10_000];

export class Scans {
  public readonly note = make('p', { id: 'scans', class: 'note' });
  /** The number of the bid's pages that have been read. */
  public read = 0;
  /** Whether OCR was still running after this page loaded. */
  public hasAdvanced = false;
  private following = new AbortController();
  private wake: (() => void) | null = null;

  public constructor(private readonly search: Search) {}

  /** Resolves when more than this many pages have been read. Only the latest caller is answered. */
  public async beyond(read: number): Promise<void> {
    while (this.read <= read) {
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    }
  }

  public async follow(address: string, file: string, opening: Promise<View | null>): Promise<void> {
    this.following.abort();
    const { signal } = this.following = new AbortController();
    const source = serverSource(address, file, signal, { 'Trading-Poll': '1' });
    const delivered = new Set<number>();
    this.search.caveat.textContent = say('尚未取得扫描件的文字，扫描件暂时查找不到。', 'The text of scans has not arrived, so they cannot be searched yet.');
    for (let interval = firstInterval_ms; !signal.aborted; interval = Math.min(1.3 * interval, longestInterval_ms)) {
      // After a failure, the last note stays and is still true of what this page can find.
      if (!await this.update(source, opening, delivered).catch(() => true)) {
        return;
      }

      await new Promise((resolve) => setTimeout(resolve, interval));
    }
  }

  /** Returns whether more is to come. */
  private async update(source: Source, opening: Promise<View | null>, delivered: Set<number>): Promise<boolean> {
    const { isOn, isReading, read, note, pages } = await source.json<Progress>('Scans');
    source.signal.throwIfAborted();
    this.note.textContent = isOn ? note : '';
    this.read = read;
    this.hasAdvanced ||= isReading;
    this.wake?.();
    const view = await opening;
    for (const page of pages) {
      if (view !== null && !delivered.has(page)) {
        const batch = await source.json<ScanText[]>('ScanTexts', { index: String(page) });
        const texts = batch.filter((one) => !delivered.has(one.page));
        await view.addScans?.(texts);
        source.signal.throwIfAborted();
        texts.forEach((one) => delivered.add(one.page));
        await this.search.include(view, texts);
      }
    }

    source.signal.throwIfAborted();
    this.search.caveat.textContent = note;
    return isReading;
  }
}
