// Assigning and ending a system administrator's cover for an absent officer.
import { fromCard } from '../Client/pages/card-act';
import { find } from '../Client/pages/form';
import type { KeyBox } from '../Client/pages/key-box';
import { finalPartyAct } from '../Client/pages/step-up';

export function listenForCover(root: HTMLElement, box: KeyBox, party: string): void {
  for (const card of root.querySelectorAll<HTMLElement>('[data-command=assign_cover], [data-command=end_cover]')) {
    const { command = '', nameOf: deputy = '' } = card.dataset;
    const button = find<HTMLButtonElement>(card, '[data-do]');
    const words = button.textContent.trim();
    button.addEventListener('click', () => {
      const [certificate = deputy, absent] = card.querySelector('select')?.value.split(' ') ?? [];
      const content = { certificate, ...(absent === undefined ? {} : { absent }) };
      void fromCard(card, button, () => finalPartyAct(box, words, party, command, content)).then((isDone) => {
        if (isDone) {
          window.location.reload();
        }
      });
    });
  }
}
