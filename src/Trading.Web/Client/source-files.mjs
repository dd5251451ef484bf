// Finds the sources of the pages, relative to the project's folder.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

const skipped = ['node_modules', 'Lint', 'wwwroot', 'data'];

export function sourceFolders(folder = '.') {
  const children = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map((entry) => join(folder, entry.name))
    .filter((path) => !skipped.includes(path));
  return [folder, ...children.flatMap((child) => sourceFolders(child))];
}

export function sourceFiles(pattern) {
  return sourceFolders()
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
    .filter((path) => pattern.test(path))
    .sort();
}
