// Sends an outage report, or the supervisor's signed decision on it.
import { startCards } from '../../Client/acts/cards';
import { contentOf } from '../../Client/acts/content';
import { act } from '../../Client/pages/centre';
import { find } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { say } from '../../Client/pages/say';
import { finalAct } from '../../Client/pages/step-up';

const root = find<HTMLElement>(document, '#outages');
const keys = root.querySelector<HTMLElement>('[data-keys]');
const report = (): string => find<HTMLElement>(root, '#reported + p').innerText;
root.addEventListener('done', () => {
  window.location.reload();
});
keys?.closest('form')?.addEventListener('submit', (event) => {
  event.preventDefault();
});
startCards(root, keys === null ? null : new KeyBox(keys), () => new Date(), async (card, box) => {
  const { command = '', role = '' } = card.dataset;
  const [path, content] = [`/api/outages/acts/${command}`, await contentOf(card)];
  return box !== null && command === 'decide_outage'
    ? finalAct(box, say('核实系统中断：', 'Decide on a reported outage: ') + report(), path, content, role)
    : act(path, content, role);
});
