// Lists the words of the pages and scripts that also occur in a style sheet. Nothing else in a page affects the bundle.
import { readFileSync } from 'node:fs';
import { sourceFiles } from './source-files.mjs';

const tabler = 'node_modules/@tabler/core/dist/css/tabler.min.css';

export const wordsOf = (text) => text.match(/[\w-]+/g) ?? [];

export const ownSheets = () => sourceFiles(/\.css$/);

/** Returns the names in order, one on each line. */
export function usedStyleNames() {
  const wordsIn = (files) => new Set(files.flatMap((file) => wordsOf(readFileSync(file, 'utf8'))));
  const styled = wordsIn([tabler, ...ownSheets()]);
  const sources = sourceFiles(/(\.cshtml|Tag\.cs|\.ts|\.html)$/).filter((file) => !file.startsWith('Assembly'));
  return [...wordsIn(sources)].filter((word) => styled.has(word)).sort().join('\n');
}
