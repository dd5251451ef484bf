// Keeps a bidder's latest receipt for a lot in this browser, with its sealed files, in case the centre loses them.
import type { BidName } from './submission';

export interface SavedReceipt {
  readonly text: string;
  /** Empty for a withdrawal, or if the browser had no room for them. */
  readonly files: readonly Blob[];
}

const prefix = 'receipt ';
const receipt_path = '/receipt';
const kept_ms = 60 * 86_400_000;

/** Replaces what was saved for this lot. A storage failure never fails the bid. */
export async function saveReceipt(name: BidName, { text, files }: SavedReceipt): Promise<void> {
  try {
    await caches.delete(cacheOf(name));
    const cache = await caches.open(cacheOf(name));
    const headers = { 'x-files': String(files.length), 'x-saved': String(Date.now()) };
    await cache.put(receipt_path, new Response(text, { headers }));
    for (const [index, file] of files.entries()) {
      await cache.put(`/file-${index}`, new Response(file));
    }
  } catch {
    // The bidder can still save the receipt as a file.
  }
}

export async function findSavedReceipt(name: BidName): Promise<SavedReceipt | null> {
  try {
    await deleteExpired();
    const options = { cacheName: cacheOf(name) };
    const receipt = await caches.match(receipt_path, options);
    if (receipt === undefined) {
      return null;
    }

    const paths = Array.from({ length: Number(receipt.headers.get('x-files')) }, (_, index) => `/file-${index}`);
    const found = await Promise.all(paths.map(async (path) => (await caches.match(path, options))?.blob()));
    return { text: await receipt.text(), files: found.every((file) => file !== undefined) ? found : [] };
  } catch {
    return null;
  }
}

async function deleteExpired(): Promise<void> {
  for (const cacheName of (await caches.keys()).filter((one) => one.startsWith(prefix))) {
    const saved = (await caches.match(receipt_path, { cacheName }))?.headers.get('x-saved');
    if (Date.now() - Number(saved) > kept_ms) {
      await caches.delete(cacheName);
    }
  }
}

function cacheOf({ bidder, tender, lot }: BidName): string {
  return `${prefix}${bidder} ${tender} ${lot}`;
}
