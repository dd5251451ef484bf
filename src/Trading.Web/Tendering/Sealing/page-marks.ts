// 评审点: the files and pages or headings at which the bid answers each criterion.
import { find } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { narrow } from '../../Client/pages/typed';
import type { FileChoices } from './file-choice';
import type { Anchor } from './manifest';
import { manifest_name } from './zip-entries';

interface Row {
  readonly criterion: string;
  readonly field: HTMLElement;
  readonly select: HTMLSelectElement;
  readonly page: HTMLInputElement;
  readonly hint: HTMLElement;
  /** The chosen `part:path`. It is kept while the file is absent, so that a new version of the file is marked again. */
  file: string;
}

/** The files and the typed places in turn, by criterion. */
export type TypedMarks = Readonly<Record<string, readonly string[]>>;

/** The limits of BidCriteria.cs and BidManifest.cs. */
const [maxPerCriterion, maxMarks] = [20, 500];

export class PageMarks {
  private readonly rows: Row[] = [];
  private readonly packed = new Map<string, string>();
  private offered: string | null = null;

  /** @param changed Called with a part whose anchors have changed. */
  public constructor(form: HTMLElement, private readonly choices: FileChoices, private readonly changed: (part: string) => void) {
    for (const field of form.querySelectorAll<HTMLElement>('[data-criterion]')) {
      this.connect(field, find(field, '[data-place]'));
      find(field, 'button').addEventListener('click', () => {
        this.add(field).select.focus();
        this.refresh();
      });
    }

    form.addEventListener('chosen', () => {
      this.refresh();
    });
    this.refresh();
  }

  public get typed(): TypedMarks {
    return Object.fromEntries(this.rows.map(({ criterion }) => [criterion, this.rowsOf(criterion).flatMap(({ file, page }) => [file, page.value])]));
  }

  public restore(marks: TypedMarks): void {
    for (const [criterion, typed] of Object.entries(marks)) {
      const rows = this.rowsOf(criterion);
      const isEmpty = rows.every(({ file }) => file === '');
      for (let at = 0; rows[0] !== undefined && isEmpty && 2 * at < typed.length; at++) {
        const row = rows[at] ?? this.add(rows[0].field);
        [row.file, row.page.value] = [typed[2 * at] ?? '', row.page.value || (typed[2 * at + 1] ?? '')];
      }
    }

    this.refresh();
  }

  public anchorsOf(part: string): Anchor[] {
    return this.rows.filter((row) => row.select.value.startsWith(`${part}:`) && placeOf(row).page > 0)
      .map((row) => ({ criterion: row.criterion, file: row.select.value.slice(part.length + 1), ...placeOf(row) }));
  }

  /** Offers the packages' current files, and reports the parts whose anchors have changed. */
  public refresh(): void {
    const files = this.choices.asked.flatMap(({ part, look }) =>
      (look?.files ?? []).filter((path) => path !== manifest_name).map((path) => ({ path, value: `${part}:${path}` })));
    const offered = JSON.stringify(files);
    for (const row of this.rows) {
      if (offered !== this.offered) {
        row.select.replaceChildren(new Option(say('不标注', 'No mark'), ''), ...files.map(({ path, value }) => new Option(path, value)));
      }

      row.select.value = files.some(({ value }) => value === row.file) ? row.file : '';
      row.hint.textContent = placeOf(row).page > 0 ? ''
        : say('请填一个页码（正整数）或者标题，否则这一处不会标注。', 'This mark is ignored: enter one page number from 1, or a heading.');
      find<HTMLElement>(row.field, 'button').hidden = row.file === ''
        || this.rows.length >= maxMarks || this.rowsOf(row.criterion).length >= maxPerCriterion;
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

  private rowsOf(criterion: string): readonly Row[] {
    return this.rows.filter((row) => row.criterion === criterion);
  }

  private add(field: HTMLElement): Row {
    const place = find(field, '[data-place]').cloneNode(true) as HTMLElement;
    const row = this.connect(field, place);
    row.select.removeAttribute('id');
    row.page.removeAttribute('id');
    row.page.value = '';
    find(field, 'button').before(place);
    return row;
  }

  private connect(field: HTMLElement, place: HTMLElement): Row {
    const row: Row = {
      criterion: field.dataset['criterion'] ?? '', field, select: find(place, 'select'), page: find(place, 'input'), hint: find(place, 'p'), file: '',
    };
    place.addEventListener('change', ({ target }) => {
      row.file = target === row.select ? row.select.value : row.file;
      this.refresh();
    });
    this.rows.push(row);
    return row;
  }
}

/** An empty field means the first page, and a range its start. Page 0 means neither a number nor a heading. */
function placeOf({ page }: Row): Pick<Anchor, 'page' | 'heading'> {
  const text = narrow(page.value).replace(/[第页\s]/g, '') || '1';
  const [, first] = /^p?(\d{1,5})(?:[-~—–至]\d+)?$/i.exec(text) ?? [];
  if (first !== undefined) {
    return { page: Number(first) };
  }

  return /\p{L}{2}/u.test(text) ? { page: 1, heading: page.value.trim() } : { page: 0 };
}
