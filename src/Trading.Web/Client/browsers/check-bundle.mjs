// check-bundle.mjs FOLDER: fails if a source of the bundle in FOLDER needs more than the oldest supported browsers have.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { newerThanFloor } from './check.mjs';
import { unchecked } from './floor.mjs';

const sources = JSON.parse(await readFile(join(process.argv[2], 'sources.json'), 'utf8'));
const scripts = sources.filter((path) => /\.(ts|m?js)$/.test(path) && !unchecked.test(path));
const tooNew = newerThanFloor([...scripts, 'Tendering/Sealing/offline/offline.ts']);
if (tooNew.length > 0) {
  console.error(`${tooNew.join('\n')}\nUse an older API, or add a polyfill or a fallback: see Client/browsers/floor.mjs.`);
  process.exit(1);
}
