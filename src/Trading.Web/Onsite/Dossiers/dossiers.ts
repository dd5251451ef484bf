// Countersigns a dossier's manifest: the one whose digest the page shows, or the one that the officer has just compiled.
import type { FollowUp } from '../../Client/acts/follow-up';
import { startForms, type FilledForm, type Requests } from '../../Client/acts/submit';
import { act, ask } from '../../Client/pages/centre';
import type { OpenKey } from '../../Client/pages/key-box';
import { Sentence } from '../../Client/pages/say';
import { hex, utf8 } from '../../Client/proofs/primitives/bytes';
import { sm3 } from '../../Client/proofs/primitives/sm3';
import { readLines } from '../../Client/proofs/records/line-record';
import { shapeOf } from '../../Client/proofs/records/shapes';
import { SignedText } from '../../Client/proofs/records/signed-text';

interface Volume {
  readonly tender: string;
  readonly lot: string;
  readonly number: number;
  /** The digest of the manifest that the page shows. A new volume has none. */
  readonly digest?: string;
}

const role = 'Attestation';

startForms(
  { countersign_volume: async (form) => countersign(volumeOf(form), await form.keys().signing()) },
  { make_volume: countersignNext });

async function countersignNext(form: FilledForm): Promise<FollowUp> {
  const [volume, signing] = [volumeOf(form), await form.keys().signing()];
  const path = `/api/dossiers/${volume.tender}/acts/countersign_volume`;
  return { send: async () => act(path, await countersign(volume, signing), role) };
}

function volumeOf({ content, data }: FilledForm): Volume {
  return { ...content, ...data as Partial<Volume> } as Volume;
}

/** The key shows the manifest's summary and asks for confirmation before it signs. */
async function countersign(
  { tender, lot, number, digest }: Volume, { key, certificate }: OpenKey,
): Promise<Requests['countersign_volume']> {
  const { text } = await ask<{ text: string }>(`/api/dossiers/${tender}/lots/${lot}/volumes/${number}/files`, { role });
  const manifest = readLines(shapeOf('dossier/1'), text);
  const isVolume = manifest.text('tender') === tender && manifest.text('lot') === lot
    && manifest.text('number') === String(number);
  if (!isVolume || (digest !== undefined && hex(sm3(utf8(text))) !== digest)) {
    throw new Sentence('取得的卷宗目录与本页显示的不符，没有签名。请刷新本页。', 'The manifest is not the one that this page shows: nothing was signed. Reload the page.');
  }

  const [signature] = (await SignedText.sign(text, key)).toWire().signatures;
  return { lot, number, signature: signature!, certificate: certificate.toPem() };
}
