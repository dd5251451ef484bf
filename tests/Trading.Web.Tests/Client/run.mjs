// Checks the types of the client's tests, bundles them and runs them: node run.mjs [test …] or node run.mjs --only NAME.
// Everything but this script is TypeScript over the very modules that pages ship.
import { spawnSync } from 'node:child_process';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const here = dirname(fileURLToPath(import.meta.url));
const web = join(here, '../../../src/Trading.Web');
const require = createRequire(join(web, 'package.json'));
const { build } = require('esbuild');
const { assembly } = await import(pathToFileURL(join(web, 'Assembly/plugin.mjs')));

const run = (...args) => spawnSync(process.execPath, args, { cwd: here, stdio: 'inherit' }).status ?? 1;

async function bundle(files, out) {
  await build({
    entryPoints: files.map((file) => join(here, file)),
    bundle: true,
    platform: 'node',
    format: 'esm',
    // As for the pages, prefer a package's ES module to its CommonJS build.
    mainFields: ['module', 'main'],
    target: ['node26'],
    // Bundled CommonJS packages require Node's own modules, and an ES module has no such function.
    banner: { js: "const require = process.getBuiltinModule('node:module').createRequire(import.meta.url);" },
    outdir: out,
    outExtension: { '.js': '.mjs' },
    alias: { '@client': join(web, 'Client'), '@web': web },
    nodePaths: [join(web, 'node_modules')],
    plugins: [assembly],
    sourcemap: 'inline',
    logLevel: 'warning',
  });
}

const wanted = process.argv.slice(2);
const out = await mkdtemp(join(tmpdir(), 'client-tests-'));
try {
  if (wanted[0] === '--bundle') {
    // For the tests that speak with a process of ours: one program into the named folder.
    await bundle([wanted[1]], wanted[2]);
  } else {
    const files = (await readdir(here)).filter((file) => file.endsWith('.test.ts'))
      .filter((file) => wanted.length === 0 || wanted.includes(file));
    process.exitCode = run(join(web, 'node_modules/typescript-native/bin/tsc'), '--noEmit', '-p', here);
    if (process.exitCode === 0) {
      await bundle(files, out);
      process.exitCode = run(
        '--enable-source-maps', '--test', '--test-reporter=tap', ...files.map((file) => join(out, file.replace(/\.ts$/, '.mjs'))));
    }
  }
} finally {
  await rm(out, { recursive: true, force: true });
}
