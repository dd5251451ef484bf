// The confirmation before a signature: what follows from it, a summary of the text, and the raw text folded beneath.
import { contextOf } from '../summary/names';
import { summaryOf, typeOf, type Summary } from '../summary/statement';
import type { Row } from '../summary/values';
import { summaryView, verificationDetails } from '../summary/view';
import { caseFacts } from './case-facts';
import { button, element } from './element';
import { say, Sentence } from './say';

/** As long as a double click may take: its second half never meets what the first one opened, or what it uncovered. */
const double_click_ms = 500;

export interface Agreement {
  readonly title: string;
  /** What it is about, such as the task and its tender. */
  readonly about: string;
  readonly sentence: string;
  readonly button: string;
  /** Remarks on anything that the confirmation covers beyond the statements. */
  readonly summary?: readonly string[];
  readonly facts?: readonly Row[];
  /** The tasks of a batch that have no statement to show. */
  readonly tasks?: readonly Summary[];
  /** What a batch shows under each statement, by its text, because the statement names it only by a digest. */
  readonly statementFacts?: ReadonlyMap<string, readonly Row[]>;
  /** The canonical JSON of the command that a step-up/1 statement confirms. */
  readonly command?: string;
  /** Display names of identifiers that only this page knows. */
  readonly names?: ReadonlyMap<string, string>;
}

let lastAgreed: readonly string[] = [];

/** Whether the latest confirmation covered this statement. */
export function isAgreed(text: string): boolean {
  return lastAgreed.includes(text);
}

/** Shows what is about to be signed; throws where the person does not want it. The dialogue covers the page a moment longer. */
export async function agree(agreement: Agreement, statements: string | readonly string[]): Promise<{ readonly closed: Promise<void> }> {
  const texts = [statements].flat();
  const dialog = element('dialog', '', 'step-up');
  dialog.setAttribute('aria-labelledby', 'step-up-title');
  const title = element('h2', agreement.title);
  title.id = 'step-up-title';
  const sign = button(agreement.button, 'act');
  const leave = button(say('取消', 'Cancel'), 'act quiet');
  const acts = element('div', '', 'acts');
  acts.append(sign, leave);
  dialog.append(title, element('p', agreement.about, 'lead'), element('p', agreement.sentence), ...caseFacts(agreement.facts));
  dialog.append(...await contentOf(agreement, texts), acts);
  document.body.append(dialog);
  sign.disabled = true;
  void pause().then(() => {
    sign.disabled = false;
  });
  try {
    await new Promise<void>((resolve, reject) => {
      sign.addEventListener('click', () => {
        resolve();
      });
      leave.addEventListener('click', ({ detail }) => {
        // This button may appear under the second half of the double click that opened the dialog.
        if (detail < 2) {
          dialog.close();
        }
      });
      dialog.addEventListener('close', () => {
        reject(new Sentence('没有签名，也没有提交；您填的内容都还在。', 'Nothing was signed or sent; what you entered is still here.'));
      });
      dialog.showModal();
      leave.focus();
    });
  } catch (failure) {
    dialog.remove();
    throw failure;
  }

  lastAgreed = texts;
  [sign.disabled, leave.disabled] = [true, true];
  return { closed: pause().then(() => {
    dialog.remove();
  }) };
}

/** The same dialog for a step without a signature. Returns false if the user cancels. */
export function confirmAction(agreement: Agreement): Promise<boolean> {
  return agree(agreement, []).then(({ closed }) => closed.then(() => true), () => false);
}

function pause(): Promise<void> {
  return new Promise((done) => {
    window.setTimeout(done, double_click_ms);
  });
}

async function contentOf(
  { summary = [], tasks = [], statementFacts, command, names }: Agreement, texts: readonly string[],
): Promise<readonly HTMLElement[]> {
  const parts = await Promise.all(texts.map(async (text) => {
    const confirmed = typeOf(text) === 'step-up/1' ? command : undefined;
    const { title, rows } = summaryOf(text, { ...await contextOf(text, confirmed, names), command: confirmed });
    return summaryView({ title, rows: [...rows, ...statementFacts?.get(text) ?? []] }, text);
  }));
  parts.push(...tasks.map((task) => summaryView(task, '')));
  if (summary.length > 0) {
    const list = element('ul', '', 'plain-summary');
    list.tabIndex = 0;
    list.append(...summary.map((entry) => element('li', entry)));
    parts.push(list);
  }

  if (texts.length > 0) {
    const raw = element('pre', [...texts, ...(command === undefined ? [] : [command])].join('\n'), 'statement');
    raw.tabIndex = 0;
    raw.setAttribute('aria-label', say('您将签署的全文', 'The whole text you will sign'));
    const fold = verificationDetails();
    fold.append(raw);
    parts.push(fold);
  }

  return parts;
}
