// A member's marks on their way to the committee: closed to its session key, and bound by a signed digest.
import { base64, concat, utf8 } from '../../Client/proofs/primitives/bytes';
import { draw, systemEntropy } from '../../Client/proofs/primitives/entropy';
import { sm3 } from '../../Client/proofs/primitives/sm3';
import { sheetCommitment, sheetMessage, sheetText } from '../../Client/proofs/records/evaluation';
import { SignedText } from '../../Client/proofs/records/signed-text';
import { sealForSession } from '../../Client/proofs/sealing/envelope';
import { ask, tenderAct, type ActAnswer } from '../../Client/pages/centre';
import type { KeyBox } from '../../Client/pages/key-box';
import { checkSession, type SessionWire } from '../../Client/acts/opening-kit';

export interface SheetPlace {
  readonly tender: string;
  readonly lot: string;
  readonly role: string;
}

export interface ScoreReason {
  readonly bidder: string;
  readonly item: string;
  readonly text: string;
  readonly file?: string;
  readonly page?: number;
}

/** Seals and submits a sheet, or the correction of one score, so that nobody reads it before all sheets are in. */
export async function commitSheet(
  place: SheetPlace, marks: string, reasons: readonly ScoreReason[], box: KeyBox, time: Date,
  command: 'commit_sheet' | 'correct_score',
): Promise<ActAnswer> {
  const { tender, lot, role } = place;
  const { key, certificate } = await box.signing();
  const session = await checkSession(await ask<SessionWire>(`/api/tenders/${tender}/lots/${lot}/evaluation`, { role }), tender, lot);
  const nonce = draw(systemEntropy, 32);
  // With reasons, the salt is their digest, so that the signature covers them.
  const json = reasons.length === 0 ? null : utf8(JSON.stringify({ nonce: base64(nonce), reasons }));
  const salt = json === null ? nonce : sm3(json);
  const message = concat(sheetMessage(salt, marks), ...(json === null ? [] : [new Uint8Array(1), json]));
  const text = sheetText({ tender, lot, member: certificate.id, session: session.id, sheetSm3: sheetCommitment(salt, marks), time });
  return tenderAct(tender, command, {
    lot,
    statement: (await SignedText.sign(text, key)).toWire(),
    certificate: certificate.toPem(),
    envelope: base64(sealForSession(message, session, systemEntropy)),
  }, role);
}
