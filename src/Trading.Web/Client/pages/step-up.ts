// Final acts in the browser. Whoever has such an act on its page needs a key box there (`_Keys`, use "sign") and calls:
//
//   await finalPartyAct(box, '撤销角色', party, 'revoke_role', { certificate, role }, 'SecurityAdministrator');
//
// The person sees the words and a summary of the command in a dialogue, signs with the key of the box, and the act is sent.
// Refusals and a cancelled dialogue are thrown as sentences, as `tenderAct` throws them; nothing typed is lost.
import { fromHex, utf8 } from '../proofs/primitives/bytes';
import { sm3 } from '../proofs/primitives/sm3';
import { canonicalText, type Json } from '../proofs/records/canonical';
import { stepUpText } from '../proofs/records/identity';
import { SignedText } from '../proofs/records/signed-text';
import { agree } from './agree';
import { ask, newCommandId, sendAct, type ActAnswer } from './centre';
import type { KeyBox } from './key-box';
import { say, Sentence } from './say';

interface Challenge {
  readonly origin: string;
  readonly nonce: string;
  readonly time: string;
}

interface Subject {
  readonly tender: string | null;
  readonly party: string | null;
  readonly path: string;
}

type Command = Readonly<Record<string, Json | null | undefined>>;

/** A final act of a party: certificates and roles. Without a role, as any person of it. */
export function finalPartyAct(
  box: KeyBox, words: string, party: string, name: string, command: Command, role?: string,
): Promise<ActAnswer> {
  return perform(box, words, { tender: null, party, path: `/api/parties/${party}/acts/${name}` }, name, command, role);
}

/** A final act of a draw. */
export function finalDrawAct(
  box: KeyBox, words: string, draw: string, name: string, command: Command, role: string,
): Promise<ActAnswer> {
  return finalAct(box, words, `/api/draws/${draw}/acts/${name}`, command, role);
}

/**
 * A final act of anything else, by its address. Without words no dialogue opens, because an earlier one covered it.
 * @param alsoSigned A statement that the caller signs afterwards. The same dialogue covers it.
 */
export function finalAct(
  box: KeyBox, words: string | null, path: string, command: Command, role: string, alsoSigned?: string,
): Promise<ActAnswer> {
  const tender = /^\/api\/tenders\/([^/]+)\/acts\//.exec(path)?.[1] ?? null;
  const party = /^\/api\/parties\/([^/]+)\/acts\//.exec(path)?.[1] ?? null;
  return perform(box, words, { tender, party, path }, path.slice(path.lastIndexOf('/') + 1), command, role, alsoSigned);
}

/** A final act of an auction. */
export function finalAuctionAct(
  box: KeyBox, words: string, auction: string, name: string, command: Command, role: string,
): Promise<ActAnswer> {
  return perform(box, words, { tender: null, party: null, path: `/api/auctions/${auction}/acts/${name}` }, name, command, role);
}

async function perform(
  box: KeyBox, words: string | null, { tender, party, path }: Subject, act: string, command: Command, role?: string,
  alsoSigned?: string,
): Promise<ActAnswer> {
  const { key, certificate } = await box.signing();
  const { origin, nonce, time } = await ask<Challenge>('/api/step-up/challenge', { method: 'POST' });
  if (origin !== location.origin) {
    throw new Sentence(
      `服务器自称 ${origin}，与地址栏不符：没有签名，请告知中心。`,
      `The server calls itself ${origin}, not what the address bar says: nothing was signed, tell the centre.`);
  }

  // What is sent is what was digested, without the fields that are not there.
  const content = canonicalText(command);
  const commandId = newCommandId();
  const text = stepUpText({
    origin, act, tender, lot: typeof command['lot'] === 'string' ? command['lot'] : null, party, content: sm3(utf8(content)),
    command: commandId, certificate: certificate.id, nonce: fromHex(nonce), time: new Date(time),
  });
  const { closed } = words === null ? { closed: Promise.resolve() } : await agree({
    title: say('签署办理确认书', 'Confirm by signature'),
    about: words,
    command: content,
    facts: tender === null && document.querySelector('[data-fact]') === null
      ? [[say('事项', 'Matter'), document.querySelector('h1')?.textContent.trim() ?? '']] : [],
    sentence: say(
      '此事项办理后不可撤回。请核对以下内容，在两分钟内签名；签名只对这一次办理有效。',
      'This action is irreversible. Check the details and sign within two minutes. The signature is valid for this action only.'),
    button: say('签名并办理', 'Sign and submit'),
  }, alsoSigned === undefined ? text : [text, alsoSigned]);
  try {
    const statement = await SignedText.sign(text, key);
    const answer = await sendAct(path, {
      command_id: commandId, command: JSON.parse(content) as unknown,
      step_up: { statement: statement.toWire(), certificate: certificate.toPem() },
    }, role);
    await closed;
    return answer;
  } catch (failure) {
    await closed;
    throw box.explain(failure);
  }
}
