// 异常处理: each card confirmed by a fresh signature; a new draft begins with the documents of the lot that failed.
import { startCards } from '../../Client/acts/cards';
import { contentOf } from '../../Client/acts/content';
import { centreTime, find } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { Sentence } from '../../Client/pages/say';
import { finalTenderAct } from '../../Client/pages/step-up';
import type { Json } from '../../Client/proofs/records/canonical';
import { startFollowing } from '../Drafts/following';

const root = document.querySelector<HTMLElement>('#trouble');
if (root !== null) {
  const keys = find<HTMLElement>(root, '[data-keys]');
  startCards(root, new KeyBox(keys), centreTime(keys), async (card, box) => {
    const { command = '', tender = '', lot = '', role = '' } = card.dataset;
    if (command === 'start_draft') {
      return startFollowing(card, card.dataset['template'] ?? '');
    }

    for (const choice of card.querySelectorAll<HTMLElement>('[data-needed]')) {
      if (choice.querySelector('input:checked') === null) {
        choice.querySelector<HTMLInputElement>('input')?.focus();
        throw new Sentence('请先选择一项。', 'Choose one first.');
      }
    }

    const words = (card.querySelector('h2')?.textContent ?? '').trim();
    return finalTenderAct(box!, words, tender, command, { ...(lot === '' ? {} : { lot }), ...withNames(await contentOf(card)) }, role);
  });
  root.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  root.addEventListener('done', () => {
    window.location.reload();
  });
}

/** Experts are typed in one line, and sent one by one. */
function withNames(content: Readonly<Record<string, Json>>): Readonly<Record<string, Json>> {
  const opinion = content['opinion'] as Readonly<Record<string, Json>> | undefined;
  const experts = opinion?.['experts'];
  return typeof experts === 'string'
    ? { ...content, opinion: { ...opinion, experts: experts.split(/[、，,;；\s]+/).filter((name) => name !== '') } } : content;
}
