// Tabler has five times the rules that the pages use, and a browser reads all of them anew with each page. Those stay whose
// names stand anywhere in the sources: class names are written out there, never put together. Our own style stays whole.
import { readFile } from 'node:fs/promises';
import { PurgeCSS } from 'purgecss';

const sources = ['**/*.cshtml', '**/*Tag.cs', '**/*.{ts,html}'];

const others = ['node_modules/**', 'Assembly/**', 'Lint/**', 'wwwroot/**'];

/** A plugin of esbuild. */
export const usedStyles = {
  name: 'used-styles',
  setup(build) {
    build.onLoad({ filter: /@tabler\/core\/.+\.css$/ }, async ({ path }) => {
      // Unused custom properties double the time of a style recalculation. Our own sheets come first, so that the properties
      // they read count as used.
      const sheets = await new PurgeCSS().purge({
        content: sources,
        skippedContentGlobs: others,
        css: ['**/*.css', { raw: await readFile(path, 'utf8') }],
        variables: true,
        defaultExtractor: (source) => source.match(/[\w-]+/g) ?? [],
      });
      return { contents: sheets.at(-1).css, loader: 'css' };
    });
  },
};
