// A bidder's questions and written objections: a question goes without a name, an objection is signed.
import { answerFiles } from '../../Client/acts/answer-files';
import { hex } from '../../Client/proofs/primitives/bytes';
import { objectionText, paragraphsOf } from '../../Client/proofs/records/enquiries';
import { SignedText } from '../../Client/proofs/records/signed-text';
import { tenderAct } from '../../Client/pages/centre';
import { busy, centreTime, fault, find, sentenceOf } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { say, Sentence } from '../../Client/pages/say';

const most_characters = 2_000;
const root = document.querySelector<HTMLElement>('#enquiries');
if (root !== null) {
  const { tender = '', party = '' } = root.dataset;
  const keys = document.querySelector<HTMLElement>('#keys [data-keys]');
  const box = keys === null ? null : new KeyBox(keys);
  const now = keys === null ? (): Date => new Date() : centreTime(keys);
  document.querySelector('#keys')?.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  for (const form of root.querySelectorAll<HTMLFormElement>('form[data-ask], form[data-object]')) {
    form.addEventListener('input', () => {
      fault(find<HTMLTextAreaElement>(form, 'textarea'), null);
    });
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const wrong = find<HTMLElement>(form, '[data-error]');
      wrong.hidden = true;
      void busy(find(form, 'button[type=submit]'), find(form, '[data-working]'), say('正在提交…', 'Sending …'), async () => {
        const paragraphs = textOf(form);
        if (form.dataset['object'] === undefined) {
          await tenderAct(tender, 'ask_question', { text: paragraphs.join('\n') }, 'Bidder');
        } else {
          const subject = form.querySelector<HTMLSelectElement>('[data-subject]')?.value === 'process' ? 'process' : 'result';
          await object(form.dataset, subject, [...paragraphs, ...await attachmentsOf(form)]);
        }

        find<HTMLTextAreaElement>(form, 'textarea').value = '';
        window.location.reload();
      }).catch((failure: unknown) => {
        // What is wrong with a field stands beside it already.
        wrong.hidden = failure instanceof Sentence && (failure.field === 'text' || failure.field?.startsWith('evidence-') === true);
        wrong.textContent = sentenceOf(failure);
      });
    });
  }

  for (const form of root.querySelectorAll<HTMLFormElement>('form[data-withdraw]')) {
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      const wrong = find<HTMLElement>(form, '[data-error]');
      wrong.hidden = true;
      void busy(find(form, 'button[type=submit]'), find(form, '[data-working]'), say('正在撤回…', 'Withdrawing …'), async () => {
        await tenderAct(tender, 'withdraw_objection', { number: Number(form.dataset['withdraw']) }, 'Bidder');
        window.location.reload();
      }).catch((failure: unknown) => {
        wrong.hidden = false;
        wrong.textContent = sentenceOf(failure);
      });
    });
  }

  const object = async ({ command = 'object_to_documents', lot = '' }: DOMStringMap, subject: 'result' | 'process', paragraphs: readonly string[]): Promise<void> => {
    if (box === null) {
      throw new Error('The page has no keys.');
    }

    const { key, certificate } = await box.signing();
    const text = objectionText({ tender, subject: lot === '' ? 'documents' : subject, lot: lot === '' ? null : lot, objector: party, paragraphs, time: now() });
    const statement = (await SignedText.sign(text, key)).toWire();
    await tenderAct(tender, command, {
      ...(lot === '' ? {} : { lot }), statement, certificate: certificate.toPem(),
    }, 'Bidder');
  };
}

/** Uploads the chosen files and returns the paragraphs that name them. See ObjectionFiles.cs. */
async function attachmentsOf(form: HTMLElement): Promise<string[]> {
  const field = form.querySelector<HTMLInputElement>('[data-files]');
  return (field === null ? [] : await answerFiles(field)).map(({ name, sm3 }) => `附件：${name}（校验码 ${hex(sm3)}）`);
}

/** What was typed, paragraph by paragraph; says beside the field what is wrong with it. */
function textOf(form: HTMLElement): readonly string[] {
  const field = find<HTMLTextAreaElement>(form, 'textarea');
  const paragraphs = paragraphsOf(field.value);
  const room = 40 - Math.min(20, form.querySelector<HTMLInputElement>('[data-files]')?.files?.length ?? 0);
  const sentence = paragraphs.length === 0 ? new Sentence('请填写内容。', 'Write what you want to say.', 'text')
    : paragraphs.join('\n').length > most_characters || paragraphs.length > room
      ? new Sentence(`不超过 2000 字、${room} 段。`, `At most 2,000 characters in ${room} paragraphs.`, 'text')
      : null;
  fault(field, sentence?.message ?? null);
  if (sentence !== null) {
    field.focus();
    throw sentence;
  }

  return paragraphs;
}
