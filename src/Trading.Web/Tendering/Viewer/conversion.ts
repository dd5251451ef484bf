// Chooses between a Word file and the PDF that the server converts it to.
import { say } from '../../Client/pages/say';
import { type Format, Source, type ViewerFile } from './source';

export interface Rendition {
  readonly format: Format;
  readonly source: Source;
  readonly note: string;
  readonly warning?: string;
}

/** See FigureComparison.cs. */
interface FigureComparison {
  readonly isCompared: boolean;
  readonly missingCount: number;
  readonly examples: readonly string[];
}

/** If the conversion of a .docx file fails, the browser lays it out instead. */
export async function renditionOf({ format, converted }: ViewerFile, source: Source): Promise<Rendition> {
  if (format !== 'doc' && converted !== true) {
    return { format: format ?? 'text', source, note: '' };
  }

  const pdf = new Source((handler, query) => source.request(handler === 'Bytes' ? 'Pdf' : handler, query), source.signal);
  try {
    await pdf.bytes('0-0');
    return {
      format: 'pdf', source: pdf, warning: figureWarning(await source.json<FigureComparison>('Figures').catch(() => null)),
      note: say('已转换为 PDF 显示，分页和字体可能与原件不同。', 'Converted to PDF. Page breaks and fonts may differ from the original.'),
    };
  } catch (failure) {
    if (format !== 'docx') {
      throw failure;
    }

    return { format, source, note: say('未能转换为 PDF。', 'The conversion to PDF failed. ') };
  }
}

function figureWarning(figures: FigureComparison | null): string {
  if (figures?.isCompared !== true) {
    return say(
      '未能与原件核对数字：合计等公式的结果和日期可能已被重新计算，请以原件为准。',
      'The figures could not be compared with the original. Totals, other formulas and dates may have been recalculated. Consult the original. ');
  }

  const { missingCount, examples } = figures;
  return missingCount === 0 ? '' : say(
    `原件中有 ${missingCount} 个数字在这里缺失或不同（如 ${examples.join('、')}），请以原件为准。`,
    `${missingCount} of the original’s figures are missing or different here (such as ${examples.join('; ')}). Consult the original. `);
}
