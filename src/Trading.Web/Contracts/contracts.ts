// A contract that is performed: papers handed in and signed, bonds, payments.
import { startForms, type FilledForm, type Requests } from '../Client/acts/submit';
import { signConsent } from '../Client/pages/consent';
import { Sentence } from '../Client/pages/say';
import { readLines } from '../Client/proofs/records/line-record';
import { shapeOf } from '../Client/proofs/records/shapes';

startForms({ sign_paper: signPaper });

/** Signs the text that the page shows, if it belongs to the form's document. */
async function signPaper({ content, statement, keys }: FilledForm): Promise<Requests['sign_paper']> {
  const number = Number(content['number']);
  if (readLines(shapeOf('contract-paper/1'), statement).text('number') !== String(number)) {
    throw new Sentence('显示的文本不是这份文书，没有签名；请刷新页面。',
      'The text shown does not belong to this document; nothing was signed. Refresh the page.');
  }

  return { number, ...await signConsent(keys(), statement) };
}
