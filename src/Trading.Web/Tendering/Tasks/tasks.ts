// The desk: each open task signed and sent from its own card, with the key opened once for the page.
import { Batch } from '../../Client/acts/batch';
import { startCards } from '../../Client/acts/cards';
import { centreTime } from '../../Client/pages/form';
import { startGrids } from '../../Client/pages/grid';
import { KeyBox } from '../../Client/pages/key-box';
import { startCommittee } from './committee';
import { perform } from './perform';

const keys = document.querySelector<HTMLElement>('#keys [data-keys]');
const box = keys === null ? null : new KeyBox(keys);
document.querySelector('#keys')?.addEventListener('submit', (event) => {
  event.preventDefault();
});
const now = keys === null ? () => new Date() : centreTime(keys);
startCards(document, box, now, perform);
startGrids();
document.querySelectorAll<HTMLElement>('.command-form[data-command=form_committee]').forEach(startCommittee);

// The table of fees is printed from what the server has stored.
document.querySelector('#fees')?.addEventListener('done', () => {
  window.location.reload();
});
const batch = document.querySelector<HTMLElement>('#batch');
if (batch !== null && box !== null) {
  new Batch(batch, box, now, perform).update();
}

document.addEventListener('done', () => {
  const count = document.querySelector('h1 .count');
  const done = [...document.querySelectorAll('.is-counted')].filter((item) => item.querySelector('.is-done') !== null);
  if (count !== null && done.length > 0) {
    count.textContent = String(Number(count.textContent) - done.length);
    for (const item of done) {
      item.classList.remove('is-counted');
    }
  }
});
