// The files of a zip on the bidder's disk, by its directory: only what is asked for is read.
import { inflate } from '../../Client/browsers/inflate';
import type { Bytes } from '../../Client/proofs/primitives/bytes';

export interface Entry {
  readonly name: string;
  readonly method: number;
  readonly packed: number;
  readonly size: number;
  readonly at: number;
  /** Whether it needs a password. */
  readonly isLocked: boolean;
}

/** What stands in a field whose value is in the long form (Zip64). */
const elsewhere = 0xffffffff;

/** Throws where it is no zip. */
export async function entriesOf(file: Blob): Promise<readonly Entry[]> {
  const { count, size, place } = await directoryOf(file);
  const directory = new Uint8Array(await file.slice(place, place + size).arrayBuffer());
  const view = new DataView(directory.buffer);
  const found: (Omit<Entry, 'name'> & { readonly bytes: Uint8Array; readonly isUtf8: boolean })[] = [];
  for (let at = 0, i = 0; i < count; i++) {
    const [flags, length, extra] = [view.getUint16(at + 8, true), view.getUint16(at + 28, true), view.getUint16(at + 30, true)];
    const long = longFields(view, at + 46 + length, extra);
    const field = (offset: number): number => (view.getUint32(at + offset, true) === elsewhere ? long.shift() ?? elsewhere : view.getUint32(at + offset, true));
    // In the order in which the long form has them.
    found.push({
      size: field(24), packed: field(20), at: field(42), method: view.getUint16(at + 10, true),
      bytes: directory.subarray(at + 46, at + 46 + length), isUtf8: (flags & 0x800) !== 0, isLocked: (flags & 1) !== 0,
    });
    at += 46 + length + extra + view.getUint16(at + 32, true);
  }

  const unsaid = decoderOf(found.filter(({ isUtf8 }) => !isUtf8).map(({ bytes }) => bytes));
  return found.map(({ bytes, isUtf8, ...entry }) => (
    { ...entry, name: (isUtf8 ? new TextDecoder() : unsaid).decode(bytes).replaceAll('\\', '/') }));
}

/** Throws where it is longer than `most` bytes. */
export async function unpack(file: Blob, entry: Entry, most: number): Promise<ArrayBuffer> {
  if (entry.size > most) {
    throw new RangeError('Too long to be looked at.');
  }

  return beginningOf(file, entry, entry.size);
}

/** So many bytes at most, whatever the directory claims. */
export async function beginningOf(file: Blob, { at, packed, method }: Entry, most: number): Promise<ArrayBuffer> {
  const head = new DataView(await file.slice(at, at + 30).arrayBuffer());
  const from = at + 30 + head.getUint16(26, true) + head.getUint16(28, true);
  const stored = file.slice(from, from + packed);
  if (method === 0) {
    return stored.slice(0, most).arrayBuffer();
  }

  const reader = inflate(stored, 'deflate-raw').getReader();
  const chunks: Bytes[] = [];
  for (let length = 0; length < most;) {
    const { done, value } = await reader.read();
    if (done) {
      break;
    }

    chunks.push(value);
    length += value.length;
  }

  await reader.cancel();
  return new Blob(chunks).slice(0, most).arrayBuffer();
}

async function directoryOf(file: Blob): Promise<{ readonly count: number; readonly size: number; readonly place: number }> {
  const tail = new DataView(await file.slice(Math.max(0, file.size - 42 - 0xffff)).arrayBuffer());
  let end = tail.byteLength - 22;
  while (tail.getUint32(end, true) !== 0x06054b50) {
    end--;
  }

  if (end < 20 || tail.getUint32(end - 20, true) !== 0x07064b50) {
    return { count: tail.getUint16(end + 10, true), size: tail.getUint32(end + 12, true), place: tail.getUint32(end + 16, true) };
  }

  const at = eight(tail, end - 12);
  const long = new DataView(await file.slice(at, at + 56).arrayBuffer());
  return { count: eight(long, 32), size: eight(long, 40), place: eight(long, 48) };
}

function longFields(view: DataView, from: number, length: number): number[] {
  for (let at = from; at + 4 <= from + length; at += 4 + view.getUint16(at + 2, true)) {
    if (view.getUint16(at, true) === 1) {
      return Array.from({ length: view.getUint16(at + 2, true) >> 3 }, (_, i) => eight(view, at + 4 + 8 * i));
    }
  }

  return [];
}

function eight(view: DataView, at: number): number {
  return Number(view.getBigUint64(at, true));
}

/** Names that do not say so may be UTF-8 or GBK; Chinese takes three bytes in the one, and two in the other. */
function decoderOf(names: readonly Uint8Array[]): TextDecoder {
  try {
    const decoded = names.map((name) => new TextDecoder('utf-8', { fatal: true }).decode(name));
    const isUtf8 = decoded.every((name) => !/[^\0-\x7f]/.test(name)) || decoded.some((name) => /[\u2e80-\uffff]/.test(name))
      || decoded.every((name) => !/(?<![A-Za-z])[^\0-\x7f](?![A-Za-z])/.test(name));
    return new TextDecoder(isUtf8 ? 'utf-8' : 'gb18030');
  } catch {
    return new TextDecoder('gb18030');
  }
}

export const manifest_name = '投标文件.json';

export function isLitter(path: string): boolean {
  const name = path.slice(path.lastIndexOf('/') + 1);
  return name === '' || path === manifest_name
    || path.startsWith('__MACOSX/') || name.startsWith('._') || name.startsWith('~$') || ['.DS_Store', 'Thumbs.db', 'desktop.ini'].includes(name);
}
