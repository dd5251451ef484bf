// `import bytes from 'assembly:machine'` is this folder compiled to WebAssembly: same sources, same bytes.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import asc from 'assemblyscript/asc';
import { rememberLast } from '../Client/remember-last.mjs';

const folder = fileURLToPath(new URL('.', import.meta.url));

const compileOnce = rememberLast(compile);

const sources = () => readdirSync(folder, { recursive: true })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => readFileSync(join(folder, name), 'utf8'));

/** A plugin of esbuild. */
export const assembly = {
  name: 'assembly',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^assembly:machine$/ }, ({ path }) => ({ path, namespace: 'assembly' }));
    onLoad({ filter: /.*/, namespace: 'assembly' }, async () => ({
      contents: await compileOnce(...sources()), loader: 'binary',
    }));
  },
};

async function compile() {
  let bytes;
  const { error, stderr } = await asc.main([
    'index.ts', '--baseDir', folder, '-O3', '--noAssert', '--runtime', 'stub', '--enable', 'simd',
    '--initialMemory', '8', '--outFile', 'machine.wasm',
  ], {
    writeFile: (_, contents) => {
      bytes = contents;
    },
  });
  if (error !== null) {
    throw new Error(`The pages' WebAssembly does not compile:\n${stderr.toString()}`);
  }

  return bytes;
}
