// Asks once for a choice that several cards of a batch need, such as the two key holders of each opening.
import { element } from '../pages/element';
import { batchItems, type BatchItem } from './batch-item';

export class BatchChoices {
  private readonly chosen = new Map<string, string>();

  /** Returns one list for each field name, with the options of all cards. */
  public render(items: readonly BatchItem[]): readonly HTMLElement[] {
    const lists = items.flatMap(({ card }) => listsOf(card));
    return [...new Set(lists.map(nameOf))]
      .map((name) => this.fieldOf(name, lists.filter((list) => nameOf(list) === name)));
  }

  /** Fills in the card's lists. One that is already filled in, or lacks the option, stays as it is. */
  public apply(card: HTMLElement): void {
    for (const list of listsOf(card).filter(({ value }) => value === '')) {
      choose(list, this.chosen.get(nameOf(list)) ?? '');
    }
  }

  private fieldOf(name: string, lists: readonly HTMLSelectElement[]): HTMLElement {
    const options = new Map(lists.flatMap((list) => [...list.options]).map(({ value, text }) => [value, text]));
    const values = new Set(lists.map(({ value }) => value));
    const [field, label] = [element('div', '', 'field'), element('label', lists[0]?.labels[0]?.textContent ?? '')];
    const shared = element('select');
    shared.id = label.htmlFor = `batch-${name}`;
    shared.append(...Array.from(options, ([value, text]) => new Option(text, value)));
    shared.value = this.chosen.get(name) ?? (values.size === 1 ? [...values].join() : '');
    shared.addEventListener('change', () => {
      this.chosen.set(name, shared.value);
      // A live page may have replaced the cards since this field was made.
      for (const list of batchItems().flatMap(({ card }) => listsOf(card)).filter((one) => nameOf(one) === name)) {
        choose(list, shared.value);
      }
    });
    field.append(label, shared);
    return field;
  }
}

function listsOf(card: HTMLElement): readonly HTMLSelectElement[] {
  return [...card.querySelectorAll<HTMLSelectElement>('select[data-name]')];
}

function nameOf(list: HTMLSelectElement): string {
  return list.dataset['name'] ?? '';
}

function choose(list: HTMLSelectElement, value: string): void {
  if ([...list.options].some((option) => option.value === value)) {
    list.value = value;
  }
}
