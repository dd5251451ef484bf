// The value that keeps keys unlocked for a session. Only the key worker handles its plaintext, which holds no passphrase.
import { base64, concat, fromBase64, fromUtf8, utf8, type Bytes } from '../proofs/primitives/bytes';
import type { RecordLock } from '../proofs/sealing/seal-record';

export interface UnlockedKeys {
  readonly scalars: readonly Bytes[];
  readonly certificates: readonly Bytes[];
  /**
   * Encrypts the seal records of this session; null for a user who cannot bid. Its salt is fresh, so it opens no earlier record
   * and no key file.
   */
  readonly lock: RecordLock | null;
}

const ivBytes = 12;

export async function wrapKeys(keys: UnlockedKeys, unlockKey: Bytes): Promise<string> {
  const iv = crypto.getRandomValues(new Uint8Array(ivBytes));
  const text = JSON.stringify(keys, (_, value: unknown) => (value instanceof Uint8Array ? base64(value) : value));
  return base64(concat(iv, new Uint8Array(await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, await imported(unlockKey), utf8(text)))));
}

export async function unwrapKeys(wrapped: string, unlockKey: Bytes): Promise<UnlockedKeys> {
  const bytes = fromBase64(wrapped) ?? new Uint8Array();
  const text = await crypto.subtle.decrypt({ name: 'AES-GCM', iv: bytes.slice(0, ivBytes) }, await imported(unlockKey), bytes.slice(ivBytes));
  return JSON.parse(
    fromUtf8(new Uint8Array(text)), (_, value: unknown) => (typeof value === 'string' ? fromBase64(value) : value)) as UnlockedKeys;
}

function imported(unlockKey: Bytes): Promise<CryptoKey> {
  return crypto.subtle.importKey('raw', unlockKey, 'AES-GCM', false, ['encrypt', 'decrypt']);
}
