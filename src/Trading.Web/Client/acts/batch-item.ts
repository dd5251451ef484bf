// A task card as a member of a batch: whether it may join one, and what the confirmation says about it.
import { factsOf } from '../pages/case-facts';
import { find } from '../pages/form';
import { commandRows } from '../summary/command';
import type { Summary } from '../summary/statement';
import type { Row } from '../summary/values';
import { runsAutomatically } from './automatic';
import { contentOf } from './content';
import { needsOwnCheck } from './custody';

export interface BatchItem {
  readonly card: HTMLElement;
  readonly title: string;
  /** The tender and lot. */
  readonly subject: string;
  /** The page on which a problem is solved. */
  readonly address: string;
}

/** What a person confirms of one card. The card is sent only while it still says the same. */
export interface Confirmed {
  readonly statement: string | null;
  readonly facts: readonly Row[];
  /** Stands in for the statement if there is none. */
  readonly summary: Summary;
  readonly fingerprint: string;
}

/** Lists the open cards that the server marked as routine with `data-batch`, and that wait for this person. */
export function batchItems(): readonly BatchItem[] {
  return [...document.querySelectorAll<HTMLElement>('[data-batch]:not([data-batch=""])')].flatMap((place) => {
    const card = place.querySelector<HTMLElement>('[data-task][id]:not(.is-done)');
    if (!card?.querySelector('[data-do]') || runsAutomatically(card) || needsOwnCheck(card)) {
      return [];
    }

    const { batch: subject = '', address = '' } = place.dataset;
    return [{ card, title: find(card, 'h2').textContent.trim(), subject, address }];
  });
}

/** Throws if a field of the card is not filled in. */
export async function describe({ card, title, subject }: BatchItem, now: () => Date): Promise<Confirmed> {
  const content = await contentOf(card, now);
  const statement = card.querySelector('pre[data-text]')?.textContent ?? null;
  const facts = factsOf(card).filter(([, value]) => value !== subject);
  const entered = Object.fromEntries(Object.entries(content).filter(([name]) => name !== 'lot'));
  const draw = card.querySelector<HTMLElement>('[data-draw]')?.dataset['draw'];
  return {
    statement,
    facts,
    summary: { title: `${title} · ${subject}`, rows: [...facts, ...commandRows(entered, () => undefined)] },
    fingerprint: JSON.stringify([statement, content, card.dataset['script'], draw]),
  };
}
