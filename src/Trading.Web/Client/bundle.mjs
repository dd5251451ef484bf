// Bundles the pages' script and style into wwwroot/dist: names carry a digest of their content, so browsers may keep
// them for ever; the manifest gives each its Subresource Integrity value. It is written last: it is what the build
// compares its inputs with.
import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { basename, extname, join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import { build } from 'esbuild';
import { assembly } from '../Assembly/plugin.mjs';
import { offlinePage } from '../Tendering/Sealing/offline/bundle.mjs';
import { viewerFiles, viewerFrame } from '../Tendering/Viewer/bundle.mjs';
import { forFloor, unchecked } from './browsers/floor.mjs';
import { usedStyles } from './used-styles.mjs';

const out = 'wwwroot/dist';
const types = { '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml', '.html': 'text/html', '.zip': 'application/zip' };

const result = await build({
  entryPoints: [
    'Client/site.css',
    'Client/site.ts',
    'Tendering/Openings/watch.ts',
    'Client/session.ts',
    'Client/forms.ts',
    'Parties/Login/login.ts',
    'Parties/Login/register.ts',
    'Parties/Login/register-own.ts',
    'Parties/Login/invitation.ts',
    'Client/sign/keys-worker.ts',
    'Tendering/Tasks/tasks.ts',
    'Portal/live-tasks.ts',
    'Portal/Today/today.ts',
    'Tendering/Sealing/sealing.ts',
    'Tendering/Sealing/seal-worker.ts',
    'Tendering/Sealing/forms/forms-worker.ts',
    'Tendering/Bidder/releasing.ts',
    'Tendering/Bidder/withdraw.ts',
    'Tendering/Sealing/lost-receipt.ts',
    'Tendering/Consortia/consortium.ts',
    'Tendering/Talks/talks.ts', 'Tendering/Panels/decision.ts',
    'Supervision/supervision.ts',
    'Tendering/Custody/custody-desk.ts',
    'Parties/Login/certificates.ts',
    'Parties/successions.ts',
    'Parties/Registrations/bindings.ts',
    'Parties/CreditLists/own-credit.ts',
    'Parties/Registrations/admin-party.ts',
    'Tendering/Drafts/drafts.ts',
    'Tendering/Drafts/draft.ts',
    'Tendering/Drafts/bill.ts',
    'Issuing/verify-document.ts',
    'Issuing/missing-seals.ts',
    'Tendering/Tenderee/tenderee.ts',
    'Tendering/Tenderee/qualification.ts',
    'Tendering/Credit/credit.ts',
    'Tendering/Signing/contract.ts',
    'Tendering/Bidder/enquiries.ts',
    'Tendering/Tenderee/answers.ts',
    'Tendering/Invitations/invitations.ts',
    'Complaints/complaints.ts',
    'Records/records.ts',
    'Client/proofs/record/record-worker.ts',
    'Tendering/Clearings/clearing.ts',
    'Tendering/Evaluations/evaluation.ts',
    'Experts/Draws/draw-room.ts',
    'Tendering/Evaluations/open-draw.ts',
    'Tendering/Viewer/viewer.ts',
    'Tendering/Viewer/document-viewer.css',
    'Experts/Draws/calls.ts',
    'Experts/Draws/names.ts',
    'Onsite/Seats/seat.ts',
    'Onsite/Seats/door.ts',
    'Onsite/Dossiers/dossiers.ts',
    'Experts/experts.ts',
    'Experts/Specialties/specialties.ts',
    'Agencies/Selections/selection-notice.ts',
    'Agencies/Selections/selection-room.ts',
    'Auctions/auction-room.ts',
    'Contracts/contracts.ts',
    'Frameworks/frameworks.ts',
    'Deposits/ledger.ts',
    'Deposits/bank-layouts.ts',
    'Auctions/announce.ts',
    'Platform/Calendars/calendars.ts',
    'Onsite/Recordings/playback.ts',
    'Onsite/Recordings/recording-keepers.ts',
    'Exchange/exchange.ts',
    'Records/check.ts',
    'Demo/sample-bid.ts', 'Demo/demo-english.ts', 'Demo/demo-progress.ts',
    'Platform/Connector/conformance.ts',
    'Tendering/Sealing/self-test.ts',
  ],
  // One folder, whatever folder a source stands in: addresses are flat.
  entryNames: '[name]',
  bundle: true,
  minify: true,
  write: false,
  outdir: out,
  format: 'esm',
  ...forFloor,
  metafile: true,
  legalComments: 'eof',
  logLevel: 'warning',
  plugins: [usedStyles, assembly],
});

const browserCheck = await build({
  entryPoints: ['Client/browsers/browser-check.ts'], bundle: true, minify: true, write: false, outdir: out, format: 'iife', target: 'es5',
});

const frame = await viewerFrame();
const scripts = Object.keys({ ...result.metafile.inputs, ...frame.inputs }).filter((path) => /\.(ts|m?js)$/.test(path) && !unchecked.test(path));
// The check takes half of the time and does not affect the output, so a rebuild that only compares bytes can skip it.
const tooNew = process.argv.includes('--skip-browser-check') ? []
  : (await import('./browsers/check.mjs')).newerThanFloor([...scripts, 'Tendering/Sealing/offline/offline.ts']);
if (tooNew.length > 0) {
  console.error(`${tooNew.join('\n')}\nUse an older API, or add a polyfill or a fallback: see Client/browsers/floor.mjs.`);
  process.exit(1);
}

await rm(join(out, 'manifest.json'), { force: true });
await mkdir(out, { recursive: true });
const before = new Set(await readdir(out));
const writing = [];

const manifest = {};
const pictures = await Promise.all(
  ['Client/icons.svg', 'Client/mark.svg'].map(async (path) => ({ path, contents: await readFile(path) })),
);

for (const file of [...result.outputFiles, ...browserCheck.outputFiles, ...pictures, frame, ...await viewerFiles(), await offlinePage()]) {
  const extension = extname(file.path);
  const name = basename(file.path, extension);
  const digest = createHash('sha384').update(file.contents).digest();
  const fingerprinted = `${name}-${digest.toString('hex').slice(0, 12)}${extension}`;
  before.delete(fingerprinted);
  writing.push(writeFile(join(out, fingerprinted), file.contents));
  // Compressing takes most of the time, and a name that was there before has the same content.
  if (!before.delete(`${fingerprinted}.br`)) {
    writing.push(writeCompressed(join(out, `${fingerprinted}.br`), file.contents));
  }

  manifest[`${name}${extension}`] = {
    file: fingerprinted,
    type: types[extension],
    integrity: `sha384-${digest.toString('base64')}`,
  };
}

await Promise.all([...before].map((name) => rm(join(out, name), { force: true })));
await Promise.all(writing);
await writeFile(join(out, 'manifest.json'), `${JSON.stringify(manifest, null, 2)}\n`);

/** Whole or not at all, since a later build takes it as it is. */
async function writeCompressed(path, contents) {
  // The highest quality would take many seconds on the viewer's libraries.
  const quality = contents.length > 800_000 ? 9 : 11;
  const params = { [constants.BROTLI_PARAM_QUALITY]: quality, [constants.BROTLI_PARAM_SIZE_HINT]: contents.length };
  await writeFile(`${path}.part`, await promisify(brotliCompress)(contents, { params }));
  await rename(`${path}.part`, path);
}
