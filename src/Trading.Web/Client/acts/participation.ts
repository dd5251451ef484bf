// A person's agreement that the pages run the remaining steps of one opening or draw, and what was signed under it. It
// is stored in the browser, so that it survives a closed tab and is shared by all tabs.
import { recall, remember } from '../pages/remembered';

export type Duty = 'custody' | 'host' | 'draw';

interface Entry {
  readonly until: number;
  readonly duties: readonly Duty[];
  /** The digests of accepted statements and the ids of draws, by kind. */
  readonly pins: Readonly<Record<string, string>>;
}

const place = 'participation';
const lifetime_ms = 12 * 3_600_000;

export class Participation {
  private readonly key: string | null;

  /** @param card Names the opening or draw in `data-scope`. Without that, no agreement applies to it. */
  public constructor(card: HTMLElement) {
    const [scope = '', person = ''] = [card.dataset['scope'], document.querySelector<HTMLElement>('[data-keys]')?.dataset['own']];
    this.key = scope === '' ? null : `${person} ${scope}`;
  }

  public get duties(): readonly Duty[] {
    return this.entry.duties;
  }

  public join(duty: Duty): void {
    this.store({ duties: [...new Set([...this.duties, duty])] });
  }

  public leave(): void {
    this.store({ duties: [] });
  }

  public pinned(kind: string): string | undefined {
    return this.entry.pins[kind];
  }

  public pin(kind: string, value: string): void {
    this.store({ pins: { ...this.entry.pins, [kind]: value } });
  }

  private get entry(): Entry {
    return current()[this.key ?? ''] ?? { until: Date.now() + lifetime_ms, duties: [], pins: {} };
  }

  private store(change: Partial<Entry>): void {
    if (this.key !== null) {
      remember('browser', place, JSON.stringify({ ...current(), [this.key]: { ...this.entry, ...change } }));
    }
  }
}

/** Whether the page, not the person, started the card's current attempt. */
export function isAutomatic(card: HTMLElement): boolean {
  return card.hasAttribute('data-automatic');
}

/** Whether an earlier confirmation covers the card's current attempt, so that it opens no dialog of its own. */
export function isCovered(card: HTMLElement): boolean {
  return isAutomatic(card) || card.hasAttribute('data-batched');
}

function current(): Readonly<Record<string, Entry>> {
  try {
    const all = JSON.parse(recall('browser', place) ?? '{}') as Record<string, Entry>;
    return Object.fromEntries(Object.entries(all).filter(([, { until }]) => until > Date.now()));
  } catch {
    return {};
  }
}
