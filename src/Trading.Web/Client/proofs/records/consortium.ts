// 共同投标协议 consortium/1, and the file in which it goes from member to member: text, signatures, and the certificate of each.
import { Certificate } from '../certificates/certificate';
import { utf8 } from '../primitives/bytes';
import type { Signer } from '../primitives/sm2';
import { expectDistinct, readLines, writeLines, type Line } from './line-record';
import { shapeOf } from './shapes';
import { SignedText } from './signed-text';
import { timeText } from './times';

export interface AgreedMember {
  readonly code: string;
  readonly name: string;
  /** Of the contract's sum, in whole percent. */
  readonly share: number;
  readonly work: string;
}

/** Its name in an opening list, which no field of the documents can have. */
export const agreement_name = 'consortium/1';

export const longest_agreement = 64 * 1024;

const most_members = 10;
const certificate_mark = '-----BEGIN CERTIFICATE-----';

export class Agreement {
  public readonly tender: string;
  public readonly lot: string;

  /** The leader first. */
  public readonly members: readonly AgreedMember[];

  private constructor(public readonly signed: SignedText, private readonly certificates: readonly Certificate[]) {
    const group = readLines(shapeOf('consortium/1'), signed.text);
    [this.tender, this.lot] = [group.text('tender'), group.text('lot')];
    this.members = group.many('member').map((one) => ({ code: one.word(0), share: Number(one.word(1)), name: one.text('name'), work: one.text('work') }));
    expectDistinct(this.members.map(({ code }) => code), 'a company is a member once');
    if (this.members.reduce((sum, { share }) => sum + share, 0) !== 100 || signed.signatures.length !== certificates.length || certificates.length > most_members) {
      throw new RangeError('The shares make 100, and each signature has its certificate.');
    }
  }

  /** Before anybody has signed it. */
  public static of(tender: string, lot: string, members: readonly AgreedMember[], time: Date): Agreement {
    return new Agreement(new SignedText(writeLines(shapeOf('consortium/1'), [
      ['tender', tender],
      ['lot', lot],
      ...members.flatMap(({ code, share, name, work }): readonly Line[] => [['member', code, share], ['name', name], ['work', work]]),
      ['liability', 'joint-and-several'],
      ['time', timeText(time)],
    ]), []), []);
  }

  /** Reads what {@link toFile} writes, line ends of other systems aside; null where it is anything else. */
  public static read(file: string): Agreement | null {
    const text = file.replace(/^\uFEFF+/u, '').replaceAll('\r\n', '\n');
    const [head = '', ...pems] = text.split(`\n${certificate_mark}`);
    try {
      return utf8(text).length > longest_agreement ? null
        : new Agreement(SignedText.parseFile(pems.length === 0 ? text : `${head}\n`), pems.map((pem) => Certificate.fromPem(`${certificate_mark}${pem}\n`)));
    } catch {
      return null;
    }
  }

  /** With one more signature; an earlier one of the same company gives way to it. */
  public async with(key: Signer, certificate: Certificate): Promise<Agreement> {
    const isOthers = (_: unknown, i: number): boolean => this.certificates[i]?.creditCode !== certificate.creditCode;
    const signed = await new SignedText(this.signed.text, this.signed.signatures.filter(isOthers)).with(key);
    return new Agreement(signed, [...this.certificates.filter(isOthers), certificate]);
  }

  /** The company's own certificate, with whose key this text was signed. Who vouches for it only the centre's CAs say. */
  public signerOf(code: string): Certificate | undefined {
    return this.certificates.find((certificate, i) => certificate.creditCode === code && certificate.usage.sign
      && new SignedText(this.signed.text, this.signed.signatures.slice(i, i + 1)).check([certificate.publicKey]) === null);
  }

  public toFile(): string {
    return this.signed.toFile() + this.certificates.map((certificate) => certificate.toPem()).join('');
  }
}
