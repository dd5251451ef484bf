// Tabler has five times the rules that the pages use, and a browser reads all of them anew with each page. Those stay whose
// names stand anywhere in the sources: class names are written out there, never put together. Our own style stays whole.
import { readFile } from 'node:fs/promises';
import { PurgeCSS } from 'purgecss';
import { rememberLast } from './remember-last.mjs';
import { ownSheets, usedStyleNames, wordsOf } from './style-names.mjs';

const purge = rememberLast(async (names, ...sheets) => {
  const purged = await new PurgeCSS().purge({
    content: [{ raw: names, extension: 'txt' }],
    css: sheets.map((raw) => ({ raw })),
    variables: true,
    defaultExtractor: wordsOf,
  });
  return purged.at(-1).css;
});

/** A plugin of esbuild. */
export const usedStyles = {
  name: 'used-styles',
  setup(build) {
    build.onLoad({ filter: /@tabler\/core\/.+\.css$/ }, async ({ path }) => {
      // Unused custom properties double the time of a style recalculation. Our own sheets come first, so that the properties
      // they read count as used.
      const sheets = await Promise.all([...ownSheets(), path].map((sheet) => readFile(sheet, 'utf8')));
      return { contents: await purge(usedStyleNames(), ...sheets), loader: 'css' };
    });
  },
};
