// What the seal worker does: seals a part into the store, takes in files sealed elsewhere, finds what an earlier page left,
// seals again to compare.
import { Certificate } from '../../Client/proofs/certificates/certificate';
import { hex, sameBytes, type Bytes } from '../../Client/proofs/primitives/bytes';
import { systemEntropy } from '../../Client/proofs/primitives/entropy';
import { piecesOf } from '../../Client/proofs/primitives/pieces';
import { Sm3, sm3, type Digest } from '../../Client/proofs/primitives/sm3';
import { releaseMessage } from '../../Client/proofs/sealing/envelope';
import { HeaderFault, parseHeader } from '../../Client/proofs/sealing/header-parser';
import { limits, type SealPart, type SealRelease } from '../../Client/proofs/sealing/limits';
import { payloadLength } from '../../Client/proofs/sealing/payload';
import { drawPrintableSecret } from '../../Client/proofs/sealing/printable-secret';
import { drawSecrets, type SealRequest } from '../../Client/proofs/sealing/request';
import { readSealRecord, recordLock, writeEncryptedSealRecord, type RecordLock, type SealRecord } from '../../Client/proofs/sealing/seal-record';
import { seal } from '../../Client/proofs/sealing/sealer';
import { Drafts, placeOf, type Draft, type DraftPart } from './draft';
import { FallbackStore } from './fallback-store';
import { throttled, type Handlers } from '../../Client/sign/worker-link';
import type { SealedStore } from './store';

/** A {@link SealRequest} as it goes to another thread: certificates in DER. */
export interface SealOrder {
  readonly tender: string;
  readonly lot: string;
  readonly part: SealPart;
  readonly bidder: string;
  readonly version: number;
  readonly opening: Digest;
  readonly release: SealRelease;
  readonly threshold: number;
  readonly bidderCertificates: readonly Bytes[];
  readonly custodianCertificates: readonly Bytes[];
}

export interface SealedFile extends DraftPart {
  readonly file: Blob;
  readonly header: Bytes;
  /** SM3 of the bidder's message: what the own key must find in the header. */
  readonly messageSm3: Digest;
  readonly survivesReload: boolean;
}

export interface SealedPart extends SealedFile {
  /** The seal record under the pass phrase: the file the person keeps. */
  readonly record: string;
}

export interface TakenIn extends DraftPart {
  readonly file: Blob;
  readonly header: Bytes;
  readonly survivesReload: boolean;
}

export interface Found {
  readonly draft: Draft;
  /** In the order of the draft's parts. */
  readonly files: readonly Blob[];
}

export interface Progress {
  readonly done: number;
  readonly total: number;
}

export interface SealTasks {
  /** What an earlier page left, whole; damaged or of other sizes it is wiped and there is none. */
  find: { readonly input: { readonly place: string }; readonly progress: never; readonly output: Found | null };
  seal: {
    readonly input: { readonly place: string; readonly file: Blob; readonly order: SealOrder };
    readonly progress: Progress;
    readonly output: SealedFile;
  };
  /** What a pass phrase gives for the records of one bid. It takes as long as sealing 20 MB, and another worker may find it meanwhile. */
  lock: { readonly input: { readonly passphrase: string }; readonly progress: never; readonly output: RecordLock };
  /** The record of a file that was just sealed, once: it never leaves the worker but under a lock. */
  record: { readonly input: { readonly fileSm3: string; readonly lock: RecordLock }; readonly progress: never; readonly output: string };
  /** A file that was sealed elsewhere, copied into the store, so that its upload survives a reload as well. */
  takeIn: {
    readonly input: { readonly place: string; readonly file: Blob };
    readonly progress: Progress;
    readonly output: TakenIn;
  };
  keep: {
    readonly input: { readonly draft: Draft };
    readonly progress: never;
    readonly output: { readonly survivesReload: boolean };
  };
  wipe: { readonly input: { readonly place: string }; readonly progress: never; readonly output: null };
  /** Wipes what was sealed before a moment and never handed in. */
  tidy: { readonly input: { readonly before: string }; readonly progress: never; readonly output: number };
  /** SM3 of a file, hexadecimal. */
  digest: { readonly input: { readonly file: Blob }; readonly progress: Progress; readonly output: { readonly sm3: string } };
  /** Seals again from a record, keeps nothing, and gives both digests. */
  reseal: {
    readonly input: { readonly file: Blob; readonly record: string; readonly passphrase: string | null };
    readonly progress: Progress;
    readonly output: Resealed;
  };
}

export interface Resealed {
  /** Whether it was the very file that was sealed. */
  readonly isSameFile: boolean;
  readonly again: Digest;
  readonly expected: Digest;
  readonly part: SealPart;
  readonly tender: string;
  readonly lot: string;
  readonly version: number;
}

export class NotSealed extends Error {
  public override readonly name = 'NotSealed';
  public readonly fault: string;

  public constructor(fault: HeaderFault) {
    super(fault.message);
    this.fault = fault.headerCause;
  }
}

/** The handlers over a store that may still be opening. */
export function sealDesk(opening: Promise<SealedStore>): Handlers<SealTasks> {
  const records = new Map<string, SealRecord>();
  const stores = new FallbackStore(opening);
  return {
    find: ({ place }) => stores.use(async (store) => {
      const draft = await new Drafts(store).find(place);
      const files = await Promise.all((draft?.parts ?? []).map(({ name }) => store.find(place, name)));
      const isWhole = draft?.parts.every(({ fileSize }, i) => files[i]?.size === fileSize) === true;
      if (!isWhole) {
        // Broken off while it was sealed: not even its own bidder could use it.
        await store.wipe(place);
        return null;
      }

      return { draft, files: files.filter((file) => file !== null) };
    }),

    seal: async ({ place, file, order }, { progress }) => {
      const name = `${order.part}.bidseal`;
      const bytes = payloadLength(file.size) + limits.header;
      const { result: { record, header }, ...stored } = await stores.write({ place, name, bytes }, (write) => seal({
        request: requestOf(order), secrets: { ...drawSecrets(systemEntropy), b: drawPrintableSecret(systemEntropy) },
        file, write, progress: throttled(progress),
      }));
      records.set(hex(record.fileSm3), record);
      return {
        ...stored, part: order.part, name, fileSm3: hex(record.fileSm3), fileSize: record.fileSize,
        headerSm3: hex(header.headerDigest), header: header.bytes,
        messageSm3: sm3(releaseMessage('bidder', 0, record.secrets.b)),
      };
    },

    lock: ({ passphrase }) => Promise.resolve(recordLock(passphrase)),

    record: ({ fileSm3, lock }) => {
      const record = records.get(fileSm3);
      records.delete(fileSm3);
      return record === undefined ? Promise.reject(new Error('No such file was sealed here.')) : Promise.resolve(writeEncryptedSealRecord(record, lock));
    },

    takeIn: async ({ place, file }, { progress }) => {
      const header = parseHeader(new Uint8Array(await file.slice(0, limits.header).arrayBuffer()));
      if (header instanceof HeaderFault) {
        throw new NotSealed(header);
      }

      const name = `${header.meta.part}.bidseal`;
      const { result: fileSm3, ...stored } = await stores.write(
        { place, name, bytes: file.size }, (write) => copy(file, write, throttled(progress)));
      return {
        ...stored, part: header.meta.part, name, fileSm3: hex(fileSm3), fileSize: file.size,
        headerSm3: hex(header.headerDigest), header: header.bytes,
      };
    },

    keep: ({ draft }) => stores.use(async (store) => {
      await new Drafts(store).keep(placeOf(draft), draft);
      return { survivesReload: store.survivesReload };
    }),

    wipe: async ({ place }) => {
      records.clear();
      await stores.wipe(place);
      return null;
    },

    // Another bid's folder that cannot be removed must not hide this bid's draft.
    tidy: async ({ before }) => tidy(await opening, before).catch(() => 0),

    digest: async ({ file }, { progress }) => ({ sm3: hex(await copy(file, () => undefined, throttled(progress))) }),

    reseal: async ({ file, record: text, passphrase }, { progress }) => {
      const record = readSealRecord(text, passphrase);
      const { request } = record;
      const again = await seal({
        request, secrets: record.secrets, file, write: () => undefined, progress: throttled(progress),
      });
      return {
        isSameFile: file.size === record.length && sameBytes(again.record.digest, record.digest), again: again.record.fileSm3,
        expected: record.fileSm3, part: request.part, tender: request.tender, lot: request.lot, version: request.version,
      };
    },
  };
}

async function tidy(store: SealedStore, before: string): Promise<number> {
  const drafts = new Drafts(store);
  let wiped = 0;
  for (const place of await store.places()) {
    const draft = await drafts.find(place);
    if (draft !== null && draft.sealedAt < before) {
      await store.wipe(place);
      wiped++;
    }
  }

  return wiped;
}

function requestOf(order: SealOrder): SealRequest {
  return {
    ...order,
    bidderCertificates: order.bidderCertificates.map((der) => new Certificate(der)),
    custodianCertificates: order.custodianCertificates.map((der) => new Certificate(der)),
  };
}

async function copy(file: Blob, write: (piece: Bytes) => void, progress: (done: number, total: number) => void): Promise<Digest> {
  const hasher = new Sm3();
  let done = 0;
  for await (const piece of piecesOf([file], 1024 * 1024)) {
    hasher.append(piece);
    write(piece);
    done += piece.length;
    progress(done, file.size);
  }

  return hasher.finish();
}
