// The preliminary review (初步评审). Every cell starts undecided, and a new flag withdraws an earlier pass.
import { say } from '../../Client/pages/say';
import { utf8 } from '../../Client/proofs/primitives/bytes';
import type { ReviewFault } from '../../Client/proofs/records/evaluation';
import { button, make } from '../Viewer/elements';
import { Worksheet, type CellState, type Control } from './worksheet';
import type { Row } from './worksheet-data';

/** The limit of a reason in review/1. */
const reason_bytes = 1_000;

export class ReviewSheet extends Worksheet {
  public readonly reasonLimit = 250;
  private readonly flagCounts = new WeakMap<Row, Map<number, number>>();

  public state(row: Row, bid: number): CellState {
    // A pass is stored as the number of flags that the member saw.
    const verdict = this.drafts.get(this.key(row, bid)) ?? this.defaultOf(row, bid);
    const flags = this.flagsOf(row, bid);
    return verdict === 'fail' ? { kind: 'fail', text: say('✕ 不通过', '✕ Fail') }
      : Number(verdict) >= flags ? { kind: 'pass', text: say('✓ 通过', '✓ Pass') }
      : flags > 0 ? { kind: 'flagged', text: say('! 需核对', '! Check') }
      : { kind: 'open', text: say('待评', 'Open') };
  }

  public editor(bid: number): Control {
    const choices = (['pass', 'fail'] as const).map((verdict) => button(verdict === 'pass' ? say('通过', 'Pass') : say('不通过', 'Fail'), () => {
      this.decide(bid, verdict);
    }, { 'data-verdict': verdict }));
    return {
      node: make('div', { role: 'group', 'aria-label': this.nameOf(bid) }, ...choices),
      refresh: () => {
        for (const choice of choices) {
          choice.setAttribute('aria-pressed', String(choice.dataset['verdict'] === this.state(this.row, bid).kind));
        }
      },
    };
  }

  public decide(bid: number, verdict: 'pass' | 'fail'): void {
    this.drafts.set(this.key(this.row, bid), verdict === 'fail' ? verdict : String(this.flagsOf(this.row, bid)));
    this.select(this.row, bid, verdict === 'fail' ? 'reason' : 'open');
  }

  /** The number of cells that confirming the row would pass. */
  public confirmable(row: Row): number {
    return this.unfinished(row).filter((bid) => this.flagsOf(row, bid) === 0).length;
  }

  /** Passes the row's undecided cells on all pages, except the flagged ones. */
  public confirm(row: Row): void {
    this.store(this.rowKey(row), this.confirmation);
  }

  public takesReason(row: Row, bid: number): boolean {
    return this.state(row, bid).kind === 'fail';
  }

  public override reason(row: Row, bid: number): string {
    return this.drafts.get(`${this.key(row, bid)} reason`) ?? this.signedReason(row, bid) ?? '';
  }

  /** The faults to sign, one for each bidder and ground. Throws at the first incomplete cell. */
  public faults(): readonly ReviewFault[] {
    for (const row of this.data.rows) {
      const [bid] = this.unfinished(row);
      if (bid !== undefined) {
        throw this.refuse(row, bid, say('还没有作出结论。', 'no verdict yet.'));
      }
    }

    const faults = new Map<string, ReviewFault>();
    for (const { row, bid } of this.failures()) {
      const [bidder, ground] = [this.bidders[bid] ?? '', row.ground ?? ''];
      const earlier = faults.get(`${bidder} ${ground}`)?.reason ?? '';
      const own = this.wordingOf(row, bid);
      const reason = row.id === ground ? own + earlier : earlier + tagOf(row) + own;
      if (this.reason(row, bid).trim() === '') {
        throw this.refuse(row, bid, say('请写明不通过的理由。', 'give the reason for the failure.'), 'reason');
      }

      if (utf8(reason).length > reason_bytes) {
        throw this.refuse(row, bid, say('同一否决依据下的理由合计不超过 330 字，请缩短。', 'shorten the reasons under this ground to 1,000 bytes in total.'), 'reason');
      }

      faults.set(`${bidder} ${ground}`, { bidder, ground, reason });
    }

    return [...faults.values()];
  }

  public summary(): readonly string[] {
    const failures = this.failures();
    const failed = new Set(failures.filter(({ row }) => row.isDeduction !== true).map(({ bid }) => bid)).size;
    const passed = this.bidders.length - failed;
    return [say(`${passed} 家通过，${failed} 家不通过。`, `Bids that pass: ${passed}. Bids that fail: ${failed}.`)];
  }

  protected key(row: Row, bid: number): string {
    return `${this.rowKey(row)} ${this.bidders[bid] ?? ''}`;
  }

  private rowKey(row: Row): string {
    return `review_bids ${this.data.scope} ${row.id}`;
  }

  /** Names the refill, so that a row confirmed before it does not pass the new bids. */
  private get confirmation(): string {
    return `confirmed${this.data.added?.[0] ?? ''}`;
  }

  private defaultOf(row: Row, bid: number): string | undefined {
    const confirmed = this.drafts.get(this.rowKey(row));
    const passes = this.data.added?.includes(this.bidders[bid] ?? '') === true
      ? confirmed === this.confirmation : this.data.signed !== undefined || confirmed !== undefined;
    return this.signedReason(row, bid) !== undefined ? 'fail' : passes ? '0' : undefined;
  }

  /** This row's part of the signed reason, which restores a review in another browser. */
  private signedReason(row: Row, bid: number): string | undefined {
    const whole = this.data.signed?.find(({ bidder, ground }) => ground === row.ground && bidder === this.bidders[bid])?.reason;
    const tag = tagOf(row);
    if (whole?.includes(tag) !== true) {
      return undefined;
    }

    const rest = whole.slice(whole.indexOf(tag) + tag.length);
    const ends = this.data.rows.filter(({ id, ground }) => ground === row.ground && id !== ground).map((other) => rest.indexOf(tagOf(other)));
    const own = rest.slice(0, Math.min(rest.length, ...ends.filter((end) => end >= 0)));
    return own === '' ? undefined : own;
  }

  private failures(): readonly { readonly row: Row; readonly bid: number }[] {
    return this.bidders.flatMap((_, bid) => this.data.rows.filter((row) => this.takesReason(row, bid)).map((row) => ({ row, bid })));
  }

  private wordingOf(row: Row, bid: number): string {
    const citation = this.citation(row, bid);
    return `${this.reason(row, bid).trim()}${citation === null ? '' : `（${citation.file} 第 ${citation.page} 页）`}`.replace(/\s+/g, ' ');
  }

  private flagsOf(row: Row, bid: number): number {
    let counts = this.flagCounts.get(row);
    if (counts === undefined) {
      counts = row.flags.reduce((all, one) => all.set(one, (all.get(one) ?? 0) + 1), new Map<number, number>());
      this.flagCounts.set(row, counts);
    }

    return counts.get(bid) ?? 0;
  }
}

/** Names a row inside the reason of a ground that it shares with other rows. It is the same in both languages. */
function tagOf({ id, ground, find }: Row): string {
  return id === ground ? '' : `【${id.startsWith('notice:') ? `资格要求第 ${id.slice('notice:'.length)} 项` : find}】`;
}
