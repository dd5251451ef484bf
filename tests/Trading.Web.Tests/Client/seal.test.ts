import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { Certificate } from '@client/proofs/certificates/certificate';
import { readKey } from '@client/proofs/certificates/key-file';
import { fromHex, hex, utf8, type Bytes } from '@client/proofs/primitives/bytes';
import { systemEntropy } from '@client/proofs/primitives/entropy';
import { useMachine } from '@client/proofs/primitives/machine';
import { SoftwareKey } from '@client/proofs/primitives/sm2';
import { sm3 } from '@client/proofs/primitives/sm3';
import { readSubmit } from '@client/proofs/records/bidding';
import { drawSecrets } from '@client/proofs/sealing/request';
import { readSealRecord } from '@client/proofs/sealing/seal-record';
import { seal } from '@client/proofs/sealing/sealer';
import { Refused, Unreachable } from '@client/pages/centre';
import { fileFault, sealFailure } from '@web/Tendering/Sealing/bid-file';
import { Drafts, placeOf, type Draft } from '@web/Tendering/Sealing/draft';
import { clockFault, missing } from '@client/pages/guard';
import { Pace, progressWords } from '@client/pages/meter';
import { sealDesk, type SealOrder, type SealTasks } from '@web/Tendering/Sealing/seal-desk';
import { HeldBid, type Held } from '@web/Tendering/Sealing/held-bid';
import { sealTrialBid } from '@web/Tendering/Sealing/trial-bid';
import { MemoryStore, openSealedStore, type SealedStore } from '@web/Tendering/Sealing/store';
import { checkTaken, draftPart, ownKeys, selfTest, signerFault, statementOf, type TenderFacts } from '@web/Tendering/Sealing/submission';
import { upload, type UploadState, type UploadWire } from '@client/pages/upload';
import { serve, WorkerLink, WorkFailed, type Port } from '@client/sign/worker-link';
import { installDisk, type Disk } from './private-folder';
import { vectorBytes, vectorText } from './vectors';

assert.ok(useMachine(), 'WebAssembly is used, as in the sealing worker');

const certificate = (name: string): Certificate => Certificate.fromPem(vectorText(`${name}.crt`));
const own = certificate('b');
const custodians = ['c1', 'c2', 'c3'].map(certificate);
const bidder = '91440300MA5TEST01X';
const order: SealOrder = {
  tender: 'E1', lot: 'L1', part: 'all', bidder, version: 1, opening: new Uint8Array(32), release: 'bidder',
  threshold: 2, bidderCertificates: [own.der], custodianCertificates: custodians.map(({ der }) => der),
};
const place = placeOf({ tender: 'E1', lot: 'L1', bidder });
const content = new Uint8Array(300_000).map((_, i) => i % 251);

/** A desk behind a worker's port, without a thread. */
function desk(store: SealedStore): WorkerLink<SealTasks> {
  const { port1, port2 } = new MessageChannel();
  ports.push(port1, port2);
  serve<SealTasks>(opened(port1), sealDesk(Promise.resolve(store)));
  return new WorkerLink<SealTasks>(opened(port2));
}

const ports: MessagePort[] = [];
after(() => {
  ports.forEach((port) => {
    port.close();
  });
});

function opened(port: MessagePort): Port {
  port.start();
  return port;
}

const draftOf = (version: number, more: Partial<Draft> = {}): Draft => ({
  tender: 'E1', lot: 'L1', bidder, version, opening: '00'.repeat(32), own: [own.toPem()], parts: [], records: [],
  sealedAt: '2026-03-02T01:00:00.000Z', isSaved: false, sent: null, ...more,
});

describe('the sealing core', () => {
  test('a sealed part lies in the store, its record seals it again, and another file is told apart', async () => {
    const store = new MemoryStore();
    const link = desk(store);
    const file = new Blob([content]);
    const seen: number[] = [];
    const sealed = await link.run('seal', { place, file, order }, { progress: ({ done }) => void seen.push(done) });
    assert.ok(seen.length >= 1);
    const kept = new Uint8Array(await (await store.find(place, 'all.bidseal'))!.arrayBuffer());
    assert.equal(kept.length, sealed.fileSize);
    assert.equal(hex(sm3(kept)), sealed.fileSm3);
    const asked = { fileSm3: sealed.fileSm3, lock: await desk(new MemoryStore()).run('lock', { passphrase: '口令' }) };
    const text = await link.run('record', asked);
    await assert.rejects(link.run('record', asked), /No such file/, 'the worker keeps no secret of a file beyond its record');
    const record = readSealRecord(text, '口令');
    assert.equal(hex(record.fileSm3), sealed.fileSm3);
    assert.doesNotMatch(text, /"b"|"t"/);

    const again = await link.run('reseal', { file, record: text, passphrase: '口令' });
    assert.ok(again.isSameFile && hex(again.again) === hex(again.expected) && hex(again.again) === sealed.fileSm3);
    const other = await link.run('reseal', { file: new Blob(['another']), record: text, passphrase: '口令' });
    assert.equal(other.isSameFile, false);
    assert.notEqual(hex(other.again), hex(other.expected));
    await assert.rejects(link.run('reseal', { file, record: text, passphrase: 'wrong' }), { name: 'SealRecordError', fault: 'passphrase-wrong' });
  });

  test('the own key must open what was sealed, and another key does not', async () => {
    const sealed = await desk(new MemoryStore()).run('seal', { place, file: new Blob(['x']), order });
    const key = await readKey(vectorText('b.key'));
    await selfTest(sealed, [{ key: SoftwareKey.generate(), certificate: custodians[0]! }, { key, certificate: own }] as never);
    await assert.rejects(selfTest(sealed, [{ key: SoftwareKey.generate(), certificate: own }] as never), { name: 'Sentence' });
    await assert.rejects(selfTest({ ...sealed, messageSm3: new Uint8Array(32) }, [{ key, certificate: own }] as never), { name: 'Sentence' });
  });

  test('what broke off is not found, a whole bid is, a shortened one is wiped', async () => {
    const store = new MemoryStore();
    const link = desk(store);
    assert.equal(await link.run('find', { place }), null);
    const sealed = await link.run('seal', { place, file: new Blob([content]), order });
    assert.equal(await link.run('find', { place }), null);
    assert.equal(await store.find(place, 'all.bidseal'), null);

    const { part, name, fileSm3, fileSize, headerSm3 } = await link.run('seal', { place, file: new Blob([content]), order });
    assert.notEqual(fileSm3, sealed.fileSm3);
    await link.run('keep', { draft: draftOf(1, { parts: [{ part, name, fileSm3, fileSize, headerSm3 }] }) });
    const found = await link.run('find', { place });
    assert.equal(found?.files[0]?.size, fileSize);
    assert.equal(found.draft.version, 1);

    const writer = await store.create(place, 'all.bidseal');
    writer.write(utf8('short'));
    await writer.finish();
    assert.equal(await link.run('find', { place }), null);
    assert.equal(await store.find(place, 'draft-a'), null);
  });

  test('a full disk with no room in memory either is said as such and leaves nothing', async (context) => {
    const { folders } = installDisk({ room: 100_000 });
    context.mock.method(Blob.prototype, 'slice', (start?: number, end?: number) => {
      const unreadable = { arrayBuffer: () => Promise.reject(new DOMException('no room', 'NotReadableError')) };
      return start === -1 ? unreadable : new Blob([content.slice(start, end)]);
    });
    const failing = desk(await openSealedStore()).run('seal', { place, file: new Blob([content]), order });
    await assert.rejects(failing, (failure: unknown) => failure instanceof WorkFailed && sealFailure(failure).includes('空间不够'));
    assert.deepEqual([...folders.values()].map(({ size }) => size), [0]);
  });

  test('a file that changes between the two passes is refused by its cause', async () => {
    let passes = 0;
    const changing = new Blob([content]);
    changing.stream = () => new Blob([++passes === 1 ? content : new Uint8Array(changing.size)]).stream();
    const store = new MemoryStore();
    const failing = sealDesk(Promise.resolve(store)).seal({ place, file: changing, order }, { progress: () => undefined, signal: new AbortController().signal });
    await assert.rejects(failing, (failure: unknown) =>
      failure instanceof Error && 'fault' in failure && failure.fault === 'file-changed'
      && sealFailure({ name: failure.name, fault: 'file-changed', message: '' }).includes('重新选择文件'));
    assert.equal(await store.find(place, 'all.bidseal'), null);
  });
});

describe('the browser’s storage', () => {
  const now = new Date('2026-03-02T02:00:00Z');
  const newPage = async (): Promise<HeldBid> => new HeldBid(desk(await openSealedStore()), place);

  /** Seals as the bid page does, and checks that the file to upload is whole. */
  async function sealOn(link: WorkerLink<SealTasks>): Promise<Held> {
    const bid = new HeldBid(link, place);
    await bid.find(now);
    await bid.wipe();
    const sealed = await link.run('seal', { place, file: new Blob([content]), order });
    assert.equal(hex(sm3(new Uint8Array(await sealed.file.arrayBuffer()))), sealed.fileSm3);
    return bid.hold({ draft: draftOf(1, { parts: [draftPart(sealed)] }), files: [sealed.file], survivesReload: sealed.survivesReload });
  }

  test('a browser that refuses a tilde keeps the bid over a reload', async () => {
    installDisk({ refused: /~/ });
    const held = await sealOn(desk(await openSealedStore()));
    assert.equal(held.survivesReload, true);
    assert.deepEqual((await (await newPage()).find(now))?.draft, held.draft);
  });

  test('folder names are portable, and differ even where case and final dots are ignored', async () => {
    const { folders } = installDisk();
    const store = await openSealedStore();
    for (const lot of ['a', 'A', 'A.']) {
      await store.keepText(placeOf({ tender: 'E1', lot, bidder }), 'draft-a', lot);
    }

    assert.equal([...folders.keys()].filter((name) => /^[0-9a-f]{64}$/.test(name)).length, 3);
  });

  test('a draft under its released name is found, updated, wiped and tidied', async () => {
    const { folders } = installDisk();
    const { draft } = await sealOn(desk(await openSealedStore()));
    const [files = new Map<string, Bytes>()] = folders.values();
    const released = '91440300MA5TEST01X~E1~L1';
    folders.clear();
    folders.set(released, files);

    const bid = await newPage();
    const found = await bid.find(now);
    assert.deepEqual(found?.draft, draft);
    await bid.hold({ ...found, draft: { ...draft, isSaved: true } });
    assert.equal((await (await newPage()).find(now))?.draft.isSaved, true);
    await bid.wipe();
    assert.equal(folders.size, 0);

    folders.set(released, files);
    assert.equal(await bid.find(new Date('2026-06-01')), null);
    assert.equal(folders.size, 0);
  });

  const faults: Partial<Disk>[] = [
    { room: 100_000 }, { room: 100_000, whenFull: 'writes less' }, { refused: /./ },
    ...['getDirectory', 'estimate', 'getDirectoryHandle', 'getFileHandle', 'createSyncAccessHandle', 'truncate', 'flush', 'close', 'getFile']
      .map((broken) => ({ broken })),
  ];
  for (const fault of faults) {
    test(`sealing continues in memory and says so: ${Object.values(fault).map(String).join(' ')}`, async () => {
      installDisk(fault);
      assert.equal((await sealOn(desk(await openSealedStore()))).survivesReload, false);
      assert.equal(await (await newPage()).find(now), null);
    });
  }

  test('a disk that fills after sealing does not stop the bid, and is used again once it has room', async () => {
    const disk = installDisk();
    const link = desk(await openSealedStore());
    const held = await sealOn(link);
    disk.room = 0;
    assert.equal((await new HeldBid(link, place).hold(held)).survivesReload, false);
    assert.equal((await link.run('takeIn', { place, file: held.files[0] ?? new Blob() })).fileSm3, held.draft.parts[0]?.fileSm3);
    disk.room = Infinity;
    assert.equal((await sealOn(link)).survivesReload, true);
  });

  test('the self-test seals through the store, reports a fallback and a wrong key, and leaves nothing', async () => {
    const disk = installDisk();
    const link = desk(await openSealedStore());
    const key = { key: await readKey(vectorText('b.key')), certificate: own };
    assert.equal(await sealTrialBid(link, key as never, now), true);
    disk.room = 100_000;
    assert.equal(await sealTrialBid(link, key as never, now), false);
    await assert.rejects(sealTrialBid(link, { ...key, key: SoftwareKey.generate() } as never, now), { name: 'Sentence' });
    assert.equal(disk.folders.size, 0);
  });
});

describe('drafts', () => {
  test('the newest whole slot counts, whichever was written when the power went', async () => {
    const store = new MemoryStore();
    const drafts = new Drafts(store);
    for (const version of [1, 2, 3]) {
      await drafts.keep(place, draftOf(version));
    }

    assert.equal((await drafts.find(place))?.version, 3);
    const slot = (await Promise.all(['draft-a', 'draft-b'].map(async (name) => [name, await (await store.find(place, name))!.text()] as const)))
      .find(([, text]) => text.includes('"version":3'))!;
    await store.keepText(place, slot[0], slot[1].slice(0, -9));
    assert.equal((await drafts.find(place))?.version, 2);
    await store.keepText(place, slot[0], slot[1].replace('"version":3', '"version":9'));
    assert.equal((await drafts.find(place))?.version, 2);
  });

  test('what lies about for long is tidied away, and only that', async () => {
    const store = new MemoryStore();
    const drafts = new Drafts(store);
    await drafts.keep('old', draftOf(1, { sealedAt: '2026-01-01T00:00:00.000Z' }));
    await drafts.keep('new', draftOf(1));
    assert.equal(await desk(store).run('tidy', { before: '2026-02-01T00:00:00.000Z' }), 1);
    assert.deepEqual(await store.places(), ['new']);
  });

  test('no two bids share a place', () => {
    const places = [{ tender: 'A.1', lot: 'B' }, { tender: 'A', lot: '1.B' }, { tender: 'A-1', lot: 'B' }].map((name) => placeOf({ ...name, bidder }));
    assert.equal(new Set(places).size, 3);
  });
});

/** A centre's uploads in memory. `before` may break a call: by throwing before it, or after half of a chunk was kept. */
function uploads(break_: (call: number) => Error | null): { readonly wire: UploadWire; readonly kept: () => Bytes; readonly pauses: () => number } {
  let bytes = new Uint8Array(0);
  let [size, calls, pauses] = [0, 0, 0];
  const state = (): UploadState => ({ id: 'u', size, received: bytes.length, is_whole: bytes.length === size });
  const called = (): void => {
    const failure = break_(++calls);
    if (failure !== null) {
      throw failure;
    }
  };
  const wire: UploadWire = {
    begin: async (_, length) => {
      called();
      size = length;
      return state();
    },
    state: async () => {
      called();
      return state();
    },
    append: async (_, offset, chunk) => {
      if (offset !== bytes.length) {
        throw new Refused('ChunkOutOfPlace', '', 409, {});
      }

      const failure = break_(++calls);
      const whole = new Uint8Array(await chunk.arrayBuffer());
      const part = failure === null ? whole : whole.subarray(0, whole.length / 2);
      const joined = new Uint8Array(bytes.length + part.length);
      joined.set(bytes);
      joined.set(part, bytes.length);
      bytes = joined;
      if (failure !== null) {
        throw failure;
      }

      return state();
    },
    complete: async () => {
      called();
      return { digest: hex(sm3(bytes)) };
    },
    pause: async () => {
      pauses++;
    },
  };
  return { wire, kept: () => bytes, pauses: () => pauses };
}

describe('uploads', () => {
  const file = new Uint8Array(5_000_000).map((_, i) => i % 249);
  const lost = (): Error => new Unreachable('lost');

  for (const broken of [[], [1], [2], [3], [2, 3, 4], [4, 6, 7, 8], [5], [5, 6]]) {
    test(`arrive whole though the calls ${broken.join() || 'none'} are lost`, async () => {
      const { wire, kept, pauses } = uploads((call) => (broken.includes(call) ? lost() : null));
      const [told, done]: [(string | null)[], number[]] = [[], []];
      await upload({ file: new Blob([file]), sm3: sm3(file), progress: (received) => done.push(received), waiting: (words) => told.push(words) }, wire);
      assert.equal(hex(sm3(kept())), hex(sm3(file)));
      assert.deepEqual(done, [...done].sort((a, b) => a - b));
      assert.equal(done.at(-1), file.length);
      assert.equal(pauses() > 0, broken.length > 0);
      assert.equal(told.some((words) => words !== null), broken.length > 0);
      assert.equal(told.at(-1), null);
    });
  }

  test('a connection that is away for long is waited for, and then it goes on where it was', async () => {
    const { wire, kept, pauses } = uploads((call) => (call > 3 && call < 60 ? lost() : null));
    await upload({ file: new Blob([file]), sm3: sm3(file), progress: () => undefined }, wire);
    assert.ok(pauses() >= 50);
    assert.equal(hex(sm3(kept())), hex(sm3(file)));
  });

  test('an upload that expired is begun anew, a refusal ends it, an ended session is said', async () => {
    const { wire, kept } = uploads((call) => (call === 3 ? new Refused('UploadUnknown', '', 404, {}) : null));
    await upload({ file: new Blob([file]), sm3: sm3(file), progress: () => undefined }, wire);
    assert.equal(hex(sm3(kept())), hex(sm3(file)));
    for (const status of [401, 413, 422]) {
      const refusing = uploads((call) => (call === 2 ? new Refused('No', 'no', status, {}) : null));
      await assert.rejects(upload({ file: new Blob([file]), sm3: sm3(file), progress: () => undefined }, refusing.wire), { code: 'No' });
      assert.equal(refusing.pauses(), 0);
    }
  });

  test('another file kept in its place is not believed', async () => {
    const { wire } = uploads(() => null);
    await assert.rejects(upload({ file: new Blob([file]), sm3: sm3(utf8('other')), progress: () => undefined }, wire), { code: 'OtherFile' });
  });
});

describe('whose keys count', () => {
  const now = new Date(Math.max(...[own, ...custodians].map(({ notBefore }) => notBefore.getTime())) + 1000);
  // The vector's certificates are v1 and say no usage; what is asked of a real one is put beside it.
  const registeredAs = (one: Certificate, usage: Partial<Certificate['usage']>, isRevoked = false): { certificate: Certificate; isRevoked: boolean } => ({
    certificate: Object.create(one, { usage: { value: { sign: false, encrypt: false, issue: false, ...usage } }, creditCode: { value: bidder } }) as Certificate, isRevoked,
  });
  const signer = registeredAs(custodians[0]!, { sign: true });

  test('a registered, valid signer of the own party may sign', () => {
    assert.equal(signerFault(signer.certificate, bidder, [signer], now), null);
  });

  test('a signer under the code of a company that goes on for the own one may sign, once it is registered for it', () => {
    assert.equal(signerFault(signer.certificate, '91440300708461136T', [signer], now), null);
  });

  for (const [name, fault, pattern] of [
    ['of another party', () => signerFault(signer.certificate, '91440300708461136T', [], now), /另一单位/],
    ['that is not registered', () => signerFault(signer.certificate, bidder, [], now), /没有登记/],
    ['that is revoked', () => signerFault(signer.certificate, bidder, [{ ...signer, isRevoked: true }], now), /已经注销/],
    ['that is out of date', () => signerFault(signer.certificate, bidder, [signer], signer.certificate.notAfter), /不在有效期内/],
    ['that is not yet valid', () => signerFault(signer.certificate, bidder, [signer], new Date(signer.certificate.notBefore.getTime() - 1)), /不在有效期内/],
  ] as const) {
    test(`a signer ${name} is named before anything long begins`, () => {
      assert.match(fault()?.message ?? '', pattern);
    });
  }

  test('one seals to own encryption keys in use, each once, at most four', () => {
    const encrypting = [own, ...custodians].map((one) => registeredAs(one, { encrypt: true }));
    assert.equal(ownKeys([...encrypting, encrypting[0]!, signer], now).length, 4);
    assert.equal(ownKeys([registeredAs(own, { encrypt: true }, true), registeredAs(custodians[1]!, { encrypt: true })], now).length, 1);
    assert.throws(() => ownKeys([registeredAs(own, { encrypt: true })], own.notAfter), { name: 'Sentence' });
    assert.throws(() => ownKeys([signer], now), { name: 'Sentence' });
  });
});

describe('files sealed elsewhere', () => {
  const facts = {
    opening: new Uint8Array(32), documents: new Uint8Array(32),
    policy: { parts: ['summary', 'all'], custodians: custodians.map(({ der }) => ({ encryptCertificate: der })) },
  } as unknown as TenderFacts;
  const name = { tender: 'E1', lot: 'L1', bidder };
  const registered = [{ certificate: own, isRevoked: false }];
  const take = async (more: Partial<SealOrder> = {}): ReturnType<typeof sealed> => sealed(more);

  async function sealed(more: Partial<SealOrder>): Promise<Parameters<typeof checkTaken>[0][number]> {
    const pieces: Bytes[] = [];
    const { bidderCertificates, custodianCertificates, ...rest } = { ...order, ...more };
    await seal({
      request: {
        ...rest, bidderCertificates: bidderCertificates.map((der) => new Certificate(der)),
        custodianCertificates: custodianCertificates.map((der) => new Certificate(der)),
      },
      secrets: drawSecrets(systemEntropy), file: new Blob(['x']), write: (piece) => {
        pieces.push(piece.slice());
      },
    });
    return desk(new MemoryStore()).run('takeIn', { place: 'other', file: new Blob(pieces) });
  }

  test('all parts of this bid are taken, in the order of the policy', async () => {
    const taken = [await take(), await take({ part: 'summary' })];
    const { version, parts, own: keys } = checkTaken(taken, name, facts, registered, 1);
    assert.equal(version, 1);
    assert.deepEqual(parts.map(({ part }) => part), ['summary', 'all']);
    assert.deepEqual(keys.map(({ id }) => hex(id)), [hex(own.id)]);
    const text = statementOf(draftOf(1, { parts }), facts.documents, false, new Date('2026-03-02T01:00:00Z'));
    assert.deepEqual(readSubmit(text).parts.map(({ fileSm3 }) => hex(fileSm3)), parts.map(({ fileSm3 }) => fileSm3));
  });

  for (const [what, more, pattern] of [
    ['another lot', { lot: 'L2' }, /不是本标段的/],
    ['another bidder', { bidder: '91440300708461136T' }, /不是本标段的/],
    ['another policy', { opening: new Uint8Array(32).fill(1) }, /另一份开标规则/],
    ['another version', { version: 2 }, /版本号不对/],
    ['other custodians', { custodianCertificates: [...custodians].reverse().map(({ der }) => der) }, /证书不对/],
    ['keys that are not registered', { bidderCertificates: [custodians[0]!.der], custodianCertificates: [own, custodians[1]!, custodians[2]!].map(({ der }) => der) }, /证书不对/],
  ] as const) {
    test(`files of ${what} are refused in a sentence`, async () => {
      const taken = [await take(), await take({ part: 'summary', ...more })];
      assert.throws(() => checkTaken(taken, name, facts, registered, 1), pattern);
    });
  }

  test('a missing or doubled part, a version that was handed in, and no sealed file at all are refused', async () => {
    const [all, summary] = [await take(), await take({ part: 'summary' })];
    assert.throws(() => checkTaken([all], name, facts, registered, 1), /2 个部分/);
    assert.throws(() => checkTaken([all, all], name, facts, registered, 1), /2 个部分/);
    assert.throws(() => checkTaken([all, summary], name, facts, registered, 2), /版本号不对/);
    assert.throws(() => checkTaken([all, summary], name, facts, [{ certificate: own, isRevoked: true }], 1), /证书不对/);
    await assert.rejects(
      desk(new MemoryStore()).run('takeIn', { place, file: new Blob(['nothing']) }), (failure: unknown) =>
        failure instanceof WorkFailed && sealFailure(failure).includes('bidseal'));
  });

  test('the vector is taken in as it is', async () => {
    const bytes = vectorBytes('small.bidseal');
    const taken = await desk(new MemoryStore()).run('takeIn', { place, file: new Blob([bytes]) });
    assert.equal(taken.fileSm3, hex(sm3(bytes)));
    assert.equal(taken.fileSize, bytes.length);
    assert.equal(fromHex(taken.headerSm3).length, 32);
  });
});

describe('what the person is told', () => {
  const zip = new Uint8Array([0x50, 0x4b, 3, 4, ...new Array<number>(100).fill(0), 0x50, 0x4b, 5, 6, ...new Array<number>(18).fill(0)]);

  test('a zip passes; an empty file, another type, half a zip and one too large do not', async () => {
    assert.equal(await fileFault(new File([zip], 'a.zip')), null);
    assert.match((await fileFault(new File([], 'a.zip')))!, /空的/);
    assert.match((await fileFault(new File(['%PDF-1.7 and more of it'], 'a.pdf')))!, /不是 zip/);
    assert.match((await fileFault(new File([zip.subarray(0, 90)], 'a.zip')))!, /不完整/);
    assert.match((await fileFault({ size: 4 * 2 ** 30 } as File))!, /太大/);
    assert.match((await fileFault({ size: 9, slice: () => ({ arrayBuffer: () => Promise.reject(new Error('gone')) }) } as unknown as File))!, /读不了/);
  });

  test('a clock that is off by an hour is said, one that is off by a minute is not', () => {
    const now = new Date('2026-03-02T01:00:00Z');
    const off = (ms: number): string | null => clockFault(now, new Date(now.getTime() + ms));
    assert.equal(off(3_600_000), '这台电脑的时钟快了 1 小时 0 分。');
    assert.equal(off(-3_600_000 - 120_000), '这台电脑的时钟慢了 1 小时 2 分。');
    assert.equal(clockFault(now, new Date(now.getTime() - 86_400_000), true), '演示中心有自己的时钟，比这台电脑快 1 天 0 分。');
    assert.equal(off(89_000), null);
  });

  test('speed and time left follow the last seconds, not what was done before a reload', () => {
    let now = 0;
    const pace = new Pace(() => now);
    assert.equal(pace.mark(40_000_000), null);
    now = 1000;
    assert.equal(pace.mark(41_000_000), 1_000_000);
    for (now = 2000; now <= 10_000; now += 1000) {
      pace.mark(41_000_000 + (now - 1000) * 2000);
    }

    assert.equal(pace.mark(59_000_000 + 2_000_000), 2_000_000);
    assert.equal(progressWords(25, 100, 1), '25 % · 0.0 MiB/s · 剩 1 分 15 秒');
    assert.equal(progressWords(1, 3, null), '33 %');
    assert.equal(progressWords(100, 100, 5), '100 %');
  });

  test('node lacks nothing that sealing needs', () => {
    assert.deepEqual(missing(), ['Web Worker']);
  });
});
