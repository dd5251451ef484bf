// While bids are being cleared: asks for the progress anew. Without script the page works by refresh.
import { readPart } from '../../Client/pages/fresh-part';

const ask_every_ms = 2_000;

async function follow(shown: HTMLElement): Promise<void> {
  const page = await readPart('progress').catch(() => null);
  const fresh = page?.querySelector<HTMLElement>('[data-progress]') ?? null;
  if (fresh !== null) {
    shown.replaceChildren(...fresh.childNodes);
  }

  if (fresh?.dataset['progress'] !== 'done') {
    wait(shown);
  }
}

function wait(shown: HTMLElement): void {
  window.setTimeout(() => void follow(shown), ask_every_ms);
}

const progress = document.querySelector<HTMLElement>('[data-progress="running"]');
if (progress !== null) {
  wait(progress);
}
