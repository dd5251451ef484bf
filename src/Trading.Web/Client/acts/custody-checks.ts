// Decides whether a custodian's page may accept the end of the bidders' decryption without asking.
import { Sentence } from '../pages/say';
import { hex, sameBytes } from '../proofs/primitives/bytes';
import { sm3OfText } from '../proofs/primitives/sm3';
import { readLiveSet, readWindowShut } from '../proofs/records/opening';

export interface Accepted {
  /** The live-set/1 text that the custodian confirmed. */
  readonly liveSet: string | undefined;
  /** The digest of the window-shut/1 text that the custodian or its page accepted, in hexadecimal. */
  readonly windowShut: string | undefined;
}

/**
 * Returns the reason to stop and ask, or null if exactly the confirmed bids were all decrypted.
 * @param parts The number of encrypted files in one bid.
 */
export function doubtAbout(text: string, { liveSet, windowShut }: Accepted, parts: number): Sentence | null {
  if (windowShut === hex(sm3OfText(text))) {
    return null;
  }

  const shut = readWindowShut(text);
  if (windowShut !== undefined || liveSet === undefined || !sameBytes(shut.liveSet, sm3OfText(liveSet))
    || shut.bids.length * parts !== readLiveSet(liveSet).count) {
    return new Sentence(
      '解密情况与您先前确认的名单对不上，已停止自动办理。请先告知主持人，查明原因之后再继续。',
      'The decryption results do not match the list that you confirmed, so the page has stopped. Ask the host before you continue.');
  }

  const missing = shut.bids.filter(({ state }) => state !== 'released').length;
  return missing === 0 ? null : new Sentence(
    `有 ${missing} 家投标人没有解密，其投标文件将不予开启。已暂停自动办理：请核对名单，再点击按钮继续。`,
    `Bids that were not decrypted and will stay closed: ${missing}. The page has paused: check the list, then press the button.`);
}
