// Withdrawal of the own bid: one signed statement.
import { withdrawText } from '../../Client/proofs/records/bidding';
import { SignedText } from '../../Client/proofs/records/signed-text';
import { tenderAct } from '../../Client/pages/centre';
import { busy, centreTime, find, sentenceOf } from '../../Client/pages/form';
import { KeyBox } from '../../Client/pages/key-box';
import { save } from '../../Client/pages/saving';
import { say } from '../../Client/pages/say';
import { saveReceipt } from '../Sealing/saved-receipt';

const form = document.querySelector<HTMLFormElement>('#withdraw');
if (form !== null) {
  const keys = find<HTMLElement>(form, '[data-keys]');
  const [box, now] = [new KeyBox(keys), centreTime(keys)];
  const button = find<HTMLButtonElement>(form, 'button[type=submit]');
  const wrong = find<HTMLElement>(form, '[data-error]');
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    wrong.hidden = true;
    void busy(button, find(form, '[data-working]'), say('正在签名并撤回…', 'Signing and withdrawing …'), async () => {
      const { tender = '', lot = '', party = '', version = '' } = form.dataset;
      const { key, certificate } = await box.signing();
      const reason = find<HTMLInputElement>(form, '#reason').value.trim().normalize('NFC');
      const text = withdrawText({
        tender, lot, bidder: party, version: Number(version), reason: reason === '' ? null : reason, time: now(),
      });
      const { receipts } = await tenderAct(tender, 'withdraw_bid', {
        lot, statement: (await SignedText.sign(text, key)).toWire(), certificate: certificate.toPem(),
      }, 'Bidder');
      await saveReceipt({ tender, lot, bidder: party }, { text: receipts.join(''), files: [] });
      const keep = find<HTMLButtonElement>(form, '[data-receipt]');
      keep.addEventListener('click', () => {
        save(keep, { name: `${tender}-${lot}-v${version}.withdrawal.receipt.txt`, content: new Blob([...receipts], { type: 'text/plain' }) });
      });
      keep.hidden = false;
      find<HTMLElement>(form, '[data-stay]').hidden = true;
      find<HTMLElement>(form, '[data-done]').hidden = false;
      button.hidden = true;
    }).catch((failure: unknown) => {
      wrong.textContent = sentenceOf(failure);
      wrong.hidden = false;
    });
  });
}
