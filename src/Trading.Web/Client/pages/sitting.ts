// Keeps a key file unlocked for one login session, across pages and tabs. The browser stores the keys, never the passphrase,
// encrypted under a key that exists only in the server's memory (docs/decisions/0047-unlock-a-key-file-once-per-login-session.md).
import { fromBase64, type Bytes } from '../proofs/primitives/bytes';
import type { RecordLock } from '../proofs/sealing/seal-record';
import type { KeyFileConnector } from '../sign/key-file-connector';
import { ask } from './centre';
import { forget, recall, remember, unlocked_keys } from './remembered';

export function hasSitting(certificate: string): boolean {
  return recall('browser', unlocked_keys)?.startsWith(`${certificate} `) === true;
}

/** If the sitting cannot be stored, the next page asks for the passphrase again. */
export async function beginSitting(certificate: string, keys: KeyFileConnector, passphrase: string): Promise<void> {
  try {
    // Deriving a record lock takes half a second or more, and only a bidder needs one.
    const [key, mayBid] = await Promise.all([unlockKey(), ask<boolean>('/login?handler=MayBid')]);
    remember('browser', unlocked_keys, `${certificate} ${await keys.wrap(key, mayBid ? passphrase : null)}`);
  } catch {
    // The server is unreachable or gives this role no unlock key, or the page is not a secure context.
  }
}

/** Opens the stored keys. Returns null if the server is unreachable or the sitting belongs to an earlier session. */
export async function resumeSitting(keys: KeyFileConnector): Promise<{ readonly lock: RecordLock | null } | null> {
  try {
    return { lock: await keys.unwrap(await unlockKey(), recall('browser', unlocked_keys)?.split(' ')[1] ?? '') };
  } catch {
    return null;
  }
}

export function endSitting(): void {
  forget('browser', unlocked_keys);
}

/** Calls back when another tab unlocks or locks the keys. */
export function whenSittingChanges(changed: () => void): void {
  window.addEventListener('storage', ({ key }) => {
    if (key === unlocked_keys) {
      changed();
    }
  });
}

async function unlockKey(): Promise<Bytes> {
  const key = fromBase64(await ask<string>('/login?handler=UnlockKey'));
  if (key?.length !== 32) {
    throw new RangeError('This session has no unlock key.');
  }

  return key;
}
