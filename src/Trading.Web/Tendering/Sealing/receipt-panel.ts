// The receipt of a bid that was handed in, with everything that is still to be kept.
import { find } from '../../Client/pages/form';
import { save } from '../../Client/pages/saving';
import { say } from '../../Client/pages/say';
import type { KeptRecord } from './draft';
import type { HandedIn } from './handing-in';
import { fileNameOf } from './making';
import { beijing } from './submission';

export function showReceipt(panel: HTMLElement, { draft, text, receipt }: HandedIn, files: readonly Blob[]): void {
  panel.hidden = false;
  find<HTMLElement>(panel, '[data-received]').textContent = say(
    `第 ${draft.version} 版已递交，收到时刻 ${beijing(receipt.record.received)}（北京时间）。`,
    `Version ${draft.version} was submitted, received at ${beijing(receipt.record.received)} Beijing time.`);
  find<HTMLElement>(panel, '[data-receipt-text]').textContent = text;
  find<HTMLAnchorElement>(panel, '[data-receipt-print]').search = `version=${draft.version}`;
  const keep = find<HTMLButtonElement>(panel, '[data-receipt-save]');
  keep.addEventListener('click', () => {
    save(keep, { name: `${fileNameOf(draft, draft.version)}.receipt.txt`, content: new Blob([text], { type: 'text/plain' }) });
  });
  const sealed = find<HTMLButtonElement>(panel, '[data-sealed-save]');
  sealed.hidden = files.length === 0;
  sealed.addEventListener('click', () => {
    save(sealed, ...files.map((content, i) => ({ name: `${fileNameOf(draft, draft.version)}.${draft.parts[i]?.part ?? i}.bidseal`, content })));
  });

  // Whoever finds only now that the browser could not write them still has them, for as long as this page is open.
  const again = find<HTMLButtonElement>(panel, '[data-records-save]');
  again.hidden = draft.records.length === 0;
  again.addEventListener('click', () => {
    saveRecords(again, draft.records);
  });
  panel.focus();
  panel.scrollIntoView({ block: 'start' });
}

export function saveRecords(button: HTMLElement, records: readonly KeptRecord[]): void {
  save(button, ...records.map(({ fileName, text }) => ({ name: fileName, content: new Blob([text], { type: 'application/json' }) })));
}
