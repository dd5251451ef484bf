// The handover that an officer signs together with the department's last action on a tender.
import { tenderAct } from '../pages/centre';
import { signConsent } from '../pages/consent';
import type { KeyBox } from '../pages/key-box';
import { writeLines, type Line } from '../proofs/records/line-record';
import { shapeOf } from '../proofs/records/shapes';
import { timeText } from '../proofs/records/times';
import type { FollowUp } from './follow-up';

const handOvers = {
  Reception: { from: 'reception', to: 'organisation' },
  Organisation: { from: 'organisation', to: 'attestation' },
} as const;

export interface HandOver {
  readonly tender: string;
  readonly role: keyof typeof handOvers;
  readonly time: Date;
  readonly remarks?: string;
}

/** Unlocks the key at once, so that a wrong passphrase stops the action before its first command. */
export async function handOverOf(box: KeyBox, { tender, role, time, remarks }: HandOver): Promise<FollowUp> {
  const { certificate } = await box.signing();
  const { from, to } = handOvers[role];
  const note: readonly Line[] = remarks === undefined ? [] : [['remarks', remarks]];
  const statement = writeLines(shapeOf('handover/1'), [
    ['tender', tender], ['from', from], ['to', to], ['by', certificate.id], ...note, ['time', timeText(time)],
  ]);
  return {
    statement,
    send: async () => tenderAct(tender, 'hand_over', { to, ...await signConsent(box, statement) }, role),
  };
}
