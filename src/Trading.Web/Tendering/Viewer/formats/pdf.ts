// Draws PDF pages with pdf.js. Forms and seals are only painted: no links, attachments or scripts are loaded.
import { unzipSync } from 'fflate';
import { getDocument, PDFWorker, type PDFDocumentProxy, type PDFPageProxy, Util } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { make } from '../elements';
import type { Asset } from '../sandbox/protocol';
import { passwordProtected, type Source } from '../source';
import type { Bookmark, PagedDocument } from '../view';
import { PdfRanges } from './pdf-ranges';
import { textLayer, type TextRun } from './text-layer';

export interface PdfContext {
  readonly asset: (name: Asset) => Promise<ArrayBuffer>;
  /** Reports a failed request, which pdf.js would otherwise wait for or draw around. */
  readonly fail: (failure: unknown) => void;
}

type Outline = NonNullable<Awaited<ReturnType<PDFDocumentProxy['getOutline']>>>;

const pixelsPerPoint = 96 / 72;
const maximumPixels = 16_000_000;
const firstBytes = 1 << 20;

export async function openPdf(source: Source, context: PdfContext): Promise<PagedDocument> {
  const [worker, { data, length }] = await Promise.all([startWorker(context), source.bytes(`0-${firstBytes - 1}`)]);
  const task = getDocument({
    ...length <= firstBytes ? { data } : { range: new PdfRanges(length, new Uint8Array(data), source, context.fail) },
    worker, rangeChunkSize: 1 << 14, disableAutoFetch: true, disableStream: true, enableXfa: false, verbosity: 0,
    BinaryDataFactory: bundledData(context),
  });
  const pdf = await task.promise.catch((failure: unknown) => {
    throw (failure as Error).name === 'PasswordException' ? passwordProtected() : failure;
  });
  return {
    pages: pdf.numPages,
    text: async (number) => (await runsOf(await pdf.getPage(number))).map(({ text }) => text).join(''),
    bookmarks: async () => bookmarksOf(pdf, await pdf.getOutline(), 0),
    async draw(number, scaleOf) {
      const page = await pdf.getPage(number);
      const { width, height } = page.getViewport({ scale: pixelsPerPoint });
      const density = Math.min(scaleOf(width, height) * Math.max(1.5, window.devicePixelRatio), Math.sqrt(maximumPixels / width / height));
      const viewport = page.getViewport({ scale: pixelsPerPoint * density });
      const canvas = make('canvas', { width: String(Math.ceil(viewport.width)), height: String(Math.ceil(viewport.height)) });
      const [, runs] = await Promise.all([page.render({ canvas, viewport }).promise, runsOf(page).catch(() => [])]);
      page.cleanup();
      return { element: make('div', {}, canvas, textLayer(runs)), width, height };
    },
  };
}

/** The worker ends with the file's frame, so one that hangs cannot block the next file. */
async function startWorker({ asset }: PdfContext): Promise<PDFWorker> {
  const port = new Worker(URL.createObjectURL(new Blob([await asset('pdfWorker')], { type: 'text/javascript' })));
  return PDFWorker.create({ port, verbosity: 0 });
}

/** Supplies CMaps, fonts and decoders from one archive, which is fetched when a file first needs it. */
function bundledData({ asset, fail }: PdfContext): object {
  let archive: Promise<ArrayBuffer> | undefined;
  return class {
    public async fetch({ filename }: { filename: string }): Promise<Uint8Array> {
      archive ??= asset('pdfData');
      archive.catch(fail);
      const [file] = Object.values(unzipSync(new Uint8Array(await archive), { filter: ({ name }) => name.endsWith(`/${filename}`) }));
      if (file === undefined) {
        throw new Error(`${filename} is not bundled.`);
      }

      return file;
    }
  };
}

async function runsOf(page: PDFPageProxy): Promise<TextRun[]> {
  const { transform } = page.getViewport({ scale: pixelsPerPoint });
  return (await page.getTextContent()).items.flatMap((item) => {
    if (!('str' in item) || item.str === '') {
      return [];
    }

    const matrix = Util.transform(Util.transform(transform, item.transform), [1, 0, 0, -1, 0, 0]) as number[];
    return [{ text: item.str, matrix, width: item.width / Math.hypot(...(item.transform as number[]).slice(0, 2)) }];
  });
}

function bookmarksOf(pdf: PDFDocumentProxy, outline: Outline | null, depth: number): Bookmark[] {
  return (outline ?? []).flatMap(({ title, dest, items }) => {
    const children = bookmarksOf(pdf, items as Outline, depth + 1);
    const page = async (): Promise<number> => {
      const [target] = ((typeof dest === 'string' ? await pdf.getDestination(dest) : dest) ?? []) as (number | { num: number; gen: number })[];
      return target === undefined ? children[0]?.page() ?? 0 : 1 + (typeof target === 'number' ? target : await pdf.getPageIndex(target));
    };
    return [{ title, depth, page: () => page().catch(() => 0) }, ...children];
  });
}
