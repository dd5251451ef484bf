// SM3 and key files come from Node's OpenSSL. Signatures come from a library, since Node cannot name the SM2 identity.
import { createHash, generateKeyPairSync, X509Certificate } from 'node:crypto';
import { sm2 } from 'sm-crypto-v2';

const withIdentity = { hash: true, der: true, userId: '1234567812345678' };

/** Texts are hashed as UTF-8. A digest is written in base64 in statements, and in hex in JSON. */
export function sm3(...parts: (Uint8Array | string)[]): Buffer {
  return parts.reduce((hash, part) => hash.update(part), createHash('sm3')).digest();
}

/** A key pair made on this machine. A company's real keys lie in a USB key or a security module. */
export class Key {
  readonly #pair = generateKeyPairSync('ec', { namedCurve: 'SM2' });

  /** The public key as SubjectPublicKeyInfo. */
  readonly spki = this.#pair.publicKey.export({ type: 'spki', format: 'der' });

  /** The certid, by which statements name a key and its certificate. */
  readonly id = sm3(this.spki);

  toPem(): string {
    return this.#pair.privateKey.export({ type: 'pkcs8', format: 'pem' });
  }

  /** DER in base64. */
  sign(text: string): string {
    // In SEC 1 the 32 bytes of the key follow seven of structure.
    const secret = this.#pair.privateKey.export({ type: 'sec1', format: 'der' }).subarray(7, 39).toString('hex');
    return Buffer.from(sm2.doSignature(Buffer.from(text), secret, withIdentity), 'hex').toString('base64');
  }
}

/** Whether the key of the first certificate in `pem` signed the text. */
export function isSigned(text: string, signature: Buffer, pem: string): boolean {
  const point = new X509Certificate(pem).publicKey.export({ type: 'spki', format: 'der' }).subarray(-65);
  return sm2.doVerifySignature(Buffer.from(text), signature.toString('hex'), point.toString('hex'), withIdentity);
}
