import assert from 'node:assert/strict';
import { test } from 'node:test';
import { utf8 } from '@client/proofs/primitives/bytes';
import { absenceOf, entriesOf } from '@web/Parties/CreditLists/entries';
import { entriesOf as filesOf, unpack } from '@web/Tendering/Sealing/zip-entries';
import { zipWith } from '@web/Tendering/Sealing/zip-with';
import { zipOf } from './zips';

const code = '91440300MA5TEST01X';
const list = `defaulters\t2027-03-01\ntax\t2027-02-28\n\n${code}\tdefaulter\t2026-12-01\t\t（2026）测01执1号，测试法院\n${code}\tcollusion\t2026-03-10\t2027-03-10\t测试决定1号\n`
  + '91440300MA5TEST02W\ttax\t2026-12-01\t\t测税1号\n';

test('a company finds what runs of it, and the day of the oldest list', () => {
  const on = (day: string): readonly string[] => entriesOf(list, code, new Date(`${day}T00:00:00+08:00`)).entries.map(({ kind }) => kind);
  assert.deepEqual(on('2027-03-09'), ['defaulter', 'collusion']);
  assert.deepEqual(on('2027-03-10'), ['defaulter']);
  assert.deepEqual(on('2026-11-30'), ['collusion']);
  assert.deepEqual(entriesOf(list, '91440300MA5TEST03U', new Date()), { entries: [], oldest: '2027-02-28' });
  assert.deepEqual(entriesOf('\n', code, new Date()), { entries: [], oldest: null });
});

test('a company is shown as not listed only if a list was searched', () => {
  assert.deepEqual(absenceOf('2027-02-28'), { look: 'state good', text: '名单中没有该单位（名单日期最早为 2027-02-28）' });
  assert.equal(absenceOf(null).look, 'state wait');
  assert.match(absenceOf(null).text, /^未能比对/);
});

test('papers go behind the files of a bid, which stay as they are', async () => {
  const bid = new File([zipOf([{ name: '投标函.pdf', content: utf8('%PDF own') }])], 'bid.zip');
  const whole = await zipWith(bid, [{ name: '企业资料/001-资质.pdf', content: utf8('%PDF licence') }, { name: '企业资料/002-空.pdf', content: utf8('') }]);
  assert.ok(whole !== null);
  const files = await filesOf(whole);
  assert.deepEqual(files.map(({ name }) => name), ['投标函.pdf', '企业资料/001-资质.pdf', '企业资料/002-空.pdf']);
  assert.deepEqual(await Promise.all(files.map(async (file) => new TextDecoder().decode(await unpack(whole, file, 100)))), ['%PDF own', '%PDF licence', '']);
  assert.equal(whole.name, 'bid.zip');
  assert.equal(await zipWith(new File([utf8('no zip at all, and long enough to be one')], 'x.zip'), []), null);
});
