// Receipts of every kind as people keep them: of bids, of offers and of any other act, one a file or many below each other.
import { sameBytes, utf8 } from '../primitives/bytes';
import type { PublicKey } from '../primitives/sm2';
import { sm3, type Digest } from '../primitives/sm3';
import { readOffer as readOfferText, type OfferRecord } from '../records/auctions';
import { readActReceipt, readOfferReceipt } from '../records/kept';
import type { RecordSubject } from '../records/manifest';
import { LogProof, NoteKey, proof_line, SignedNote, type NoteFault } from './note';
import { blindedLeaf, Receipt, receipt_key_name } from './receipt';

/** The name under which the centre signs offers together. */
const offers_key_name = 'offers';

/** The name under which the centre binds a withdrawal's receipt to its bidder and lot. */
const withdrawal_key_name = 'withdrawal';

/** The name of the line in which an offer's receipt carries the offer. */
const offer_line_name = 'offer-text';

export interface KeptReceipt {
  /** Of what it is, as a record's manifest says it. */
  readonly subject: RecordSubject;
  readonly id: string;
  readonly received: Date;
  /** Digest of the recorded event; null of an offer that was refused. */
  readonly event: Digest | null;
  /** What unblinds the event's leaf; null where the receipt does not say it. */
  readonly leafSalt: Digest | null;
  /** Digest of the signed offer, or of the sealed file that holds one; null of anything else. */
  readonly offer: Digest | null;
  /** The receipt of a bid; null of anything else. */
  readonly bid: Receipt | null;
  /** Null if the centre signed it, else the cause. */
  readonly check: (centre: PublicKey) => NoteFault | null;
  /** Null if the log has its leaf, as far as the receipt says so. */
  readonly checkProof: (log: NoteKey) => NoteFault | null;
  /** The offer that the receipt carries; absent if it carries none. */
  readonly stated?: OfferRecord;
  /** Whether the centre issued it for this bidder's withdrawal from this lot; absent for a bid or an offer. */
  readonly isWithdrawalOf?: (lot: string, bidder: string, centre: PublicKey) => boolean;
}

const kinds: readonly (readonly [firstLine: string, read: (text: string) => KeptReceipt])[] =
  [['receipt/1 SM', readBid], ['offer-receipt/1 SM', readOffer], ['act-receipt/1 SM', readAct]];

/** Reads each, in their order; throws where it is none. Line ends and a byte order mark that an editor put in are left out. */
export function readReceipts(text: string): readonly KeptReceipt[] {
  const lines = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n').split('\n');
  const starts = lines.flatMap((line, at) => (kinds.some(([first]) => first === line) ? [at] : []));
  if (starts.length === 0 || lines.slice(0, starts[0]).some((line) => line !== '')) {
    throw new TypeError(`a receipt begins with the line ${kinds.map(([first]) => first).join(' or ')}`);
  }

  return starts.map((from, i) => {
    const one = `${lines.slice(from, starts[i + 1]).join('\n').replace(/\n+$/, '')}\n`;
    return kinds.find(([first]) => first === lines[from])![1](one);
  });
}

function readBid(text: string): KeptReceipt {
  const bid = Receipt.parse(text);
  const { record: { tender, eventSm3, leafSalt, received } } = bid;
  return {
    subject: 'tender', id: tender, received, event: eventSm3, leafSalt, offer: null, bid,
    check: (centre) => bid.check(centre, null), checkProof: (log) => bid.proof?.check(bid.leafEntry, log) ?? null,
  };
}

/** Offers that were answered together share a signature over the root of their batch. */
function readOffer(text: string): KeptReceipt {
  const parting = text.indexOf(`\n\n${proof_line}\n`);
  const body = text.slice(0, parting + 1);
  const [record, proof] = [readOfferReceipt(body), LogProof.parse(text.slice(parting + 2))];
  const stated = proof.note.linesNamed(offer_line_name).find((line) => sameBytes(sm3(line), record.offer));
  return {
    ...(stated === undefined ? {} : { stated: readOfferText(new TextDecoder().decode(stated)) }),
    subject: 'auction', id: record.auction, received: record.received, event: record.event, leafSalt: null, offer: record.offer, bid: null,
    check: (centre) => proof.check(sm3(utf8(body)), new NoteKey(offers_key_name, centre)), checkProof: () => null,
  };
}

function readAct(text: string): KeptReceipt {
  const parting = text.indexOf(`\n\n${proof_line}\n`);
  const note = SignedNote.parse(parting < 0 ? text : text.slice(0, parting + 1));
  const proof = parting < 0 ? null : LogProof.parse(text.slice(parting + 2));
  const record = readActReceipt(note.text);
  return {
    ...record, offer: null, bid: null,
    check: (centre) => note.check(new NoteKey(receipt_key_name, centre)),
    checkProof: (log) => proof?.check(blindedLeaf(record.leafSalt, record.event), log) ?? null,
    isWithdrawalOf: (lot, bidder, centre) => SignedNote
      .parse(`withdrawn-by/1 SM\nlot ${lot}\nbidder ${bidder}\n${note.toString()}`)
      .check(new NoteKey(withdrawal_key_name, centre)) === null,
  };
}
