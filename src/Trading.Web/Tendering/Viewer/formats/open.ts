// Chooses the reader for a file's format.
import { Sentence } from '../../../Client/pages/say';
import { PageColumn } from '../page-column';
import type { Format, Source } from '../source';
import type { View, ViewHost } from '../view';
import { openImage, openTiff } from './images';
import { openOfd } from './ofd';
import { openPdf, type PdfContext } from './pdf';
import { ScanLayer } from './scan-layer';
import { openFields, openText } from './text';
import { openWord } from './word';
import { Workbook } from './workbook';

export async function openView(format: Format, source: Source, host: ViewHost, context: PdfContext): Promise<View> {
  if (format === 'workbook') {
    return Workbook.open(source, host);
  }

  const readers = { docx: openWord, ofd: openOfd, image: openImage, tiff: openTiff, text: openText, fields: openFields };
  const content = await (format === 'pdf' ? openPdf(source, context) : readers[format](source, host.element));
  if (!(content.pages >= 1 && content.pages <= 10_000)) {
    throw new Sentence('这份文件没有可读的页面，或超过 10,000 页。', 'This file has no readable pages, or more than 10,000.');
  }

  return new PageColumn(host, content, new ScanLayer(source));
}
