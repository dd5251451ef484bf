// A member's score sheet.
import { say, Sentence } from '../../Client/pages/say';
import type { MarkLine } from '../../Client/proofs/records/draws';
import { decimalOf } from './decimals';
import { button, make } from '../Viewer/elements';
import { hintOf, pointsOf, problemOf, rounded, totalOf, unitOf, type Item } from './score-rules';
import type { ScoreReason } from './sheet';
import { Worksheet, type CellState, type Control } from './worksheet';
import type { Row } from './worksheet-data';

/** ScoreReasons.MaximumLength, less room for the nonce. */
const reasons_length = 199_900;

export class ScoreSheet extends Worksheet {
  public readonly reasonLimit = 500;

  public state(row: Row, bid: number): CellState {
    const text = this.entered(row, bid);
    return text.trim() === '' ? { kind: 'open', text: say('待评', 'Open') }
      : this.problem(row, bid) === null ? { kind: 'scored', text: this.shownValue(row, bid) } : { kind: 'invalid', text: `! ${text}` };
  }

  public editor(bid: number): Control {
    const { row } = this;
    const input = make('input', {
      type: 'text', inputmode: 'decimal', maxlength: '9', autocomplete: 'off', placeholder: hintOf(ruleOf(row)),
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
    const result = make('span', { 'data-result': '' });
    return {
      node: make('div', { class: 'entry-score' }, input, make('div', {}, ...this.shortcuts(row, bid), result)),
      refresh: () => {
        if (input.value !== this.entered(row, bid)) {
          input.value = this.entered(row, bid);
        }

        const { kind, text } = this.state(row, bid);
        input.setAttribute('aria-invalid', String(kind === 'invalid'));
        const lock = this.lock(row, bid);
        input.readOnly = lock !== undefined;
        result.textContent = kind === 'invalid' || lock === '' ? this.problem(row, bid)
          : lock !== undefined ? say('缺席演示，按评标办法计分。', 'Absent from the demonstration; the documents set this entry.')
          : kind === 'scored' && ruleOf(row).quantity !== undefined ? text : '';
      },
    };
  }

  public takesReason(): boolean {
    return true;
  }

  public total(bid: number): number {
    const points = new Map(this.data.rows.map((row) => [row.id, this.points(row, bid)]));
    return totalOf({ items: this.data.rows.map(ruleOf), sections: this.data.sections ?? [] }, ({ id }) => points.get(id) ?? 0);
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

    return { marks: cells.map(({ row, bid, bidder }) => ({ bidder, item: row.id, value: decimalOf(this.entered(row, bid)) ?? '' })), reasons };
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

  public override names(): ReadonlyMap<string, string> {
    const points = this.data.rows.filter((row) => ruleOf(row).quantity !== undefined).flatMap((row) => this.bidders.map((bidder, bid) => [
      `points ${bidder} ${row.id} ${decimalOf(this.entered(row, bid)) ?? ''}`, `→ ${rounded(this.points(row, bid))} ${say('分', 'points')}`,
    ] as const));
    return new Map([...super.names(), ...this.data.rows.map((row) => [`unit ${row.id}`, unitOf(ruleOf(row))] as const), ...points]);
  }

  protected key(row: Row, bid: number): string {
    return `commit_sheet ${row.id} ${this.bidders[bid] ?? ''}`;
  }

  private entered(row: Row, bid: number): string {
    return this.lock(row, bid) ?? this.drafts.get(this.key(row, bid)) ?? '';
  }

  /** An absent bidder's entry, or '' until its demonstration is recorded. An editor keeps its row when the data are refreshed. */
  private lock(row: Row, bid: number): string | undefined {
    return row.locks === undefined ? undefined : this.data.rows.find(({ id }) => id === row.id)?.locks?.[this.bidders[bid] ?? ''];
  }

  private problem(row: Row, bid: number): string | null {
    return this.lock(row, bid) === '' ? say('组长记录演示之后才能评分。', 'Scored once the chair has recorded the demonstration.')
      : problemOf(ruleOf(row), this.entered(row, bid), this.data.decimals ?? 0);
  }

  private points(row: Row, bid: number): number {
    const entry = (one: number): number => Number(decimalOf(this.entered(row, one)) ?? 0);
    return decimalOf(this.entered(row, bid)) === null ? 0 : pointsOf(ruleOf(row), entry(bid), () => [...this.bidders.keys()].map(entry));
  }

  private shownValue(row: Row, bid: number): string {
    const [{ quantity }, entry, points] = [ruleOf(row), decimalOf(this.entered(row, bid)) ?? '', rounded(this.points(row, bid))];
    return quantity === undefined ? entry : say(`${entry} ${quantity.unit ?? '项'} → ${points} 分`, `${entry} → ${points} points`);
  }

  /** Buttons that fill in a fixed score or the bidder's claim. A claim is never entered without the member's action. */
  private shortcuts(row: Row, bid: number): readonly HTMLElement[] {
    const fill = (label: string, value: string, kind: string): HTMLElement => button(label, () => {
      this.store(this.key(row, bid), value);
    }, { class: 'act small quiet', [`data-${kind}`]: value });
    const [claim, choices] = [row.claims?.[bid - this.data.offset] ?? null, ruleOf(row).choices ?? []];
    return [
      ...(choices.every(({ to }) => to === undefined) ? choices : []).map(({ label = '', points }) => fill(`${label} ${points}`, points, 'grade')),
      ...(claim === null ? [] : [fill(say(`自报 ${claim}，核实后采用`, `Accept the claim of ${claim}`), String(claim), 'claim')]),
    ];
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

function ruleOf({ rule, id }: Row): Item {
  if (rule === undefined) {
    throw new Error(`Row ${id} has no scoring rule.`);
  }

  return rule;
}
