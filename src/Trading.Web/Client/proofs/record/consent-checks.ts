// Who agreed to conditions under a signature of its own: the supervisor to those of a draw, centre and supervisor to those of a selection,
// centre and seller to those of an auction.
import { Certificate } from '../certificates/certificate';
import { hex, sameBytes } from '../primitives/bytes';
import { sm3 } from '../primitives/sm3';
import { canonicalBytes } from '../records/canonical';
import { readTerms } from '../records/kept';
import { actsOf } from './acts';
import type { Check } from './checking';
import { expect, found } from './finding';

const openings = ['draw_opened', 'selection_published', 'auction_announced'];
const consents = ['draw_countersigned', 'selection_approved', 'terms_signed'];

export const termsAreSigned: Check = async ({ record }) => {
  const [{ subject, id }, acts] = [await record.manifest(), await actsOf(record)];
  const signed = acts.filter(({ event, body }) => consents.includes(event.type) && body.has('signed'));
  const terms = acts.find(({ event }) => openings.includes(event.type))?.body.one('terms');
  if (signed.length === 0 || terms === undefined) {
    return found('tool', '没有签名，同意与否只凭本中心的登录记录；其余由命令行工具核验', 'no signature: only the centre\'s login shows who agreed; the rest is checked by the command line tool');
  }

  for (const { event: { version }, body, by } of signed) {
    const amended = acts.filter(({ event }) => event.type === 'auction_amended' && event.version < version).at(-1);
    const digest = sm3(canonicalBytes((amended?.body.one('terms') ?? terms).json));
    const consent = body.one('signed');
    const [certificate, statement] = [Certificate.fromPem(consent.text('certificate')), consent.signed('statement')];
    const said = readTerms(statement.text);
    const isTheirs = hex(certificate.id) === by.certificate && statement.signatures.length === 1 && statement.check([certificate.publicKey]) === null;
    expect(
      isTheirs && said.subject === subject && said.id === id && sameBytes(said.terms, digest),
      `事件 ${version}：签名不是对这些条件的`, `event ${version}: the signature is not the actor's, or is not for these conditions`);
  }

  const roles = signed.map(({ by }) => by.role).join(', ');
  return found('part', `${roles} 对这些条件的签名成立；是否合乎规则由命令行工具重算`, `${roles} signed these conditions; the command line tool checks whether they follow the rules`);
};
