// Recognises an archive of a later release by its zip comment (docs/spec/sealing.md G).
import type { Told } from './finding';

/** The major and minor version of this build. A test compares it with the server's. */
const ownVersion: readonly [number, number] = [1, 6];

/** Returns the request to upgrade, or null if this verifier knows the archive's version. */
export async function upgradeRequest(file: Blob): Promise<Told | null> {
  const tail = await file.slice(Math.max(0, file.size - 32)).text();
  const written = /Trading (\d{1,6})\.(\d{1,6})\.\d{1,6}$/.exec(tail);
  if (written === null || (Number(written[1]) - ownVersion[0] || Number(written[2]) - ownVersion[1]) <= 0) {
    return null;
  }

  return {
    chinese: `档案来自更新的版本（${written[0]}），尚未核验。请用该版本或更新的 trading verify 核验。`,
    english: `Not verified: a later release (${written[0]}) wrote this archive. Use trading verify of that version or later.`,
  };
}
