// A member's score sheet, and the later change of a single outlier score.
import { wrong } from '../../Client/acts/fields';
import { ask } from '../../Client/pages/centre';
import { find } from '../../Client/pages/form';
import { say, Sentence } from '../../Client/pages/say';
import { marksText, readMarks, type MarkLine } from '../../Client/proofs/records/draws';
import type { MemberRecord } from '../../Client/proofs/records/evaluation';
import { decimalOf } from './decimals';
import { make } from '../Viewer/elements';
import type { ScoreReason, SheetPlace } from './sheet';
import { Worksheet, type CellState, type Control } from './worksheet';
import type { Row } from './worksheet-data';

/** ScoreReasons.MaximumLength, less room for the nonce. */
const reasons_length = 199_900;

export class ScoreSheet extends Worksheet {
  public readonly reasonLimit = 500;

  public state(row: Row, bid: number): CellState {
    const text = this.entered(row, bid);
    return text.trim() === '' ? { kind: 'open', text: say('待评', 'Open') }
      : this.problem(row, bid) === null ? { kind: 'scored', text: decimalOf(text) ?? '' } : { kind: 'invalid', text: `! ${text}` };
  }

  public editor(bid: number): Control {
    const { row } = this;
    const input = make('input', {
      type: 'text', inputmode: 'decimal', maxlength: '9', autocomplete: 'off', placeholder: `0–${row.maximum ?? ''}`,
      'data-mark': row.id, 'aria-label': `${this.nameOf(bid)} ${row.label}`,
    });
    input.addEventListener('input', () => {
      this.store(this.key(row, bid), input.value);
    });
    input.addEventListener('focus', () => {
      if (this.bid !== bid) {
        this.select(row, bid, 'open');
      }
    });
    input.addEventListener('paste', (event) => {
      this.paste(event);
    });
    return {
      node: input,
      refresh: () => {
        if (input.value !== this.entered(row, bid)) {
          input.value = this.entered(row, bid);
        }

        input.setAttribute('aria-invalid', String(this.state(row, bid).kind === 'invalid'));
      },
    };
  }

  public takesReason(): boolean {
    return true;
  }

  public total(bid: number): number {
    // Whole numbers are added, so that 0.1 + 0.2 is 0.3.
    return this.data.rows.reduce((sum, row) => sum + Math.round(Number(decimalOf(this.entered(row, bid)) ?? 0) * 10_000), 0) / 10_000;
  }

  /** The whole sheet. Throws at the first missing or invalid score. */
  public read(): { readonly marks: readonly MarkLine[]; readonly reasons: readonly ScoreReason[] } {
    const cells = this.bidders.flatMap((bidder, bid) => this.data.rows.map((row) => ({ row, bid, bidder })));
    for (const { row, bid } of cells) {
      const problem = this.problem(row, bid);
      if (problem !== null) {
        throw this.refuse(row, bid, problem);
      }
    }

    const reasons = cells
      .map(({ row, bid, bidder }): ScoreReason => ({ bidder, item: row.id, text: this.reason(row, bid).trim(), ...this.citation(row, bid) }))
      .filter(({ text, page }) => text !== '' || page !== undefined);
    if (JSON.stringify(reasons).length > reasons_length) {
      throw new Sentence('评分理由连同页码合计超过 20 万字，请缩短。', 'The reasons and references exceed 200,000 characters; shorten them.');
    }

    return { marks: cells.map(({ row, bid, bidder }) => ({ bidder, item: row.id, value: this.state(row, bid).text })), reasons };
  }

  public summary(): readonly string[] {
    return this.bidders.map((_, bid) => [
      this.nameOf(bid),
      ...this.data.rows.flatMap((row) => {
        const citation = this.citation(row, bid);
        const reason = `${this.reason(row, bid)} ${citation === null ? '' : `${citation.file} ${say(`第 ${citation.page} 页`, `p. ${citation.page}`)}`}`.trim();
        return reason === '' ? [] : [`${row.label} (${reason})`];
      }),
      ...(this.data.isByItem ? [] : [`${say('合计', 'Total')} ${this.total(bid)}`]),
    ]).filter((parts) => parts.length > 1).map((parts) => parts.join(' · '));
  }

  protected key(row: Row, bid: number): string {
    return `commit_sheet ${row.id} ${this.bidders[bid] ?? ''}`;
  }

  private entered(row: Row, bid: number): string {
    return this.drafts.get(this.key(row, bid)) ?? '';
  }

  private problem(row: Row, bid: number): string | null {
    return problemOf(this.entered(row, bid), Number(row.maximum), this.data.decimals ?? 0);
  }

  /** Fills in cells copied from a spreadsheet that has one line for each bidder and one column for each item. */
  private paste(event: ClipboardEvent): void {
    const text = (event.clipboardData?.getData('text/plain') ?? '').replace(/\r?\n$/, '');
    if (!/[\t\n]/.test(text)) {
      return;
    }

    event.preventDefault();
    const rows = this.data.isByItem ? [this.row] : this.data.rows.slice(this.data.rows.indexOf(this.row));
    text.split(/\r?\n/).slice(0, this.bidders.length - this.bid).forEach((line, down) => {
      const values = line.split('\t');
      rows.slice(0, values.length).forEach((row, right) => {
        this.drafts.set(this.key(row, this.bid + down), values[right]?.trim() ?? '');
      });
    });
    this.listener?.changed();
  }
}

/** The member's current sheet with one score changed. */
export async function amendedText(card: HTMLElement, { tender, lot, role }: SheetPlace): Promise<(base: MemberRecord) => string> {
  const cell = find<HTMLInputElement>(card, '[data-mark]');
  const { bidder = '', mark: item = '', most, decimals } = cell.dataset;
  const problem = problemOf(cell.value, Number(most), Number(decimals));
  if (problem !== null) {
    throw wrong(cell, problem, problem);
  }

  const { own_sheet: sheet } = await ask<{ readonly own_sheet: string }>(`/api/tenders/${tender}/lots/${lot}/evaluation`, { role });
  const marks = readMarks(sheet).marks
    .map((one): MarkLine => (one.bidder === bidder && one.item === item ? { bidder, item, value: decimalOf(cell.value) ?? '' } : one));
  return (base) => marksText({ ...base, marks });
}

function problemOf(text: string, maximum: number, decimals: number): string | null {
  const value = decimalOf(text);
  return text.trim() === '' ? say('还没有评分。', 'Not scored yet.')
    : value === null ? say('请填写数字。', 'Enter a number.')
    : Number(value) > maximum ? say(`不超过 ${maximum} 分。`, `Enter at most ${maximum}.`)
    : (value.split('.')[1] ?? '').length > decimals ? say(`最多 ${decimals} 位小数。`, `Use at most ${decimals} decimals.`)
    : null;
}
