// Only a demo centre has this: robots play everybody else, and the clock jumps over the waits of the law.
import { setTimeout } from 'node:timers/promises';
import type { Lot } from './bid.js';
import { answer, type Centre, present } from './centre.js';
import type { components } from './generated/api.js';

/** Lets the robots play until they wait for this; returns the lot that they play. */
export async function playUntil(centre: Centre, until: components['schemas']['PracticeGate']): Promise<Lot> {
  for (;;) {
    const practice = await answer(centre.api.POST('/api/demo/practice', { body: { until } }));
    if (practice.is_busy) {
      await setTimeout(500);
    } else if (practice.waits_for === until && !practice.failure) {
      return { tender: present(practice.tender, 'tender'), lot: present(practice.lot, 'lot') };
    } else {
      throw new Error(`The robots did not come to ${until}: ${JSON.stringify(practice)}`);
    }
  }
}
