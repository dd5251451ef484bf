// A published record taken apart piece by piece, each when it is first asked for: whoever asks for a piece that is missing or
// malformed gets its fault, which fails the check that asked.
import { Certificate } from '../certificates/certificate';
import { checkChain, type ChainFault } from '../certificates/chain';
import { parseCreditCodeRules, type CreditCodeRule } from '../certificates/credit-code-rules';
import { fromHex, hex } from '../primitives/bytes';
import { asDigest, type Digest } from '../primitives/sm3';
import { NoteKey, parseCheckpoint, SignedNote, type Checkpoint } from '../log/note';
import { readManifest, type ManifestRecord } from '../records/manifest';
import { SignedText } from '../records/signed-text';
import { expect } from './finding';
import { JsonFields } from './json-fields';
import { readEvent, type ShownEvent } from './shown-event';
import type { RecordArchive } from './zip';

/** Where things stand in a record's zip (docs/spec/sealing.md G). */
export const recordPaths = {
  manifest: 'record.txt',
  events: 'events.jsonl',
  checkpoint: 'log/checkpoint.txt',
  logKey: 'log/key.txt',
  proofs: 'log/proofs.jsonl',
  certificates: 'certificates/',
  issuers: 'issuers/',
  missing: 'missing.txt',
  codeRules: 'credit-code-rules.json',
  successions: 'successions/',
  revocations: 'revocations/',
  revocationLists: 'revocations/lists.jsonl',
  changes: 'changes/events.jsonl',
  changeProofs: 'changes/proofs.jsonl',
  stamps: 'log/stamps.jsonl',
  formerLogKeys: 'log/former-keys.txt',
  privateParts: 'opened/private.jsonl',
} as const;

/** Where an event's leaf stands in the log. */
export interface EventProof {
  readonly version: number;
  readonly index: number;
  readonly path: readonly Digest[];
}

export class OpenedRecord {
  public readonly signedManifest = once(async () => SignedText.parseFile(await this.archive.text(recordPaths.manifest)));
  public readonly manifest = once(async (): Promise<ManifestRecord> => readManifest((await this.signedManifest()).text));
  public readonly events = once(async (): Promise<readonly ShownEvent[]> =>
    (await this.lines(recordPaths.events)).map((line, i) => readEvent(line, i + 1)));

  /** All signing and encryption certificates by the certid of their key in hexadecimal: a renewed one has several, the first on top. */
  public readonly keys = once(async (): Promise<ReadonlyMap<string, readonly Certificate[]>> => {
    const all = await this.pem(recordPaths.certificates);
    const byId = new Map(all.map((certificates) => [hex(certificates[0]!.id), certificates] as const));
    expect(byId.size === all.length, '有密钥出现两次', 'a key appears in two certificate files');
    return byId;
  });

  /** One certificate of each key, the first. */
  public readonly certificates = once(async (): Promise<ReadonlyMap<string, Certificate>> =>
    new Map([...await this.keys()].map(([id, certificates]) => [id, certificates[0]!] as const)));

  /** Those in the record, which its maker chose: they say nothing of who the CA is. */
  public readonly issuers = once(async (): Promise<readonly Certificate[]> => (await this.pem(recordPaths.issuers)).flat());
  public readonly note = once(async () => SignedNote.parse(await this.archive.text(recordPaths.checkpoint)));
  public readonly checkpoint = once(async (): Promise<Checkpoint> => parseCheckpoint((await this.note()).text));
  public readonly logKey = once(async () => NoteKey.parse(await this.archive.text(recordPaths.logKey)));
  public readonly proofs = once(() => this.proofsIn(recordPaths.proofs));

  /** The operator's credit code rules that the archive carries. */
  public readonly codeRules = once(async (): Promise<readonly CreditCodeRule[]> => {
    const path = recordPaths.codeRules;
    const rules = this.archive.has(path) ? parseCreditCodeRules(await this.archive.text(path, largest_rules)) : [];
    expect(rules !== null, `${path}：规则格式不正确`, `${path}: the rules are malformed`);
    return rules;
  });

  /** The private parts of events that the record shows, by their versions. */
  public readonly privateParts = once(async (): Promise<ReadonlyMap<number, JsonFields>> => {
    const lines = this.archive.has(recordPaths.privateParts) ? await this.lines(recordPaths.privateParts) : [];
    const parts = lines.map((line, i) => JsonFields.parse(line, `private part ${i + 1}`));
    return new Map(parts.map((part) => [part.number('version'), part.one('part')] as const));
  });

  public constructor(public readonly archive: RecordArchive) {}

  /** The certificate of a key that held at a time, or the last one where none did. */
  public async certificateAt(id: string, at: Date): Promise<Certificate | undefined> {
    const all = (await this.keys()).get(id) ?? [];
    return all.find(({ notBefore, notAfter }) => at >= notBefore && at.getTime() < notAfter.getTime() + 1000) ?? all.at(-1);
  }

  /** Whether a key was the centre's for signing when the record was made: a certificate that began since is judged by its own first moment. */
  public async isTheCentres(id: string, centre: string): Promise<boolean> {
    const last = (await this.events()).at(-1)!.recordedAt;
    for (const certificate of (await this.keys()).get(id) ?? []) {
      const at = certificate.notBefore > last ? certificate.notBefore : last;
      if (certificate.creditCode === centre && await this.chainFault(certificate, at, 'sign') === null) {
        return true;
      }
    }

    return false;
  }

  /** Why a certificate does not count for a use at a time; null where it does. */
  public async chainFault(certificate: Certificate, at: Date, usage: 'sign' | 'encrypt'): Promise<ChainFault | null> {
    return checkChain(certificate, { issuers: await this.issuers(), at, usage, allowTestOnly: true });
  }

  public async proofsIn(path: string): Promise<readonly EventProof[]> {
    return (await this.lines(path)).map((line, i) => {
      const proof = JsonFields.parse(line, `proof ${i + 1}`);
      return { version: proof.number('version'), index: proof.number('index'), path: proof.texts('path').map((text) => asDigest(fromHex(text))) };
    });
  }

  public async lines(path: string): Promise<readonly string[]> {
    const text = await this.archive.text(path);
    expect(text === '' || text.endsWith('\n'), `${path}：最后一行没有换行符`, `${path}: the last line has no line feed`);
    return text === '' ? [] : text.slice(0, -1).split('\n');
  }

  /** File by file: each has the certificates of one key. */
  private async pem(folder: string): Promise<readonly (readonly Certificate[])[]> {
    const paths = this.archive.paths.filter((path) => path.startsWith(folder)).sort();
    return Promise.all(paths.map(async (path) => {
      const all = [...Certificate.readAll(await this.archive.text(path, largest_pem))];
      expect(
        all.length > 0 && new Set(all.map(({ id }) => hex(id))).size === 1, `${path}：不是同一把密钥的证书`, `${path}: not the certificates of one key`);
      return all;
    }));
  }
}

const largest_rules = 32_768;
const largest_pem = 1_048_576;

/** Computed when it is first asked for; a failure is kept as well. */
export function once<T>(make: () => Promise<T>): () => Promise<T> {
  let made: Promise<T> | null = null;
  return () => (made ??= make());
}
