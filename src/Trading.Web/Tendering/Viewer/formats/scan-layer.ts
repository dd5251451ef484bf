// Invisible text over a scan, at the places where the server recognized it, so that matches can be highlighted.
import { make } from '../elements';
import { normalize } from '../matching';
import type { Source } from '../source';
import type { Sheet } from '../view';
import { textLayer, type TextRun } from './text-layer';

/** See ScanLine.cs. */
interface ScanLine {
  readonly text: string;
  readonly matrix: readonly [number, number, number, number, number, number];
  readonly centres: readonly number[];
}

/** The size of the type and its baseline, as shares of a line's box, which includes a margin. */
const [typeSize, baseline] = [0.75, 0.8];

export class ScanLayer {
  public readonly texts = new Map<number, string>();
  private readonly covered = new WeakMap<HTMLElement, Promise<void>>();

  public constructor(private readonly source: Source) {}

  /** Adds the layer to a drawn page. Its boxes are fetched only if the page has the normalized words. */
  public async cover(page: number, sheet: Sheet, words: string): Promise<void> {
    const { element } = sheet;
    if (!this.covered.has(element) && words !== '' && normalize(this.texts.get(page) ?? '').includes(words)) {
      this.covered.set(element, this.source.json<ScanLine[]>('ScanLines', { index: String(page) }).then((lines) => {
        element.append(make('div', { class: 'scan' }, textLayer(lines.flatMap((line) => runsOf(line, sheet)))));
      }, () => void this.covered.delete(element)));
    }

    await this.covered.get(element);
  }
}

/** Places each character separately, because titles are spaced out and digits are narrow. */
function runsOf({ text, matrix: [a, b, c, d, e, f], centres }: ScanLine, { width, height }: Sheet): TextRun[] {
  const edge = (at: number): number => (at === 0 ? 0 : at >= centres.length ? 1 : ((centres[at - 1] ?? 0) + (centres[at] ?? 0)) / 2000);
  return Array.from(text, (letter, at) => ({
    text: letter,
    width: edge(at + 1) - edge(at),
    matrix: [
      a * width, b * height, c * width * typeSize, d * height * typeSize,
      (e + a * edge(at) + c * baseline) * width, (f + b * edge(at) + d * baseline) * height,
    ],
  }));
}
