// write-style-names.mjs FILE: rewrites FILE only if the names changed, so that most page edits need no new bundle.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { usedStyleNames } from './style-names.mjs';

const file = process.argv[2];
const names = usedStyleNames();
if (!existsSync(file) || readFileSync(file, 'utf8') !== names) {
  writeFileSync(file, names);
}
