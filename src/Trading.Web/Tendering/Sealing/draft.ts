// What a page must know after a reload to go on: which sealed files lie in the store, their seal records under the pass
// phrase, and what was signed already. No price, no file name, no secret in the clear.
import { hex } from '../../Client/proofs/primitives/bytes';
import { sm3OfText } from '../../Client/proofs/primitives/sm3';
import type { SignedTextWire } from '../../Client/proofs/records/signed-text';
import type { SealPart } from '../../Client/proofs/sealing/limits';
import type { SealedStore } from './store';

export interface DraftPart {
  readonly part: SealPart;
  /** Its name in the store. */
  readonly name: string;
  /** Hexadecimal. */
  readonly fileSm3: string;
  readonly fileSize: number;
  readonly headerSm3: string;
}

export interface KeptRecord {
  readonly fileName: string;
  /** The seal record, encrypted. */
  readonly text: string;
}

/** What is sent: once signed, the same act until its answer is known. */
export interface SentAct {
  readonly commandId: string;
  readonly statement: SignedTextWire;
  readonly certificate: string;
}

/** A bid that is sealed whole and not known to be handed in. */
export interface Draft {
  readonly tender: string;
  readonly lot: string;
  readonly bidder: string;
  readonly version: number;
  /** SM3 of the policy it was sealed under, hexadecimal. */
  readonly opening: string;
  /** PEM of the own certificates it is sealed to, in the order of the stanzas. */
  readonly own: readonly string[];
  /** In the order of the policy. */
  readonly parts: readonly DraftPart[];
  readonly records: readonly KeptRecord[];
  /** The centre's time, as machines write it. */
  readonly sealedAt: string;
  /** The person saved the seal records, or sealed elsewhere and has them. */
  readonly isSaved: boolean;
  readonly sent: SentAct | null;
}

/** The key of a bid in the store. No id has a tilde, and released pages stored their drafts under this very text. */
export function placeOf({ tender, lot, bidder }: Pick<Draft, 'tender' | 'lot' | 'bidder'>): string {
  return `${bidder}~${tender}~${lot}`;
}

const slots = ['draft-a', 'draft-b'] as const;

interface Numbered {
  readonly number: number;
  readonly draft: Draft;
}

/** Keeps the draft in two slots by turns: whatever moment a crash strikes, one of them is whole. */
export class Drafts {
  public constructor(private readonly store: SealedStore) {}

  public async find(place: string): Promise<Draft | null> {
    return (await this.newest(place))?.draft ?? null;
  }

  public async keep(place: string, draft: Draft): Promise<void> {
    const number = ((await this.newest(place))?.number ?? 0) + 1;
    await this.store.keepText(place, slots[number % 2]!, encode({ number, draft }));
  }

  private async newest(place: string): Promise<Numbered | null> {
    const found = await Promise.all(slots.map(async (slot) => decode(await (await this.store.find(place, slot))?.text())));
    return found.reduce((a, b) => (a === null || (b !== null && b.number > a.number) ? b : a), null);
  }
}

function encode(numbered: Numbered): string {
  const body = JSON.stringify(numbered);
  return `${hex(sm3OfText(body))}\n${body}`;
}

function decode(text: string | undefined): Numbered | null {
  const [digest, body] = (text ?? '').split('\n');
  return body !== undefined && digest === hex(sm3OfText(body)) ? (JSON.parse(body) as Numbered) : null;
}
