// A record's zip, read strictly and piece by piece, as the tool reads it: plain relative paths, no path twice, sizes as declared
// and within limits. Nothing is unpacked before the whole directory was judged.
import { inflate } from '../../browsers/inflate';
import { fromAscii, fromUtf8, type Bytes } from '../primitives/bytes';
import { Sm3, type Digest } from '../primitives/sm3';
import { CheckEnds, CheckFault, expect, found } from './finding';

/** What a record may hold: the tool's limits, far above a real tender. */
export const archiveLimits = {
  files: 60_000,
  /** Bytes of one file, unpacked. */
  file: 4 * 1024 ** 3,
  /** Bytes of all files together, unpacked. */
  total: 256 * 1024 ** 3,
  /** Bytes of a file that is read into memory. */
  text: 64 * 1024 ** 2,
  /** Bytes of the zip's directory. */
  directory: 16 * 1024 ** 2,
  /** How many times larger a file may be unpacked than packed. */
  ratio: 1_100,
  /** Bytes of a packed file that is unpacked here to be read more than once; the centre packs no sealed file. */
  unpacked: 256 * 1024 ** 2,
} as const;

interface Entry {
  readonly path: string;
  readonly isPacked: boolean;
  readonly packed: number;
  readonly size: number;
  /** Where its own header begins. */
  readonly at: number;
}

const end_mark = 0x06054b50;
const end64_mark = 0x06064b50;
const locator64_mark = 0x07064b50;
const entry_mark = 0x02014b50;
const local_mark = 0x04034b50;
const end_size = 22;
const locator64_size = 20;
const end64_size = 56;
const entry_size = 46;
const local_size = 30;
const full = 0xffff_ffff;

export class RecordArchive {
  private readonly digests = new Map<string, Promise<Digest>>();

  private constructor(private readonly file: Blob, private readonly entries: ReadonlyMap<string, Entry>) {}

  /** Reads the directory; throws a {@link CheckFault} that names the limit or the file. */
  public static async open(file: Blob): Promise<RecordArchive> {
    const { files, size, at } = await findDirectory(file);
    refuse(files > archiveLimits.files, `档案里的文件超过 ${archiveLimits.files} 个`, `more than ${archiveLimits.files} files`);
    refuse(size > archiveLimits.directory, '档案的目录太大', `a directory of more than ${archiveLimits.directory} bytes`);
    refuse(at + size > file.size, 'zip 的目录指向文件之外', 'the directory points beyond the end');
    const directory = new Uint8Array(await file.slice(at, at + size).arrayBuffer());
    return new RecordArchive(file, index(readEntries(directory, files), file.size));
  }

  public get paths(): readonly string[] {
    return [...this.entries.keys()];
  }

  /** Bytes of all files together, unpacked. */
  public get size(): number {
    return [...this.entries.values()].reduce((sum, { size }) => sum + size, 0);
  }

  public has(path: string): boolean {
    return this.entries.has(path);
  }

  /** The declared size in bytes; reading finds out whether it is true. */
  public sizeOf(path: string): number {
    return this.entry(path).size;
  }

  /** SM3 of a file, computed once. */
  public digest(path: string, progress?: (bytes: number) => void): Promise<Digest> {
    const known = this.digests.get(path) ?? this.computeDigest(path, progress);
    this.digests.set(path, known);
    return known;
  }

  /** A file that belongs into memory. */
  public async bytes(path: string, most: number = archiveLimits.text): Promise<Bytes> {
    const size = this.sizeOf(path);
    refuse(size > most, `${path} 超过 ${most} 字节`, `${path} is larger than ${most} bytes`);
    const whole = new Uint8Array(size);
    let at = 0;
    for await (const piece of this.pieces(path)) {
      whole.set(piece, at);
      at += piece.length;
    }

    return whole;
  }

  /** The text of a file, as strict UTF-8. */
  public async text(path: string, most?: number): Promise<string> {
    return fromUtf8(await this.bytes(path, most));
  }

  /** A file that can be read at any place: a piece of the zip itself, where it was not packed. */
  public async blob(path: string): Promise<Blob> {
    const entry = this.entry(path);
    if (!entry.isPacked) {
      return this.stored(entry);
    }

    if (entry.size > archiveLimits.unpacked) {
      throw new CheckEnds(found(
        'tool', `${path} 被重新压缩过，浏览器里放不下；请用原来下载的文件`, `${path} was recompressed and is too large for a browser; use the file as it was downloaded`));
    }

    const pieces: Bytes[] = [];
    for await (const piece of this.pieces(path)) {
      pieces.push(piece);
    }

    return new Blob(pieces);
  }

  /** The bytes of a file one after another; an error ends them where it is not of the size it says. */
  public async *pieces(path: string): AsyncGenerator<Bytes, void> {
    const entry = this.entry(path);
    const stored = await this.stored(entry);
    const reader = (entry.isPacked ? inflate(stored, 'deflate-raw') : stored.stream()).getReader();
    let left = entry.size;
    try {
      for (let next = await reader.read(); !next.done; next = await reader.read()) {
        left -= next.value.length;
        refuse(left < 0, `${path} 比声明的长`, `${path} is longer than its declared size`);
        yield next.value;
      }
    } finally {
      await reader.cancel().catch(() => undefined);
    }

    refuse(left > 0, `${path} 比声明的短`, `${path} is shorter than its declared size`);
  }

  private async computeDigest(path: string, progress?: (bytes: number) => void): Promise<Digest> {
    const hasher = new Sm3();
    for await (const piece of this.pieces(path)) {
      hasher.append(piece);
      progress?.(piece.length);
    }

    return hasher.finish();
  }

  /** The bytes as they lie in the zip. */
  private async stored({ at, packed, path }: Entry): Promise<Blob> {
    const head = new DataView(await this.file.slice(at, at + local_size).arrayBuffer());
    refuse(head.byteLength < local_size || head.getUint32(0, true) !== local_mark, `${path} 不在目录所指的位置`, `${path} is not where the directory says`);
    const from = at + local_size + head.getUint16(26, true) + head.getUint16(28, true);
    refuse(from + packed > this.file.size, `${path} 超出 zip 的末尾`, `${path} goes beyond the end of the zip`);
    return this.file.slice(from, from + packed);
  }

  private entry(path: string): Entry {
    const entry = this.entries.get(path);
    expect(entry !== undefined, `档案里没有 ${path}`, `the archive has no ${path}`);
    return entry;
  }
}

function refuse(isWrong: boolean, chinese: string, english: string): void {
  if (isWrong) {
    throw new CheckFault(chinese, english);
  }
}

/** The end of a zip says where its directory lies; that of a large one says so in a longer form. */
async function findDirectory(file: Blob): Promise<{ files: number; size: number; at: number }> {
  const from = Math.max(0, file.size - end_size - 0xffff);
  const tail = new DataView(await file.slice(from).arrayBuffer());
  let at = tail.byteLength - end_size;
  while (at >= 0 && tail.getUint32(at, true) !== end_mark) {
    at--;
  }

  refuse(at < 0, '这不是 zip 文件，或者没有下载完整', 'the file is not a zip, or is incomplete');
  const locator = at - locator64_size;
  if (locator < 0 || tail.getUint32(locator, true) !== locator64_mark) {
    return { files: tail.getUint16(at + 10, true), size: tail.getUint32(at + 12, true), at: tail.getUint32(at + 16, true) };
  }

  const place = Number(tail.getBigUint64(locator + 8, true));
  refuse(place + end64_size > file.size, 'zip 的末尾指向文件之外', 'the zip points beyond its end');
  const end = new DataView(await file.slice(place, place + end64_size).arrayBuffer());
  refuse(end.getUint32(0, true) !== end64_mark, 'zip 的末尾指错了位置', 'the zip\'s end record is not at the declared position');
  return { files: Number(end.getBigUint64(32, true)), size: Number(end.getBigUint64(40, true)), at: Number(end.getBigUint64(48, true)) };
}

function* readEntries(directory: Bytes, files: number): Generator<Entry, void> {
  const view = new DataView(directory.buffer, directory.byteOffset, directory.length);
  let at = 0;
  for (let count = 0; count < files; count++) {
    refuse(at + entry_size > directory.length || view.getUint32(at, true) !== entry_mark, 'zip 的目录是坏的', 'the directory is malformed');
    const [name, extra, comment] = [28, 30, 32].map((offset) => view.getUint16(at + offset, true)) as [number, number, number];
    const end = at + entry_size + name + extra + comment;
    refuse(end > directory.length, 'zip 的目录是坏的', 'the directory is malformed');
    const path = fromAscii(directory.subarray(at + entry_size, at + entry_size + name));
    refuse(!isPlainPath(path.replace(/\/$/, '')), '档案里有不是普通相对路径的文件名', 'a path is not a plain relative path');
    const method = view.getUint16(at + 10, true);
    refuse((view.getUint16(at + 8, true) & 1) !== 0 || (method !== 0 && method !== 8), `${path} 的压缩方式不认识`, `${path} is encrypted or uses an unsupported compression method`);
    const more = extraSizes(new DataView(directory.buffer, directory.byteOffset + at + entry_size + name, extra));
    // The longer form holds only the numbers that do not fit the shorter one, in this order.
    const [size, packed, place] = [24, 20, 42].map((offset) => {
      const short = view.getUint32(at + offset, true);
      return short === full ? more.shift() ?? short : short;
    }) as [number, number, number];
    yield { path, isPacked: method === 8, packed, size, at: place };
    at = end;
  }

  refuse(at !== directory.length, 'zip 的目录里还有别的东西', 'the zip\'s directory contains extra data');
}

function extraSizes(extra: DataView): number[] {
  for (let at = 0; at + 4 <= extra.byteLength;) {
    const size = extra.getUint16(at + 2, true);
    if (extra.getUint16(at, true) === 1 && at + 4 + size <= extra.byteLength) {
      return Array.from({ length: Math.floor(size / 8) }, (_, i) => Number(extra.getBigUint64(at + 4 + 8 * i, true)));
    }

    at += 4 + size;
  }

  return [];
}

function index(entries: Iterable<Entry>, zipSize: number): ReadonlyMap<string, Entry> {
  const files = new Map<string, Entry>();
  let [total, left] = [0, zipSize];
  for (const entry of entries) {
    const { path, packed, size, isPacked } = entry;
    if (path.endsWith('/')) {
      // Programs write such an entry for a folder when somebody packs a record again: it names no file.
      refuse(size > 0, `${path} 是文件夹，却有内容`, `${path} is a folder entry, but has content`);
      continue;
    }

    refuse(size > archiveLimits.file, `${path} 太大`, `${path} is larger than ${archiveLimits.file} bytes`);
    refuse(
      size > Math.max(packed, 64) * archiveLimits.ratio || (!isPacked && packed !== size), `${path} 声明的大小不可信`,
      `${path} unpacks to more than ${archiveLimits.ratio} times its size`);
    total += size;
    left -= packed;
    refuse(total > archiveLimits.total, '档案解开后太大', `it unpacks to more than ${archiveLimits.total} bytes`);
    refuse(left < 0, '档案里的文件互相重叠', 'the files overlap: together they are longer than the zip');
    refuse(files.has(path), `${path} 在档案里出现两次`, `${path} appears twice in the archive`);
    files.set(path, entry);
  }

  return withoutTopFolder(files);
}

/** Who packs the folder into which a record was unpacked puts its name before every path. */
function withoutTopFolder(files: ReadonlyMap<string, Entry>): ReadonlyMap<string, Entry> {
  const paths = [...files.keys()];
  const top = paths.find((path) => path.endsWith('/record.txt'))?.slice(0, -'record.txt'.length);
  return top !== undefined && paths.every((path) => path.startsWith(top))
    ? new Map([...files].map(([path, entry]) => [path.slice(top.length), entry])) : files;
}

function isPlainPath(path: string): boolean {
  return path.length > 0 && path.length <= 300 && /^[A-Za-z0-9._/-]+$/.test(path)
    && path.split('/').every((segment) => !['', '.', '..'].includes(segment));
}
