// 受邀名单, 确定名单: each confirmed by a fresh signature; and the draft of the tender that follows a list.
import { startCards } from '../../Client/acts/cards';
import { contentOf } from '../../Client/acts/content';
import { wrong } from '../../Client/acts/fields';
import { centreTime, find } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { finalTenderAct } from '../../Client/pages/step-up';
import type { Json } from '../../Client/proofs/records/canonical';
import { startFollowing } from '../Drafts/following';
import { inviteesOf } from './invitees';

const root = document.querySelector<HTMLElement>('#invitations');
if (root !== null) {
  const keys = root.querySelector<HTMLElement>('[data-keys]');
  startCards(root, keys === null ? null : new KeyBox(keys), keys === null ? () => new Date() : centreTime(keys), async (card, box) => {
    const { command = '', tender = '', lot = '', role = '' } = card.dataset;
    if (command === 'start_draft') {
      return startFollowing(card, find<HTMLSelectElement>(card, '[data-template]').value);
    }

    const words = (card.querySelector('h2')?.textContent ?? '').trim();
    return finalTenderAct(box!, words, tender, command, { lot, ...withLists(card, await contentOf(card)) }, role);
  });
  root.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  root.addEventListener('done', () => {
    window.location.reload();
  });
}

/** Invitees and witnesses are typed as text, and sent one by one. */
function withLists(card: HTMLElement, content: Readonly<Record<string, Json>>): Readonly<Record<string, Json>> {
  const { parties, witnesses } = content;
  const invitees = typeof parties === 'string' ? inviteesOf(parties) : null;
  if (typeof invitees === 'number') {
    throw wrong(
      find<HTMLTextAreaElement>(card, '[data-name="parties"]'), `第 ${invitees} 行没有十八位的统一社会信用代码。`, `Line ${invitees} has no 18-character credit code.`);
  }

  return {
    ...content,
    ...(invitees === null ? {} : { parties: invitees.map((one) => ({ ...one })) }),
    ...(typeof witnesses === 'string' ? { witnesses: witnesses.split(/[、，,;；\s]+/).filter((name) => name !== '') } : {}),
  };
}
