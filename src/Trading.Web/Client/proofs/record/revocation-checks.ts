// What the CAs' lists in a record say of the certificates of those who acted. Who was revoked later signed well before.
import type { Certificate } from '../certificates/certificate';
import { RevocationList, type RevokedCertificate } from '../certificates/revocation-list';
import { hex, sameBytes } from '../primitives/bytes';
import { sm3 } from '../primitives/sm3';
import { isNameless, platform, type SaidAct } from './acts';
import { expect, type Told } from './finding';
import { JsonFields } from './json-fields';
import { recordPaths, type OpenedRecord } from './opened-record';

interface Taken {
  readonly list: RevocationList;
  readonly signer: Certificate;
  readonly takenAt: Date;
  /** The CA's key and the part of its list: a later one takes the place of the one before. */
  readonly place: string;
}

/** Nobody acted with a certificate that was revoked by the list in force then. Gives the rest of a sentence. */
export async function revocationsTold(record: OpenedRecord, acts: readonly SaidAct[]): Promise<Told> {
  const lists = await listsOf(record);
  if (lists.length === 0) {
    return { chinese: '；没有吊销列表', english: '; the archive contains no certificate revocation list (CRL)' };
  }

  const [keys, { subject }, last] = [await record.keys(), await record.manifest(), inForce(lists)];
  let late = 0;
  for (const act of acts.filter((one) => one.by.role !== platform.role && !isNameless(subject, one))) {
    const key = keys.get(act.by.certificate) ?? [];
    const revoked = ofKey(last, key);
    if (revoked === undefined || revoked.at > act.at) {
      continue;
    }

    const minute = revoked.at.toISOString().slice(0, 16).replace('T', ' ');
    expect(
      ofKey(inForce(lists.filter(({ takenAt }) => takenAt <= act.at)), key) === undefined,
      `事件 ${act.event.version}：按当时的吊销列表，证书 ${act.by.certificate} 已于 ${minute} UTC 被吊销`,
      `event ${act.event.version}: the CA had revoked the certificate ${act.by.certificate} on ${minute} UTC, according to the CRL then in force`);
    late++;
  }

  const newest = new Date(Math.max(...lists.map(({ list }) => list.thisUpdate.getTime()))).toISOString().slice(0, 10);
  return {
    chinese: `；按 ${lists.length} 份吊销列表，使用时均未被吊销，最后一份 ${newest}${late > 0 ? `，但有 ${late} 个行为早于列表所能说明` : ''}`,
    english: `; according to ${lists.length} CRLs (the latest dated ${newest}), no certificate had been revoked when it was used`
      + (late > 0 ? `, except in ${late} events that occurred before the centre had a CRL listing the revocation` : ''),
  };
}

async function listsOf(record: OpenedRecord): Promise<readonly Taken[]> {
  if (!record.archive.has(recordPaths.revocationLists)) {
    return [];
  }

  const issuers = await record.issuers();
  return Promise.all((await record.lines(recordPaths.revocationLists)).map(async (line, i) => {
    const taken = JsonFields.parse(line, `revocation list ${i + 1}`);
    const path = `${recordPaths.revocations}${hex(taken.digest('list'))}.crl`;
    const der = await record.archive.bytes(path);
    const list = new RevocationList(der);
    expect(
      sameBytes(sm3(der), taken.digest('list')) && list.thisUpdate.getTime() === taken.time('this_update').getTime(),
      `${path} 不是所说的那份列表`, `${path} does not match the digest or date recorded for this CRL.`);
    const signer = list.signerAmong(issuers);
    expect(
      signer !== undefined && sameBytes(signer.id, taken.digest('signer')),
      `${path} 不是由本档案的 CA 签发`, `${path} is not signed by the recorded CA, or that CA is not trusted.`);
    return {
      list, signer, takenAt: taken.time('taken_at'), place: [hex(signer.id), ...taken.has('points') ? taken.texts('points') : []].join('\n'),
    };
  }));
}

/** Of each CA's key the last one, or the last of each part. */
function inForce(lists: readonly Taken[]): readonly Taken[] {
  const last = new Map<string, Taken>();
  for (const one of lists) {
    const before = last.get(one.place);
    if (before === undefined || one.takenAt > before.takenAt) {
      last.set(one.place, one);
    }
  }

  return [...last.values()].filter(({ list }) => list.count > 0);
}

/**
 * Why a key counted no more; undefined where it did. One whose CA gave it a further certificate goes on with that, unless the key itself may be
 * in other hands.
 */
function ofKey(lists: readonly Taken[], key: readonly Certificate[]): RevokedCertificate | undefined {
  const found = key.map((certificate) => lists.find(({ list, signer }) =>
    list.find(certificate) !== undefined && signer.publicKey.verify(certificate.signed, certificate.signature))?.list.find(certificate));
  return found.find((one) => one?.isOfTheKey === true) ?? (found.includes(undefined) ? undefined : found.at(-1));
}
