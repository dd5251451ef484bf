// The chair's invitation to demonstrate, and the record of one demonstration, as entered on their cards.
import { minutesOf, paragraphsOf, untilOf, wrong } from '../../Client/acts/fields';
import { find } from '../../Client/pages/form';
import { Sentence } from '../../Client/pages/say';

export function invitationOf(card: HTMLElement): object {
  const places = new Map<number, string>();
  for (const field of card.querySelectorAll<HTMLInputElement>('[data-order]')) {
    const text = field.value.normalize('NFKC').trim();
    if (text === '') {
      continue;
    }

    if (!/^\d+$/.test(text) || places.has(Number(text))) {
      throw wrong(field, '请填写互不重复的整数。', 'Enter whole numbers that all differ.');
    }

    places.set(Number(text), field.dataset['order'] ?? '');
  }

  if (places.size === 0) {
    throw new Sentence('请至少给一家填写顺序。', 'Enter the order of at least one bidder.');
  }

  return {
    bidders: [...places].sort(([one], [other]) => one - other).map(([, bidder]) => bidder),
    start: untilOf(find(card, '[data-start]')),
    minutes: minutesOf(find(card, '[data-minutes]')),
    place: textOf(find(card, '[data-reason]')),
  };
}

export function demonstrationOf(card: HTMLElement): object {
  const bidder = find<HTMLSelectElement>(card, '[data-bidder]').value;
  if (bidder === '') {
    throw new Sentence('请选择一家投标人。', 'Choose a bidder.');
  }

  const note = find<HTMLTextAreaElement>(card, '[data-note] textarea');
  const attendance = find<HTMLInputElement>(card, '[data-absent]').checked ? { is_absent: true }
    : { is_absent: false, held_at: untilOf(find(card, '[data-start]')), presenters: textOf(find(card, '[data-presenters] textarea')) };
  return { bidder, outcome: { ...attendance, ...(note.value.trim() === '' ? {} : { note: textOf(note) }) } };
}

function textOf(field: HTMLTextAreaElement): string {
  return paragraphsOf(field).join('\n');
}
