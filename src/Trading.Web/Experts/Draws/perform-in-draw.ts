// Performs a task of an expert draw, in its room or on the page for the day.
import { performDraw } from '../../Client/acts/draw';
import { halfOf } from '../../Client/acts/halves';
import { Participation } from '../../Client/acts/participation';
import { noKeys, submitWith, type FilledForm, type Requests } from '../../Client/acts/submit';
import type { ActAnswer } from '../../Client/pages/centre';
import { signTerms } from '../../Client/pages/consent';
import type { KeyBox } from '../../Client/pages/key-box';
import { Certificate } from '../../Client/proofs/certificates/certificate';
import { base64, fromBase64, fromHex } from '../../Client/proofs/primitives/bytes';
import { systemEntropy } from '../../Client/proofs/primitives/entropy';
import { sealForSession } from '../../Client/proofs/sealing/envelope';

const submit = submitWith({
  countersign_draw: signedTerms,
  agree_to_appointment: signedTerms,
  release_half: ownHalf,
  recover_pool: ownHalf,
  async join_draw(form) {
    const [own] = (await form.keys().open('both')).encryption;
    return { encryption_certificate: own?.certificate.toPem() ?? '' };
  },
  async send_to_printer(form) {
    const content = form.content as { printer: string };
    const half = fromBase64((await ownHalf(form)).half) ?? new Uint8Array(0);
    return { ...content, envelope: base64(sealForSession(half, Certificate.fromPem(content.printer), systemEntropy)) };
  },
});

export async function performInDraw(card: HTMLElement, box: KeyBox | null, now: () => Date): Promise<ActAnswer> {
  const { command = '', form } = card.dataset;
  const answer = await (form === 'draw' ? performDraw(card, box ?? noKeys(), now) : submit(card, box, now));
  // Joining or countersigning is the person's one decision. The page then runs the three rounds.
  if (['join_draw', 'countersign_draw'].includes(command)) {
    new Participation(card).join('draw');
  }

  if (answer.events.some(({ type }) => type === 'sheet_printed')) {
    window.location.assign(`/draws/${drawOf(card) ?? ''}/sheet?numbered=true`);
  }

  return answer;
}

/** Returns undefined if the card does not belong to an expert draw. */
export function drawOf(card: HTMLElement): string | undefined {
  return /^\/api\/draws\/([^/]+)\/acts$/.exec(card.dataset['acts'] ?? '')?.[1];
}

async function signedTerms(form: FilledForm): Promise<Requests['agree_to_appointment']> {
  const terms = form.data as string;
  return { terms, signed: await signTerms(form.keys(), 'draw', drawOf(form.card) ?? '', fromHex(terms), form.now()) };
}

async function ownHalf(form: FilledForm): Promise<Requests['release_half']> {
  return { half: await halfOf(form.data as string, form.keys()) };
}
