// The other side of the C# cross tests: one JSON request a line in, one answer a line out.
import { openAsBlob } from 'node:fs';
import { open as openFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { amountInWords, fenOf } from '@client/pages/amounts';
import { qrCodes } from '@client/pages/qr-code';
import { Certificate } from '@client/proofs/certificates/certificate';
import { readKey, writeEncryptedKey, writeKey } from '@client/proofs/certificates/key-file';
import { drawPlaces } from '@client/proofs/draws/draw-core';
import { base64, fromBase64, hex, utf8, type Bytes } from '@client/proofs/primitives/bytes';
import { systemEntropy } from '@client/proofs/primitives/entropy';
import { PublicKey, SoftwareKey } from '@client/proofs/primitives/sm2';
import { encryptSm2 } from '@client/proofs/primitives/sm2-cipher';
import type { AskedCheck } from '@client/proofs/record/checking';
import { compareReceipts, verifyRecord, type AskedByKind } from '@client/proofs/record/verify';
import { RecordArchive } from '@client/proofs/record/zip';
import { canonicalText, type Json } from '@client/proofs/records/canonical';
import { readLines, RecordError } from '@client/proofs/records/line-record';
import { shapes } from '@client/proofs/records/shapes';
import { SignedText } from '@client/proofs/records/signed-text';
import { openEnvelope, sealForSession } from '@client/proofs/sealing/envelope';
import { HeaderFault, parseHeader } from '@client/proofs/sealing/header-parser';
import { open } from '@client/proofs/sealing/opener';
import type { SealRequest } from '@client/proofs/sealing/request';
import { readSealRecord, recordLock, writeEncryptedSealRecord, writeSealRecord } from '@client/proofs/sealing/seal-record';
import { seal } from '@client/proofs/sealing/sealer';

type Request = Readonly<Record<string, string>>;

function bytes(request: Request, name: string): Bytes {
  const value = fromBase64(request[name] ?? '');
  if (value === null) {
    throw new RangeError(`${name} is not base64`);
  }

  return value;
}

async function sealFile(request: SealRequest, secrets: { b: Bytes; t: Bytes; salt: Bytes }, from: string, to: string): Promise<string> {
  const output = await openFile(to, 'w');
  try {
    const file = await openAsBlob(from);
    const { record } = await seal({ request, secrets, file, write: async (piece) => { await output.write(piece); } });
    return writeSealRecord(record);
  } finally {
    await output.close();
  }
}

/** The list of checks as the pages write it down. */
function askedOf(json: string): AskedByKind {
  interface Kind {
    subject: string; checks: AskedCheck[]; events: string[]; restricted: string[]; masked: string[]; confidential: string[]; confidentialPacks: string[]; fewest: string[];
  }
  return new Map((JSON.parse(json) as Kind[]).map(({ subject, checks, events, restricted, masked, confidential, confidentialPacks, fewest }) =>
    [subject, { checks, types: {
      all: new Set(events), restricted: new Set(restricted), masked: new Set(masked), confidential: new Set(confidential),
      confidentialPacks: new Set(confidentialPacks), fewest } }] as const));
}

const operations: Readonly<Record<string, (request: Request) => unknown>> = {
  seal: async (r) => sealFile(
    {
      tender: r['tender']!, lot: r['lot']!, part: r['part'] as SealRequest['part'], bidder: r['bidder']!, version: Number(r['version']),
      opening: bytes(r, 'opening'), release: r['release'] as SealRequest['release'], threshold: Number(r['threshold']),
      bidderCertificates: Certificate.readAll(r['bidder_certificates']!),
      custodianCertificates: Certificate.readAll(r['custodian_certificates']!),
    },
    { b: bytes(r, 'b'), t: bytes(r, 't'), salt: bytes(r, 'salt') }, r['file']!, r['output']!),
  qr_codes: (r) => qrCodes(r['text']!).map((rows) => rows.map((row) => row.map((dark) => (dark ? '1' : '0')).join('')).join('\n')).join(';'),
  amount: (r) => {
    const fen = fenOf(r['figures']!);
    return fen === null ? 'none' : `${fen} ${amountInWords(fen)}`;
  },
  reseal: async (r) => {
    const record = readSealRecord(r['record']!, r['passphrase'] ?? null);
    return sealFile(record.request, record.secrets, r['file']!, r['output']!);
  },
  lock_record: (r) => writeEncryptedSealRecord(readSealRecord(r['record']!), recordLock(r['passphrase']!)),
  open: async (r) => {
    const output = await openFile(r['output']!, 'w');
    try {
      const verdict = await open({
        file: await openAsBlob(r['file']!),
        write: async (piece) => {
          await output.write(piece);
        },
        certificates: Certificate.readAll(r['certificates']!),
        bidderRelease: bytes(r, 'bidder_release'),
        custodianReleases: (r['shares'] ?? '').split(' ').map((share) => {
          const [custodian, message = ''] = share.split(':');
          return { custodian: Number(custodian), message: fromBase64(message) ?? new Uint8Array(0) };
        }),
      });
      return `${verdict.failure ?? 'OPEN'} ${verdict.step} ${verdict.length ?? '-'}`;
    } finally {
      await output.close();
    }
  },
  check_record: async (r) => {
    const ends: string[] = [];
    const record = await verifyRecord({
      archive: await RecordArchive.open(await openAsBlob(r['file']!)), asked: askedOf(r['checks']!), begun: () => undefined, progress: () => undefined,
      told: ({ number, outcome, english }) => ends.push(`${number} ${outcome} ${english}`),
    });
    if (r['receipt'] !== undefined) {
      const { outcome, english } = await compareReceipts(record, r['receipt']);
      ends.push(`0 ${outcome} ${english}`);
    }

    return ends.join('\n');
  },
  sign: async (r) => {
    const key = await readKey(r['key']!, r['passphrase'] ?? null);
    return (await SignedText.sign(r['text']!, key)).toFile();
  },
  verify: (r) => String(PublicKey.fromSpki(bytes(r, 'spki')).verify(bytes(r, 'message'), bytes(r, 'signature'))),
  encrypt: (r) => base64(encryptSm2(PublicKey.fromSpki(bytes(r, 'spki')), bytes(r, 'secret'), bytes(r, 'nonce'))!),
  envelope: (r) => base64(sealForSession(bytes(r, 'payload'), Certificate.fromPem(r['certificate']!), systemEntropy)),
  open_envelope: async (r) => base64((await openEnvelope(bytes(r, 'envelope'), await readKey(r['key']!))) ?? new Uint8Array(0)),
  write_key: (r) => {
    const key = SoftwareKey.fromScalar(bytes(r, 'scalar'));
    return r['passphrase'] === undefined ? writeKey(key) : writeEncryptedKey(key, r['passphrase']);
  },
  read_key: async (r) => base64((await readKey(r['key']!, r['passphrase'] ?? null)).exportScalar()),
  header: (r) => {
    const header = parseHeader(bytes(r, 'start'));
    return header instanceof HeaderFault ? header.message : `${hex(header.metaDigest)} ${hex(header.headerDigest)}`;
  },
  record: (r) => {
    try {
      const shape = shapes.get(r['type']!);
      readLines(shape!, r['text']!);
      return 'read';
    } catch (failure) {
      if (failure instanceof RecordError) {
        return `${failure.fault} ${failure.line}`;
      }

      throw failure;
    }
  },
  canonical: (r) => canonicalText(JSON.parse(r['json']!) as Json),
  certificate: (r) => {
    const certificate = Certificate.fromPem(r['pem']!);
    const { sign, encrypt, issue } = certificate.usage;
    const usage = [sign && 'Sign', encrypt && 'Encrypt', issue && 'Issue'].filter(Boolean).join(', ');
    return [
      hex(certificate.id), certificate.subject, certificate.issuer, certificate.creditCode, usage, certificate.isTestOnly,
      hex(certificate.serial), certificate.notBefore.toISOString(), certificate.notAfter.toISOString(),
    ].join('|');
  },
  draw: (r) => drawPlaces(bytes(r, 'seed'), Number(r['pool']), Number(r['take']), Number(r['reserve'])).join(' '),
  echo: (r) => hex(utf8(r['text']!)),
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line) as Request;
  let answer: { value?: unknown; failure?: string };
  try {
    answer = { value: await operations[request['op']!]!(request) };
  } catch (failure) {
    answer = { failure: failure instanceof Error ? `${failure.name}: ${failure.message}` : String(failure) };
  }

  process.stdout.write(`${JSON.stringify(answer)}\n`);
}
