// A contribution to a draw while its draw runs: kept in this browser and, if saved, in a file. It is enveloped to the person's
// own encryption key, so whoever finds it learns nothing, and a reload or another machine loses nothing.
import type { Certificate } from '../proofs/certificates/certificate';
import { base64, fromBase64, sameBytes } from '../proofs/primitives/bytes';
import { systemEntropy } from '../proofs/primitives/entropy';
import { asDigest, type Digest } from '../proofs/primitives/sm3';
import { drawCommitment } from '../proofs/draws/draw-core';
import { openEnvelope, sealForSession } from '../proofs/sealing/envelope';
import type { OpenKey } from '../pages/key-box';
import { recall, remember } from '../pages/remembered';
import { save } from '../pages/saving';
import { Sentence } from '../pages/say';

export interface KeptDraw {
  readonly draw: string;
  readonly party: number;
  /** What was committed to, base64: it says which of several contributions this is. */
  readonly commitment: string;
  /** The random bytes, enveloped to the person's own key, base64. */
  readonly secret: string;
  /** The draw-envelope/1 whose digest was committed to. */
  readonly envelope: string;
}

const prefix = 'draw ';

function nameOf(draw: string, commitment: string): string {
  return `${prefix}${draw} ${commitment}`;
}

/** Kept before anything is sent: what was committed to must never be lost. */
export function keepDraw(draw: string, party: number, reveal: Digest, envelope: string, own: Certificate): KeptDraw {
  const kept = {
    draw, party, commitment: base64(drawCommitment(reveal, draw)), envelope,
    secret: base64(sealForSession(reveal, own, systemEntropy)),
  };
  if (!remember('browser', nameOf(draw, kept.commitment), JSON.stringify(kept))) {
    throw new Sentence(
      '浏览器的存储已满或被禁用，没有参加抽取；请允许本站存储数据后再试，否则刷新之后无法继续。',
      'The browser keeps no data for this site, so nothing was sent; allow it and try again, or a reload would lose your part.');
  }

  return kept;
}

export function findDraw(draw: string, commitment: string): KeptDraw | null {
  const text = recall('browser', nameOf(draw, commitment));
  return text === null ? null : readKept(text);
}

/** Reads a saved file and keeps it here again. */
export function takeDraw(text: string, draw: string, commitment: string): KeptDraw {
  const kept = readKept(text);
  if (kept?.draw !== draw || kept.commitment !== commitment) {
    throw new Sentence('这个文件不是本次抽取的；请选择参加抽取时保存的抽取凭据文件。',
      'This file does not belong to this draw; choose the draw file that you saved when you joined.');
  }

  remember('browser', nameOf(draw, commitment), text);
  return kept;
}

export function saveDraw(button: Element, kept: KeptDraw): void {
  save(button, { name: `${kept.draw}-${kept.party}.draw.json`, content: new Blob([JSON.stringify(kept)], { type: 'application/json' }) });
}

/** The random bytes again, with any of the person's own encryption keys; they are what was committed to, or nothing is said. */
export async function revealOf(kept: KeptDraw, keys: readonly OpenKey[]): Promise<Digest> {
  const envelope = fromBase64(kept.secret);
  for (const { key } of keys) {
    const bytes = envelope === null ? null : await openEnvelope(envelope, key);
    if (bytes?.length === 32) {
      const reveal = asDigest(bytes);
      if (sameBytes(drawCommitment(reveal, kept.draw), fromBase64(kept.commitment) ?? new Uint8Array(0))) {
        return reveal;
      }
    }
  }

  throw new Sentence('这把加密密钥打不开您保存的随机数；请换用参加抽取时的加密密钥文件。',
    'This encryption key does not open your kept random bytes; use the encryption key file you committed with.');
}

function readKept(text: string): KeptDraw | null {
  try {
    const value = JSON.parse(text) as Partial<Record<keyof KeptDraw, unknown>> | null;
    const { draw, party, commitment, secret, envelope } = value ?? {};
    return typeof draw === 'string' && typeof party === 'number' && typeof commitment === 'string'
      && typeof secret === 'string' && typeof envelope === 'string' ? { draw, party, commitment, secret, envelope } : null;
  } catch {
    return null;
  }
}
