// 信用自查: every visitor of the page loads the same list, and the code is looked for here. Nothing that is typed leaves the machine.
import { find } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { absenceOf, entriesOf, type OwnEntry } from './entries';
import { codeOf } from '../../Client/pages/typed';

const places = document.querySelectorAll<HTMLElement>('[data-own-credit]');
if (places.length > 0) {
  // Asked for before anything is typed and without saying who asks, as by every visitor; browsers keep it for a while.
  const list = fetch('/api/credit/entries', { credentials: 'omit' }).then(async (response) => {
    if (!response.ok) {
      throw new Error(`The server answered ${response.status}.`);
    }

    return response.text();
  });
  list.catch(() => undefined);
  for (const place of places) {
    start(place, list);
  }
}

function start(place: HTMLElement, list: Promise<string>): void {
  const field = find<HTMLInputElement>(place, '[data-code]');
  const [found, kinds] = [find<HTMLElement>(place, '[data-found]'), JSON.parse(place.dataset['kinds'] ?? '{}') as Readonly<Record<string, string>>];
  const excluding = new Set((place.dataset['excluding'] ?? '').split(' '));
  const look = async (): Promise<void> => {
    const code = codeOf(field.value);
    if (code.length !== 18) {
      found.replaceChildren();
      return;
    }

    try {
      const { entries, oldest } = entriesOf(await list, code, new Date());
      if (codeOf(field.value) === code) {
        found.replaceChildren(...said(entries, oldest, kinds, excluding));
      }
    } catch {
      found.replaceChildren(line('state wait', say('名单没有载入，请刷新本页。', 'The list was not loaded; reload this page.')));
    }
  };
  field.addEventListener('input', () => {
    void look();
  });
  void look();
}

function said(entries: readonly OwnEntry[], oldest: string | null, kinds: Readonly<Record<string, string>>, excluding: ReadonlySet<string>): readonly HTMLElement[] {
  const lines = entries.map(({ kind, reference, from, until }) => {
    const text = `${kinds[kind] ?? kind} · ${reference} · ${from} — ${until ?? say('没有期限', 'without an end')}`;
    return line(excluding.has(kind) ? 'state bad' : 'state', text);
  });
  if (lines.length > 0) {
    return lines;
  }

  const { look, text } = absenceOf(oldest);
  return [line(look, text)];
}

function line(look: string, text: string): HTMLElement {
  const [paragraph, words] = [document.createElement('p'), document.createElement('span')];
  words.className = look;
  words.textContent = text;
  paragraph.append(words);
  return paragraph;
}
