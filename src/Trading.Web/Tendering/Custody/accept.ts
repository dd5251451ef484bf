// A custodian's acceptance: opens the test envelope here, checks that it was made for this policy and this key, and only then
// makes the statement that tells its value.
import { Certificate } from '../../Client/proofs/certificates/certificate';
import { fromBase64, fromHex, sameBytes } from '../../Client/proofs/primitives/bytes';
import { asDigest, sm3OfText, type Digest } from '../../Client/proofs/primitives/sm3';
import { custodyText } from '../../Client/proofs/records/custody';
import { readPolicy } from '../../Client/proofs/records/opening';
import { SignedText } from '../../Client/proofs/records/signed-text';
import { custodyTestSm3, holdsCustodyTest, openCustodyTest } from '../../Client/proofs/sealing/custody-test';
import { ask, tenderAct, type ActAnswer } from '../../Client/pages/centre';
import type { KeyBox, OpenKey } from '../../Client/pages/key-box';
import { Sentence } from '../../Client/pages/say';

interface TenderWire {
  readonly policy: string;
  readonly custodians: readonly { readonly number: number; readonly test: { readonly sm3: string; readonly envelope: string } | null }[];
}

export interface Acceptance {
  readonly text: string;
  readonly signer: OpenKey;
}

/** What is to be signed, once the envelope was opened here and found to be right. */
export async function openTest(tender: string, box: KeyBox, now: () => Date): Promise<Acceptance> {
  const { signing, encryption } = await box.open('both');
  if (signing === null) {
    throw new Error('Opened without a signing key.');
  }

  let view = await ask<TenderWire>(`/api/tenders/${tender}`);
  const policy = readPolicy(view.policy);
  const sm3 = sm3OfText(view.policy);
  const own = policy.custodians
    .find(({ signCertificate }) => sameBytes(new Certificate(signCertificate).id, signing.certificate.id));
  if (own === undefined || policy.tender !== tender) {
    throw new Sentence('这份签名证书不是本项目的保管人；请换用开标规则登记的密钥文件。',
      'This signing certificate is not a custodian\'s of this tender; use the key file that the opening policy names.');
  }

  const certificate = new Certificate(own.encryptCertificate);
  const pair = encryption.find(({ key }) => sameBytes(key.publicKey.id, certificate.id));
  if (pair === undefined) {
    throw new Sentence('所选文件里没有开标规则登记的那把加密密钥；请把它的密钥文件一起选上。投标文件只封给那一把。',
      'The chosen files lack the encryption key that the opening policy names; choose its key file too. Bids are sealed to that one alone.');
  }

  const testOf = (wire: TenderWire): { readonly sm3: string; readonly envelope: string } | null =>
    wire.custodians.find(({ number }) => number === own.number)?.test ?? null;
  for (let attempt = 0; attempt < 2; attempt++) {
    let test = testOf(view);
    if (test === null || attempt > 0) {
      await tenderAct(tender, 'ask_custody_test', {}, 'Custodian');
      view = await ask<TenderWire>(`/api/tenders/${tender}`);
      test = testOf(view);
    }

    const opened = test === null ? null : await check(test, sm3, own.number, certificate, pair);
    if (opened !== null) {
      return {
        text: custodyText({
          tender, policy: sm3, custodian: own.number, certificate: certificate.id, testSm3: opened.sm3, opened: opened.value,
          time: now(),
        }),
        signer: signing,
      };
    }
  }

  throw new Sentence('中心给的验证密文不是为这份规则和这把密钥所封，没有签署任何东西；请告知交易中心。',
    'The test envelope was not made for this policy and this key; nothing was signed. Tell the centre.');
}

export async function sendAcceptance(tender: string, { text, signer }: Acceptance): Promise<ActAnswer> {
  const statement = (await SignedText.sign(text, signer.key)).toWire();
  return tenderAct(tender, 'accept_custody', { statement, certificate: signer.certificate.toPem() }, 'Custodian');
}

async function check(
  test: { readonly sm3: string; readonly envelope: string }, policy: Digest, number: number, certificate: Certificate,
  { key }: OpenKey,
): Promise<{ readonly value: Digest; readonly sm3: Digest } | null> {
  const envelope = fromBase64(test.envelope);
  const value = envelope === null ? null : await openCustodyTest(envelope, number, key);
  const sm3 = asDigest(fromHex(test.sm3));
  const isRight = envelope !== null && value !== null && sameBytes(custodyTestSm3(number, value), sm3)
    && holdsCustodyTest(envelope, policy, number, value, certificate);
  return isRight ? { value, sm3 } : null;
}
