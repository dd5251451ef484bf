// Encrypts a member's draft for the server with SM4-GCM. The key travels with it, in an SM2 envelope to the member's
// certificate. Anyone can make such an envelope, so it also holds the member's signature of the key.
import type { OpenKey } from '../../Client/pages/key-box';
import { base64, concat, fromBase64, fromUtf8, sameBytes, uint32be, utf8, type Bytes } from '../../Client/proofs/primitives/bytes';
import { draw, systemEntropy } from '../../Client/proofs/primitives/entropy';
import { sm3 } from '../../Client/proofs/primitives/sm3';
import { nonce_size, Sm4Gcm, tag_size } from '../../Client/proofs/primitives/sm4-gcm';
import { decodeEnvelope, isEnvelopeFor, openEnvelope, sealForSession } from '../../Client/proofs/sealing/envelope';

const key_size = 16;

/** Drafts are padded to a multiple of this, so that their length does not show single entries. */
const block = 4096;

/** The stored draft was not made with these keys, or was changed. */
export class UnreadableDraft extends Error {}

interface DraftKey {
  readonly envelope: Bytes;
  readonly cipher: Sm4Gcm;
}

export class DraftCipher {
  /** Kept, so that a USB key is asked only once for each page. */
  private key: DraftKey | null = null;

  public constructor(
    private readonly place: { readonly tender: string; readonly lot: string },
    private readonly signing: OpenKey,
    private readonly encryption: readonly [OpenKey, ...OpenKey[]],
  ) {}

  /** Returns Base64 of: the envelope's length, the envelope, the nonce, the ciphertext. */
  public async encrypt(json: string): Promise<string> {
    this.key ??= await this.newKey();
    const [bytes, nonce] = [utf8(json), draw(systemEntropy, nonce_size)];
    const padded = new Uint8Array(Math.ceil(bytes.length / block) * block).fill(0x20);
    padded.set(bytes);
    const sealed = new Uint8Array(padded.length + tag_size);
    this.key.cipher.seal(nonce, padded, sealed);
    return base64(concat(uint32be(this.key.envelope.length), this.key.envelope, nonce, sealed));
  }

  public async decrypt(content: string): Promise<string> {
    const bytes = fromBase64(content) ?? new Uint8Array();
    const end = bytes.length < 4 ? 0 : 4 + new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
    const [envelope, nonce, sealed] = [bytes.slice(4, end), bytes.slice(end, end + nonce_size), bytes.slice(end + nonce_size)];
    const key = this.key !== null && sameBytes(this.key.envelope, envelope) ? this.key : await this.openKey(envelope);
    const plain = new Uint8Array(Math.max(0, sealed.length - tag_size));
    if (key === null || sealed.length < tag_size || !key.cipher.open(nonce, sealed, plain)) {
      throw new UnreadableDraft();
    }

    this.key = key;
    return fromUtf8(plain);
  }

  private async newKey(): Promise<DraftKey> {
    const secret = draw(systemEntropy, key_size);
    const signature = await this.signing.key.sign(this.statementOf(secret));
    return { envelope: sealForSession(concat(secret, signature), this.encryption[0].certificate, systemEntropy), cipher: new Sm4Gcm(secret) };
  }

  private async openKey(envelope: Bytes): Promise<DraftKey | null> {
    const decoded = decodeEnvelope(envelope);
    const own = this.encryption.find(({ certificate }) => decoded !== null && isEnvelopeFor(decoded, certificate));
    const content = own === undefined ? null : await openEnvelope(envelope, own.key);
    if (content === null) {
      return null;
    }

    const secret = content.slice(0, key_size);
    return this.signing.key.publicKey.verify(this.statementOf(secret), content.slice(key_size)) ? { envelope, cipher: new Sm4Gcm(secret) } : null;
  }

  private statementOf(secret: Uint8Array): Bytes {
    return utf8(`draft-key/1 SM\ntender ${this.place.tender}\nlot ${this.place.lot}\nkey-sm3 ${base64(sm3(secret))}\n`);
  }
}
