// 评审点: the file and page at which the bid answers each criterion.
import { find } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { narrow } from '../../Client/pages/typed';
import type { FileChoices } from './file-choice';
import type { Anchor } from './manifest';

interface Row {
  readonly criterion: string;
  readonly select: HTMLSelectElement;
  readonly page: HTMLInputElement;
  readonly hint: HTMLElement;
  /** The chosen `part:path`. It is kept while the file is absent, so that a new version of the file is marked again. */
  file: string;
}

/** The file and the typed page, by criterion. */
export type TypedMarks = Readonly<Record<string, readonly [string, string]>>;

export class PageMarks {
  private readonly rows: readonly Row[];
  private readonly packed = new Map<string, string>();
  private offered: string | null = null;

  /** @param changed Called with a part whose anchors have changed. */
  public constructor(form: HTMLElement, private readonly choices: FileChoices, private readonly changed: (part: string) => void) {
    this.rows = Array.from(form.querySelectorAll<HTMLElement>('[data-criterion]'), (element) => ({
      criterion: element.dataset['criterion'] ?? '', select: find(element, 'select'), page: find(element, 'input'), hint: find(element, 'p'), file: '',
    }));
    for (const row of this.rows) {
      row.select.addEventListener('change', () => {
        row.file = row.select.value;
        this.refresh();
      });
      row.page.addEventListener('change', () => {
        this.refresh();
      });
    }

    form.addEventListener('chosen', () => {
      this.refresh();
    });
    this.refresh();
  }

  public get typed(): TypedMarks {
    return Object.fromEntries(this.rows.map(({ criterion, file, page }) => [criterion, [file, page.value]]));
  }

  public restore(marks: TypedMarks): void {
    for (const row of this.rows.filter(({ file, page }) => file === '' && page.value === '')) {
      [row.file, row.page.value] = marks[row.criterion] ?? ['', ''];
    }

    this.refresh();
  }

  public anchorsOf(part: string): Anchor[] {
    return this.rows.filter((row) => row.select.value.startsWith(`${part}:`) && pageOf(row) > 0)
      .map((row) => ({ criterion: row.criterion, file: row.select.value.slice(part.length + 1), page: pageOf(row) }));
  }

  /** Offers the packages' current files, and reports the parts whose anchors have changed. */
  public refresh(): void {
    const files = this.choices.asked.flatMap(({ part, look }) =>
      (look?.files ?? []).filter((path) => /\.(?:pdf|ofd)$/i.test(path)).map((path) => ({ path, value: `${part}:${path}` })));
    const offered = JSON.stringify(files);
    for (const row of this.rows) {
      if (offered !== this.offered) {
        row.select.replaceChildren(new Option(say('不标注', 'No mark'), ''), ...files.map(({ path, value }) => new Option(path, value)));
      }

      row.select.value = files.some(({ value }) => value === row.file) ? row.file : '';
      row.hint.textContent = pageOf(row) > 0 ? '' : say('页码须为正整数，这一项不会标注。', 'This mark is ignored: enter a page number from 1.');
    }

    this.offered = offered;
    for (const { part } of this.choices.asked) {
      const anchors = JSON.stringify(this.anchorsOf(part));
      if (anchors !== (this.packed.get(part) ?? '[]')) {
        this.packed.set(part, anchors);
        this.changed(part);
      }
    }
  }
}

/** An empty field means the first page, and anything but a number 0. */
function pageOf({ page }: Row): number {
  const text = narrow(page.value).trim();
  return text === '' ? 1 : /^\d{1,5}$/.test(text) ? Number(text) : 0;
}
