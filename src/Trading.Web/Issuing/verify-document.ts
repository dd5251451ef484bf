// Compares a chosen file with the digests of the issued files, without uploading it.
import { whenChosen } from '../Client/pages/chosen';
import { find } from '../Client/pages/form';
import { say } from '../Client/pages/say';
import { hex } from '../Client/proofs/primitives/bytes';
import { sm3 } from '../Client/proofs/primitives/sm3';

/** No issued file is larger. */
const maximum_bytes = 64 * 1024 * 1024;

const input = find<HTMLInputElement>(document.body, '#held');
const verdict = find<HTMLElement>(document.body, '#verdict');

async function compare(file: File): Promise<void> {
  const digest = file.size > maximum_bytes ? '' : hex(sm3(new Uint8Array(await file.arrayBuffer())));
  const isIssued = document.querySelector(`[data-issued="${digest}"]`) !== null;
  verdict.className = isIssued ? 'notice good' : 'notice bad';
  verdict.textContent = isIssued
    ? say('文件与本中心出具的完全一致。', 'The file is identical to the one that the centre issued.')
    : say('文件与本中心出具的不一致：它被修改、另存过，或者是另一份文书。', 'The file differs: it was changed or saved again, or is another document.');
}

whenChosen(input, () => {
  const file = input.files?.[0];
  [verdict.className, verdict.textContent] = ['', ''];
  if (file !== undefined) {
    compare(file).catch(() => {
      verdict.textContent = say('无法读取文件，请重新选择。', 'The file could not be read. Choose it again.');
    });
  }
});
