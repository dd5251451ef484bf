// Keeps a key file unlocked for one login session, across pages and tabs. The browser stores the file and its passphrase
// encrypted under a key that exists only in the server's memory (docs/decisions/0047-unlock-once-per-session.md).
import { base64, fromBase64, utf8 } from '../proofs/primitives/bytes';
import { ask } from './centre';
import { forget, recall, remember, unlocked_keys } from './remembered';

export interface Sitting {
  /** The encrypted key files and their certificates. */
  readonly text: string;
  readonly passphrase: string;
}

/** The plaintext is padded to a multiple of this, which hides the length of the passphrase. */
const block = 1024;

export function hasSitting(certificate: string): boolean {
  return recall('browser', unlocked_keys)?.startsWith(`${certificate} `) === true;
}

/** If the sitting cannot be stored, the next page asks for the passphrase again. */
export async function beginSitting(certificate: string, sitting: Sitting): Promise<void> {
  try {
    const [bytes, iv] = [utf8(JSON.stringify(sitting)), crypto.getRandomValues(new Uint8Array(12))];
    const padded = new Uint8Array(Math.ceil(bytes.length / block) * block).fill(0x20);
    padded.set(bytes);
    const sealed = await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, await wrappingKey(), padded);
    remember('browser', unlocked_keys, `${certificate} ${base64(iv)} ${base64(new Uint8Array(sealed))}`);
  } catch {
    // The server is unreachable, or the page is not a secure context.
  }
}

/** Returns null if the server is unreachable or the sitting belongs to an earlier session. */
export async function resumeSitting(): Promise<Sitting | null> {
  try {
    const key = await wrappingKey();
    const [, iv, sealed] = (recall('browser', unlocked_keys) ?? '').split(' ').map(fromBase64);
    return !iv || !sealed ? null
      : JSON.parse(new TextDecoder().decode(await crypto.subtle.decrypt({ name: 'AES-GCM', iv }, key, sealed))) as Sitting;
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

async function wrappingKey(): Promise<CryptoKey> {
  const key = fromBase64(await ask<string>('/login?handler=UnlockKey')) ?? new Uint8Array();
  return crypto.subtle.importKey('raw', key, 'AES-GCM', false, ['encrypt', 'decrypt']);
}
