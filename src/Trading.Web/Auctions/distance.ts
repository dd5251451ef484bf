// How far an offer lies from the price that leads: what shows a nought too many before it is signed.
import { say } from '../Client/pages/say';
import { yuan, type Room } from './view';

/** Beyond what the widest button reaches an offer is pointed out; so many steps more are rarely meant. */
const usual_steps = 10;

export interface Distance {
  readonly words: string;
  /** Whether it is further than anybody usually goes at once. */
  readonly isFar: boolean;
}

/** Of a price in fen from the leading one, or before the first offer from the start price. */
export function distanceOf(fen: number, { offers, is_reverse: isReverse, terms: { ladder } }: Room): Distance {
  const from = offers[0]?.price ?? ladder.start;
  const far = Math.abs(fen - from);
  const base = offers[0] === undefined ? say('起始价', 'the start price') : say('当前价', 'the leading price');
  if (far === 0) {
    return { words: say(`与${base}相同`, `the same as ${base}`), isFar: false };
  }

  const isAbove = fen > from;
  const share = `${(100 * far / from).toFixed(2)}%`;
  const steps = far / ladder.step;
  const count = Number.isInteger(steps) ? steps.toLocaleString('en-US') : say(`约 ${steps.toFixed(1)}`, `about ${steps.toFixed(1)}`);
  return {
    words: say(
      `比${base}${isAbove ? '高' : '低'} ${yuan(far)} 元（${share}），${count} 个${isReverse ? '降价' : '加价'}幅度`,
      `${yuan(far)} yuan ${isAbove ? 'above' : 'below'} ${base} (${share}), ${count} increments`),
    isFar: isAbove !== isReverse && steps > usual_steps,
  };
}

/** Whether a price can no longer be offered, since another was taken in between. */
export function isBeaten(fen: number, { next, is_reverse: isReverse }: Room): boolean {
  return next !== undefined && (isReverse ? fen > next : fen < next);
}

/** The least quantity that betters the last one, so many steps on. */
export function quantityAfter({ offers, terms: { ladder } }: Room, steps: number): number {
  return (offers[0]?.quantity ?? 0) + steps * (ladder.quantity_step ?? 1);
}
