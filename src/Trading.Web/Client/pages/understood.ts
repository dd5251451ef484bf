// Says below a field how an amount, a credit code or a telephone number is understood, while it is typed. A code is put into its one form when the
// field is left. Fields say what they hold by `data-typed`, or by their kind.
import { isCreditCode } from '../proofs/certificates/credit-code';
import { amountInFigures, amountInWords, fenOf } from './amounts';
import { say } from './say';
import { codeOf, codesOf, digitsOf, narrow, phoneOf } from './typed';

type Field = HTMLInputElement | HTMLTextAreaElement;

const code_fields = 'input[data-typed=code], input[data-kind=code]';

/** Each gives the words for a text; none where there is nothing to say yet. */
const kinds: readonly (readonly [string, (text: string) => string])[] = [
  ['input[data-typed=amount], input[data-kind=yuan]', (text) => amountSaid(text)],
  ['[data-typed=ten-thousands]', (text) => amountSaid(text, true)],
  [code_fields, codeSaid],
  ['[data-typed=codes], [data-kind=codes]', codesSaid],
  ['input[type=tel]', phoneSaid],
];

export function showUnderstood(): void {
  document.addEventListener('input', ({ target }) => {
    if (target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement) {
      show(target);
    }
  });
  // Before whoever else listens; and the line below stays as it is, or a button would move from under the hand that left the field for it.
  document.addEventListener('change', ({ target }) => {
    if (target instanceof HTMLInputElement && matches(target, code_fields) && isWhole(codeOf(target.value))) {
      target.value = codeOf(target.value);
    }
  }, { capture: true });
}

/** 9,399,880.00 元 · 玖佰叁拾玖万玖仟捌佰捌拾元整; empty where it is no amount. */
export function amountSaid(text: string, inTenThousands = false): string {
  const fen = fenOf(text, inTenThousands);
  return fen === null ? '' : `${amountInFigures(fen)} ${say('元', 'yuan')} · ${amountInWords(fen)}`;
}

/** An input that is followed by a company finder also counts as a code field. */
function matches(field: Field, selector: string): boolean {
  const finder = selector === code_fields ? field.parentElement?.querySelector(':scope > input ~ [data-finds=companies]') : null;
  return field.matches(selector) || (!!finder && field.compareDocumentPosition(finder) === Node.DOCUMENT_POSITION_FOLLOWING);
}

function show(field: Field): void {
  const said = kinds.find(([fields]) => matches(field, fields))?.[1];
  const place = field.closest('.field') ?? field.parentElement;
  // Some pages say it themselves.
  if (said === undefined || place?.querySelector('[data-words], .check-mark') !== null) {
    return;
  }

  let line = place.querySelector<HTMLElement>('.understood');
  if (line === null) {
    line = document.createElement('span');
    line.className = 'in-words understood';
    line.setAttribute('aria-live', 'polite');
    place.append(line);
  }

  line.textContent = said(field.value);
}

/** Nothing is said of a code that stands there as it should, nor of a name, by which a company may be looked for in the same field. */
function codeSaid(text: string): string {
  const code = codeOf(text);
  return !isWhole(code) ? ''
    : !isRight(code) ? say(`识别为 ${code}，校验位不符，请核对`, `Read as ${code}; its check character does not match`)
    : code === text ? '' : say(`识别为 ${code}`, `Read as ${code}`);
}

function codesSaid(text: string): string {
  const codes = codesOf(text).filter(isWhole);
  const wrong = codes.filter((code) => !isRight(code));
  return codes.length === 0 ? '' : say(`识别出 ${codes.length} 个代码`, `Codes read: ${codes.length}`)
    + (wrong.length === 0 ? '' : say(`；校验位不符：${wrong.join('、')}`, `; the check character does not match: ${wrong.join(', ')}`));
}

function phoneSaid(text: string): string {
  const phone = phoneOf(text);
  return phone !== null ? say(`识别为 ${phone}`, `Read as ${phone}`) : digitsOf(narrow(text)).length < 5 ? ''
    : say('还不是一个完整的号码：手机 11 位，固话带区号', 'Incomplete number: enter 11 digits for a mobile, or include the area code');
}

function isWhole(code: string): boolean {
  return /^[0-9A-Z]{18}$/.test(code);
}

/** A person's platform number has no check character. */
function isRight(code: string): boolean {
  return code.startsWith('P') || isCreditCode(code);
}
