// Keeps the development bundle up to date. It checks no types, and must be restarted after an edit of an .mjs file.
import { watch } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { sourceFolders } from './source-files.mjs';

const inputs = /(\.(ts|css|html|svg|cshtml)|Tag\.cs)$/;

/** Calls `bundle` now and after every edit, one call at a time. Never returns. */
export async function watchSources(bundle) {
  let watchers = [];
  let onEdit;
  for (;;) {
    const edited = new Promise((resolve) => {
      onEdit = resolve;
    });
    // A recursive watcher would follow node_modules, and on Linux it loses a file that an editor replaces.
    const previous = watchers;
    watchers = sourceFolders().map((folder) => watch(folder, (_, name) => inputs.test(name) && onEdit()));
    previous.forEach((watcher) => watcher.close());

    await report(bundle);
    await edited;
    // An editor saves a file in several steps, which should cause one build.
    await setTimeout(50);
  }
}

async function report(bundle) {
  const start = performance.now();
  try {
    await bundle();
    console.log(`Bundled in ${((performance.now() - start) / 1000).toFixed(1)} s. Reload the page.`);
  } catch (error) {
    // esbuild has printed its own errors.
    console.error(error.errors ? 'The previous bundle stays in use.' : error);
  }
}
