import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { withoutRadicals } from '@client/pages/radicals';
import { lookForNames } from '@web/Tendering/Sealing/blind-papers';
import { BidTexts } from '@web/Tendering/Sealing/self-check/bid-texts';
import { locate } from '@web/Tendering/Sealing/self-check/places';
import { normalize, occurrences } from '@web/Tendering/Viewer/matching';
import { zipOf } from './zips';

/** 测试长青门户工程公司承建沥青路面, with the radicals of a PDF that a browser printed. */
const printed = '测试\u2ed3\u2ed8\u2ed4\u2f3e\u2f2f程公司承建沥\u2fad路\u2faf，以下是仅供测试的正文。';
const bid = zipOf([{ name: '方案.pdf', content: new Uint8Array(1) }]);
const readPdf = (): Promise<string[]> => Promise.resolve([printed]);

void test('the viewer finds words that a PDF spells with radicals', () => {
  assert.deepEqual(occurrences(normalize(printed), normalize('长青门户')), [2]);
  assert.deepEqual(occurrences(normalize(printed), normalize('沥青路面')), [12]);
});

void test('the check of a blind bid finds a name that is spelled with radicals', async () => {
  const { found } = await lookForNames(bid, ['测试长青门户工程公司'], readPdf);
  assert.deepEqual(found, [{ name: '方案.pdf', word: '测试长青门户工程公司', places: ['第 1 页'] }]);
});

void test('a requirement that is spelled with radicals is not reported as missing', async () => {
  const texts = await new BidTexts(readPdf).read([{ part: 'all', file: bid }]);
  assert.equal(locate({ words: '沥青路面' }, texts).kind, 'mentioned');
});

void test('the browser replaces every radical as the server does', () => {
  const source = readFileSync('../../../src/Trading.Evaluation/Papers/CjkRadicalNormalizer.cs', 'utf8');
  const table = Array.from(source.matchAll(/"([^"]+)"/g), ([, row]) => row).join('');
  const radicals = Array.from(table, (_, index) => String.fromCharCode(0x2e80 + index));
  assert.equal(radicals.at(-1), '\u2fd5');
  assert.deepEqual(
    radicals.map(withoutRadicals), radicals.map((radical, index) => (table[index] === '＿' ? radical : table[index])));
});
