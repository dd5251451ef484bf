// Seals a sample bid for the self-test, through the same worker, store and trial opening as a real one.
import type { OpenKey } from '../../Client/pages/key-box';
import { Sentence } from '../../Client/pages/say';
import type { Certificate } from '../../Client/proofs/certificates/certificate';
import { fromHex, hex } from '../../Client/proofs/primitives/bytes';
import { SoftwareKey } from '../../Client/proofs/primitives/sm2';
import type { Custodian, PolicyRecord } from '../../Client/proofs/records/opening';
import type { WorkerLink } from '../../Client/sign/worker-link';
import { placeOf } from './draft';
import { HeldBid, type Held } from './held-bid';
import { make } from './making';
import type { SealTasks } from './seal-desk';

const name = { tender: 'self-test', lot: '1', bidder: '0'.repeat(18) };
const sample_bytes = 200_000;

/** Seals the sample to the key, reads it back and deletes it. Returns whether it would have survived a reload. */
export async function sealTrialBid(link: WorkerLink<SealTasks>, key: OpenKey, now: Date): Promise<boolean> {
  const bid = new HeldBid(link, placeOf(name));
  try {
    await bid.wipe();
    const held = await bid.hold(await make(link, {
      place: bid.place, name, version: 1, policy: policyFor(key.certificate), opening: new Uint8Array(32),
      own: [key.certificate], keys: [key], passphrase: 'self-test', helper: () => link, progress: () => undefined,
      list: new Blob(), files: new Map([['all', new File([new Uint8Array(sample_bytes)], 'sample')]]),
    }, now));
    await readBack(link, bid.place, held);
    return held.survivesReload;
  } finally {
    await bid.wipe();
  }
}

async function readBack(link: WorkerLink<SealTasks>, place: string, held: Held): Promise<void> {
  const file = (held.survivesReload ? await link.run('find', { place }) : held)?.files[0];
  if (file === undefined || (await link.run('digest', { file })).sm3 !== held.draft.parts[0]?.fileSm3) {
    throw new Sentence(
      '浏览器没有原样读回刚保存的密文，请换一个浏览器或一台电脑。',
      'The browser did not return the encrypted file that it had just stored. Use another browser or computer.');
  }
}

function policyFor(own: Certificate): PolicyRecord {
  return {
    tender: name.tender, lots: [name.lot], parts: ['all'], release: 'bidder', remedies: [], attend: '',
    threshold: { needed: 2, total: 2 }, custodians: [1, 2].map((number) => sampleCustodian(number, own)),
  };
}

/** Sealing reads only a custodian's public key, so a copy of any certificate with a new key will do. */
function sampleCustodian(number: number, { der, publicKey }: Certificate): Custodian {
  const copy = fromHex(hex(der).replace(hex(publicKey.encoded), hex(SoftwareKey.generate().publicKey.encoded)));
  return { number, role: 'centre', code: name.bidder, name: '', encryptCertificate: copy, signCertificate: copy };
}
