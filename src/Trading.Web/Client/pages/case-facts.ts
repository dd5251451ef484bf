// Names the case, party and amount in a confirmation, where the signed text has only identifiers or digests.
import type { Row } from '../summary/values';
import { element } from './element';

const forms = '[data-task], [data-lot], [data-case]';

/** Lists the page's `data-fact` elements, except those of other forms than the one that the person is sending. */
export function caseFacts(more: readonly Row[] = []): HTMLElement[] {
  const pressed = [...document.querySelectorAll('[aria-busy=true]')].filter((one) => one.closest('[data-automatic]') === null);
  const declared = factsWhere((form) => form === null || pressed.some((one) => form.contains(one)));
  const sending = pressed.find((one) => one.matches('[data-do]'))?.closest(forms);
  const chosen = [...sending?.querySelectorAll<HTMLElement>('option:checked') ?? []]
    .flatMap(({ dataset: { chosenFact, chosenValue = '' } }): Row[] => (chosenFact ? [[chosenFact, chosenValue]] : []));
  const list = element('dl', '', 'facts case-facts');
  list.append(...[...declared, ...chosen, ...more].flatMap(([label, value]) => [element('dt', label), element('dd', value)]));
  return list.childElementCount > 0 ? [list] : [];
}

/** Lists the facts of a card and of the lot that contains it. */
export function factsOf(card: HTMLElement): readonly Row[] {
  return factsWhere((form) => form?.contains(card) === true);
}

function factsWhere(isWanted: (form: Element | null) => boolean): readonly Row[] {
  return [...document.querySelectorAll<HTMLElement>('[data-fact]')]
    .filter((fact) => isWanted(fact.closest(forms)))
    .map(({ dataset, textContent }): Row => [dataset['fact'] ?? '', dataset['value'] ?? textContent.trim()]);
}
