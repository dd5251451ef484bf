// Reads the text of a bid's files on the bidder's machine, page by page.
import { withoutRadicals } from '../../../Client/pages/radicals';
import type { PdfReader } from '../blind-papers';
import { hasSeal } from '../forms/seal-search';
import { entriesOf, isLitter, unpack, type Entry } from '../zip-entries';

export interface BidText {
  readonly part: string;
  readonly path: string;
  /** Without white space. A Word or text file is one page. */
  readonly pages: readonly string[];
  readonly hasPages: boolean;
  /** False if the file, or one of its pages, gave no text: a scan, another format, or a file past a limit. */
  readonly isComplete: boolean;
  /** Null if the file was not examined for an electronic seal. */
  readonly isSealed: boolean | null;
}

const [most_files, most_bytes, most_characters] = [200, 128 << 20, 5_000_000];

/** A scan often carries a header or a page number as text. */
const least_page_characters = 20;

export class BidTexts {
  private known = new Map<string, BidText>();

  public constructor(private readonly readPdf: PdfReader) {}

  /** A file that was read before, and is unchanged, is not read again. */
  public async read(parts: readonly { readonly part: string; readonly file: Blob | null }[]): Promise<readonly BidText[]> {
    const found = new Map<string, BidText>();
    let characters = 0;
    for (const { part, file } of parts) {
      const entries = file === null ? [] : await entriesOf(file).catch(() => null);
      if (entries === null) {
        found.set(part, unread(part, part));
      }

      for (const entry of (entries ?? []).filter(({ name }) => !isLitter(name))) {
        const key = `${part}:${entry.name}:${entry.size}:${entry.checksum}`;
        const hasRoom = found.size < most_files && characters < most_characters;
        const text = this.known.get(key) ?? (hasRoom && file !== null ? await this.readFile(part, file, entry) : unread(part, entry.name));
        characters += text.pages.reduce((sum, { length }) => sum + length, 0);
        found.set(key, text);
      }
    }

    this.known = new Map([...found].filter(([, { pages }]) => pages.length > 0));
    return [...found.values()];
  }

  private async readFile(part: string, zip: Blob, entry: Entry): Promise<BidText> {
    const hasPages = /\.pdf$/i.test(entry.name);
    const { texts, hasPictures } = await this.contentOf(zip, entry).catch(() => ({ texts: [], hasPictures: false }));
    const pages = texts.map(plain);
    const isComplete = pages.length > 0 && !hasPictures && pages.every(({ length }) => length >= (hasPages ? least_page_characters : 1));
    const isSealed = /\.(?:pdf|ofd)$/i.test(entry.name) ? await hasSeal(zip, entry).catch(() => null) : false;
    return { part, path: entry.name, pages, hasPages, isComplete, isSealed };
  }

  private async contentOf(zip: Blob, entry: Entry): Promise<{ readonly texts: readonly string[]; readonly hasPictures: boolean }> {
    const kind = /\.(pdf|docx|txt)$/i.exec(entry.name)?.[1]?.toLowerCase();
    if (kind === undefined) {
      return { texts: [], hasPictures: false };
    }

    const content = new Blob([await unpack(zip, entry, most_bytes)]);
    if (kind !== 'docx') {
      const texts = kind === 'pdf' ? await this.readPdf(content) : [new TextDecoder('utf-8', { fatal: true }).decode(await content.arrayBuffer())];
      return { texts, hasPictures: false };
    }

    const inner = await entriesOf(content);
    const body = inner.find(({ name }) => name === 'word/document.xml');
    const xml = body === undefined ? '' : new TextDecoder().decode(await unpack(content, body, most_bytes));
    return { texts: [xml.replaceAll(/<[^<>]*>/g, '')], hasPictures: inner.some(({ name }) => name.startsWith('word/media/')) };
  }
}

export function plain(text: string): string {
  return withoutRadicals(text).normalize('NFKC').replaceAll(/\s/g, '');
}

function unread(part: string, path: string): BidText {
  return { part, path, pages: [], hasPages: false, isComplete: false, isSealed: null };
}
