// Shows a statement's summary, with the raw text folded beneath it.
import { confirmsDocument } from '../pages/document-seals';
import { element } from '../pages/element';
import { say } from '../pages/say';
import { RecordError } from '../proofs/records/line-record';
import { shapes } from '../proofs/records/shapes';
import { contextOf } from './names';
import { summaryOf, typeOf, type Context, type Summary } from './statement';

const most_rows = 2100;
const statements = 'pre[data-text], pre[data-statement]';
const shown = new WeakMap<Element, { readonly text: string; readonly place: HTMLElement }>();

export function summaryView({ title, rows }: Summary, text: string): HTMLElement {
  const list = element('dl');
  rows.slice(0, most_rows).forEach(([label, value], i) => {
    list.append(...(rows[i - 1]?.[0] === label ? [] : [element('dt', label)]), element('dd', value));
  });
  const view = element('div', '', 'signed-summary');
  view.tabIndex = 0;
  view.setAttribute('role', 'group');
  view.setAttribute('aria-label', title);
  view.append(element('b', title), list);
  if (rows.length > most_rows) {
    const rest = rows.length - most_rows;
    view.append(element('p', say(`另有 ${rest} 行，见核验详情。`, `${rest} more lines are in the verification details.`)));
  }

  if (confirmsDocument(text)) {
    view.append(element('p', say(
      '由您出具的文书，将用同一证书加盖电子签章。', 'The same certificate seals the documents that you issue with this.'), 'small soft'));
  }

  return view;
}

export function verificationDetails(): HTMLDetailsElement {
  const fold = element('details', '', 'more verification');
  fold.append(element('summary', say('核验详情', 'Verification details')));
  return fold;
}

/** Summarises every statement that the page offers for signing, now and whenever one appears or changes. */
export function summariseStatements(): void {
  const update = (): void => {
    document.querySelectorAll(statements).forEach(summariseInPlace);
  };
  new MutationObserver(update).observe(document.body, { childList: true, subtree: true });
  update();
}

function summariseInPlace(raw: Element): void {
  const [text, before] = [raw.textContent, shown.get(raw)];
  if (before?.text === text) {
    return;
  }

  const place = before?.place ?? placeAbove(raw);
  shown.set(raw, { text, place });
  const draw = (context: Context): void => {
    if (raw.textContent === text) {
      place.replaceChildren(viewOrWarning(text, context));
    }
  };
  if (shapes.has(typeOf(text))) {
    draw({ nameOf: () => undefined });
    void contextOf(text).then(draw);
  } else {
    // Until there is a statement, a page may show a hint in its place.
    place.replaceChildren(...(raw.hasAttribute('data-statement') ? [] : [element('p', text, 'small soft')]));
  }
}

function viewOrWarning(text: string, context: Context): HTMLElement {
  try {
    return summaryView(summaryOf(text, context), text);
  } catch (failure) {
    if (!(failure instanceof RecordError)) {
      throw failure;
    }

    return element('p', say('这份文本格式有误，请不要签署，并告知中心。', 'This text is malformed. Do not sign it; tell the centre.'), 'error');
  }
}

function placeAbove(raw: Element): HTMLElement {
  const place = element('div');
  const parent = raw.parentElement;
  if (parent instanceof HTMLDetailsElement && raw.hasAttribute('data-statement')) {
    // The summary is hidden together with a disclosure that the page hides.
    const follow = (): void => {
      place.hidden = parent.hidden;
    };
    new MutationObserver(follow).observe(parent, { attributeFilter: ['hidden'] });
    follow();
    parent.before(place);
  } else {
    const fold = verificationDetails();
    raw.before(place, fold);
    fold.append(raw);
  }

  return place;
}
