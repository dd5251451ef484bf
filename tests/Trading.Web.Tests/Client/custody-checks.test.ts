import assert from 'node:assert/strict';
import { test } from 'node:test';
import { doubtAbout } from '@client/acts/custody-checks';
import { base64, hex } from '@client/proofs/primitives/bytes';
import { sm3OfText } from '@client/proofs/primitives/sm3';
import { vectorText } from './vectors';

const liveSet = vectorText('records/live-set-1.txt').replace(/^count .*/m, 'count 3');
const digest = base64(sm3OfText(liveSet));
const joined = { liveSet, windowShut: undefined };

function shut(...states: readonly string[]): string {
  const bids = states.map((state, i) => `bid 91000000000000000${i} 1 ${state}\n${state === 'released' ? `release all ${digest}\n` : ''}`);
  return `window-shut/1 SM\ntender T\nlot 1\nlive-set ${digest}\nsession ${digest}\nclosed 2027-01-27T02:00:00.000Z\n${bids.join('')}`;
}

const [complete, partial] = [shut('released', 'released', 'released'), shut('released', 'missing', 'released')];

test('the page continues if every confirmed bid was decrypted', () => {
  assert.equal(doubtAbout(complete, joined, 1), null);
});

test('the page stops for a bid that was not decrypted, until the custodian has accepted that', () => {
  assert.match(doubtAbout(partial, joined, 1)!.message, /有 1 家投标人没有解密/);
  assert.equal(doubtAbout(partial, { liveSet, windowShut: hex(sm3OfText(partial)) }, 1), null);
});

test('the page stops for an omitted bid, another list, or a second version of the results', () => {
  for (const doubt of [
    doubtAbout(shut('released', 'released'), joined, 1),
    doubtAbout(complete, { ...joined, liveSet: liveSet.replace(/^lot .*/m, 'lot other') }, 1),
    doubtAbout(complete, { ...joined, liveSet: undefined }, 1),
    doubtAbout(complete, { liveSet, windowShut: hex(sm3OfText(partial)) }, 1),
  ]) {
    assert.match(doubt!.message, /对不上/);
  }
});
