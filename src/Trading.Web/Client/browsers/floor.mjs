// The oldest supported browsers: docs/reference/browsers.md.
export const floor = { chrome: 87, firefox: 102 };

/** esbuild options for every page script, worker and style sheet. */
export const forFloor = {
  target: ['es2022', ...Object.entries(floor).map(([browser, version]) => `${browser}${version}`)],
  inject: ['Client/browsers/polyfills.ts'],
};

/** Newer features that polyfills.ts supplies. */
export const polyfilled = [
  'Array.at', 'String.at', 'TypedArray.at', 'Array.findLast', 'Array.toSorted', 'Array.toReversed', 'Object.hasOwn',
  'AbortSignal.throwIfAborted', 'AbortSignal.timeout_static', 'reportError',
];

/** Newer features that a file uses only after detecting them, with a fallback. */
export const guarded = {
  'Client/browsers/inflate.ts': /^DecompressionStream$/,
  'Client/pages/awake.ts': /WakeLock|wakeLock/,
  'Client/proofs/primitives/pieces.ts': /^ReadableStreamBYOBReader/,
  'Onsite/Seats/seat.ts': /^VideoFrame/,
  'Tendering/Sealing/offline/keeping.ts': /^FileSystem/,
  'Tendering/Sealing/store.ts': /^FileSystem|^StorageManager/,
  'node_modules/@scure/base/index.js': /^String.isWellFormed$/,
  // Only in the cache's fetch(), which the PDF library never calls.
  'node_modules/lru-cache/dist/esm/browser/index.min.js': /^AbortSignal.reason$/,
};

/** The document viewer's libraries, which run on core-js and detect other features. Try them in the old browsers after an upgrade. */
export const unchecked = /node_modules\/(core-js|pdfjs-dist|docx-preview|jszip|utif2|pako)\//;
