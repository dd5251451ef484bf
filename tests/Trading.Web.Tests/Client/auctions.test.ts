import assert from 'node:assert/strict';
import { describe, mock, test } from 'node:test';
import { bettering, onStep, quantityOnStep } from '@web/Auctions/amounts-offered';
import { Announcer } from '@web/Auctions/announcer';
import { distanceOf, isBeaten, quantityAfter } from '@web/Auctions/distance';
import { offersSince } from '@web/Auctions/heard';
import { Position } from '@web/Auctions/position';
import { stepOf } from '@web/Auctions/step';
import type { Offer, Room } from '@web/Auctions/view';

/** A room with its leading offer in fen, or none. */
function room(price: number | null, change: Partial<Room> = {}): Room {
  const offers: readonly Offer[] = price === null ? [] : [{ height: 7, number: 2, price, at: '2026-03-20T01:00:00Z', is_of_listing: false }];
  return {
    id: 'ZC2026-001', stage: 'bidding', height: offers.length * 7, offers, told: [], is_reverse: false,
    terms: { ladder: { start: 600_000_000, step: 5_000_000 } }, ...change,
  };
}

describe('what a screen reader hears', () => {
  /** The page's texts, as plain as can be. */
  const word = (name: string, ...values: readonly (string | number)[]): string => [name, ...values].join(' ');
  const at = (height: number, change: Partial<Offer> = {}): Room =>
    room(600_000_000, { height, offers: [{ height, number: 2, price: 600_000_000, at: '', is_of_listing: false, ...change }] });

  test('a burst is said as one sentence that counts it, and the last offer always', () => {
    mock.timers.enable({ apis: ['setTimeout'] });
    try {
      const said: string[] = [];
      let [waiting, now] = [0, 0];
      const offers = new Announcer(() => {
        const text = waiting === 0 ? '' : `${waiting} came, now ${now}`;
        waiting = 0;
        return text;
      }, (text) => said.push(text), 2000);
      const come = (): void => {
        [waiting, now] = [waiting + 1, now + 1];
        offers.stir();
      };
      for (let n = 0; n < 4; n++) {
        come();
      }

      mock.timers.tick(1999);
      assert.deepEqual(said, ['1 came, now 1']);
      mock.timers.tick(1);
      assert.deepEqual(said, ['1 came, now 1', '3 came, now 4']);
      mock.timers.tick(4000);
      come();
      assert.deepEqual(said.slice(2), ['1 came, now 5']);
    } finally {
      mock.timers.reset();
    }
  });

  test('offers that no view showed are counted too, and one that was heard is not said again', () => {
    assert.equal(offersSince(6, at(7), word), 'offer 7 leads:price 2 6,000,000');
    assert.equal(offersSince(2, at(7), word), 'offers 5 leads:price 2 6,000,000');
    assert.equal(offersSince(7, at(7), word), '');
    assert.equal(offersSince(0, room(null), word), '');
  });

  test('at a ceiling the quantity and the next one, in the unit of the notice', () => {
    const ladder = { start: 600_000_000, step: 5_000_000, quantity_step: 100, quantity_unit: '平方米' };
    assert.equal(offersSince(6, { ...at(7, { quantity: 1200 }), terms: { ladder } }, word), 'offer 7 leads:quantity 2 1,200 平方米 1,300 平方米');
  });
});

describe('how far an offer goes', () => {
  test('a nought too many is pointed out, ten steps are not', () => {
    assert.deepEqual(distanceOf(9_400_000_000, room(940_000_000)), { words: '比当前价高 84,600,000 元（900.00%），1,692 个加价幅度', isFar: true });
    assert.equal(distanceOf(990_000_000, room(940_000_000)).isFar, false);
    assert.equal(distanceOf(995_000_000, room(940_000_000)).isFar, true);
  });

  test('before the first offer it is counted from the start price, and a broken step is said to be one', () => {
    assert.equal(distanceOf(607_500_000, room(null)).words, '比起始价高 75,000 元（1.25%），约 1.5 个加价幅度');
    assert.equal(distanceOf(600_000_000, room(null)).words, '与起始价相同');
  });

  test('with falling prices the far side is below', () => {
    const falling = room(500_000_000, { is_reverse: true, next: 495_000_000 });
    assert.equal(distanceOf(50_000_000, falling).isFar, true);
    assert.deepEqual([isBeaten(495_000_000, falling), isBeaten(495_000_001, falling)], [false, true]);
  });

  test('the next quantity follows the last one', () => {
    const ladder = { start: 600_000_000, step: 5_000_000, quantity_step: 100 };
    assert.equal(quantityAfter(room(600_000_000, { terms: { ladder } }), 2), 200);
  });
});

describe('what can be offered', () => {
  const ladder = { start: 600_000_000, step: 5_000_000 };

  test('a button goes so many steps beyond the leader, and the first offer may be the start price', () => {
    assert.deepEqual(bettering(room(610_000_000, { next: 615_000_000 }), 2), { by: 10_000_000, to: 620_000_000 });
    assert.deepEqual(bettering(room(null, { next: 600_000_000 }), 1), { by: 0, to: 600_000_000 });
    assert.equal(bettering(room(610_000_000), 1), null);
  });

  test('a button stops at the ceiling, and falling prices end above nothing', () => {
    assert.deepEqual(bettering(room(610_000_000, { next: 615_000_000, terms: { ladder: { ...ladder, ceiling: 617_000_000 } } }), 5), { by: 7_000_000, to: 617_000_000 });
    const falling = room(15_000_000, { next: 10_000_000, is_reverse: true });
    assert.deepEqual([bettering(falling, 2), bettering(falling, 3)], [{ by: 10_000_000, to: 5_000_000 }, null]);
  });

  test('an amount between two steps never becomes one that costs its bidder more', () => {
    assert.deepEqual([614_999_999, 615_000_000, 615_000_001].map((fen) => onStep(fen, room(null))), [610_000_000, 615_000_000, 615_000_000]);
    assert.equal(onStep(586_000_000, room(null, { is_reverse: true })), 590_000_000);
    assert.equal(quantityOnStep(299, room(null, { terms: { ladder: { ...ladder, quantity_step: 100 } } })), 200);
  });

  test('free prices and the ceiling itself stay as they were typed', () => {
    assert.equal(onStep(616_000_000, room(null, { terms: { ladder: { ...ladder, whole_steps: false } } })), 616_000_000);
    assert.equal(onStep(617_000_000, room(null, { terms: { ladder: { ...ladder, ceiling: 617_000_000 } } })), 617_000_000);
  });
});

describe('the own position', () => {
  /** The room after offers under these numbers, the first first; it sends the newest three. */
  const after = (...numbers: readonly number[]): Room => room(null, {
    height: numbers.length, offers: numbers.map((number, i) => ({ height: i + 1, number, price: 1, at: '', is_of_listing: false })).reverse().slice(0, 3),
  });
  const told = (position: Position, ...rooms: readonly Room[]): readonly string[] =>
    rooms.map((one) => position.follow(one)).map(({ place, isJustOvertaken }) => `${place}${isJustOvertaken ? '!' : ''}`);

  test('the loss of the lead is news once, also where the own offer has left the view', () => {
    assert.deepEqual(
      told(new Position(1, false), after(2), after(2, 1), after(2, 1, 2, 3, 2), after(2, 1, 2, 3, 2, 3)), ['trails', 'leads', 'overtaken!', 'overtaken']);
  });

  test('an offer and the answer to it in one view are news, and what lay before the page is none', () => {
    assert.deepEqual(told(new Position(1, true), after(1, 2), after(1, 2, 1, 2), after(1, 2, 1, 2)), ['overtaken', 'overtaken!', 'overtaken']);
  });
});

test('a share of the start price is rounded up to whole fen', () => {
  assert.equal(stepOf(600_000_000, '0.5'), 3_000_000);
  assert.equal(stepOf(100_000_001, '0.0001'), 101);
  assert.equal(stepOf(100, '100'), 100);
  for (const wrong of ['', '0', '0.0', '100.0001', '1.23456', '-1', 'a']) {
    assert.equal(stepOf(100, wrong), null, wrong);
  }
});
