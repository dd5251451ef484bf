import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { decimalOf } from '@web/Tendering/Evaluations/decimals';
import { Certificate } from '@client/proofs/certificates/certificate';
import { readKey } from '@client/proofs/certificates/key-file';
import { drawCommitment, drawPlaces, drawSeed } from '@client/proofs/draws/draw-core';
import { openDrawShare, sealDraw } from '@client/proofs/draws/draw-envelope';
import { base64, hex } from '@client/proofs/primitives/bytes';
import { systemEntropy } from '@client/proofs/primitives/entropy';
import { sm3OfText } from '@client/proofs/primitives/sm3';
import {
  drawCommitText, drawEnvelopeText, marksText, readDraw, readDrawCommit, readDrawEnvelope, readMarks,
} from '@client/proofs/records/draws';
import {
  readSheet, recusalText, reportText, reviewText, sheetCommitment, sheetText, type MemberRecord,
} from '@client/proofs/records/evaluation';
import { readLines, RecordError, type Group } from '@client/proofs/records/line-record';
import { shapeOf } from '@client/proofs/records/shapes';
import { combineShares } from '@client/proofs/sealing/shamir';
import { vectorText } from './vectors';

const record = vectorText('draw-record.txt');
const reveals = [0x11, 0x22, 0x33].map((byte) => new Uint8Array(32).fill(byte));

describe('draws', () => {
  test('commitments, seed and outcome are the vectors that C# reads', () => {
    const { draw, parties, pool, take, reserve } = readDraw(record);
    assert.equal(hex(sm3OfText(record)), '3def3a3756325d5c4fded52b5fbac3c04fb4841092a089e6f564a3cda24293c6');
    assert.deepEqual(parties.map(({ commit }) => base64(commit)), reveals.map((reveal) => base64(drawCommitment(reveal, draw))));
    const seed = drawSeed(record, reveals);
    assert.ok(seed !== null);
    assert.equal(hex(seed), 'd23730b8aca43b1e6f449024dbd98085d87680131a404b7c47e7a062eba0a3f1');
    assert.deepEqual(drawPlaces(seed, pool, take, reserve), [3, 8, 5, 7, 6]);
  });

  test('a reveal that was not committed to, or is missing, gives no seed', () => {
    const [first, second] = reveals as [Uint8Array<ArrayBuffer>, Uint8Array<ArrayBuffer>];
    assert.equal(drawSeed(record, [first, second, first]), null);
    assert.equal(drawSeed(record, [second, first, reveals[2]!]), null);
    assert.equal(drawSeed(record, [first, second]), null);
  });

  test('two others recover what an envelope shares, each opening its own share and no other', async () => {
    const certificates = new Map([1, 3].map((number) =>
      [number, Certificate.fromPem(vectorText(`c${number}.crt`))] as const));
    const keys = await Promise.all([1, 3].map((number) => readKey(vectorText(`c${number}.key`), null, systemEntropy)));
    const text = sealDraw('D1-1-K1', 2, reveals[1]!, 2, certificates);
    assert.equal(sealDraw('D1-1-K1', 2, reveals[1]!, 2, certificates), text);
    const [first, third] = await Promise.all([openDrawShare(text, 1, keys[0]!), openDrawShare(text, 3, keys[1]!)]);
    assert.ok(first !== null && third !== null);
    assert.equal(await openDrawShare(text, 1, keys[1]!), null);
    assert.equal(await openDrawShare(text, 2, keys[0]!), null);
    assert.equal(
      hex(combineShares([{ index: 1, value: first.slice(2) }, { index: 3, value: third.slice(2) }])), hex(reveals[1]!));
  });

  test('records that are read are written the same, and contradictions are refused', () => {
    const texts = ['draw-commit', 'draw-envelope', 'marks'].map((name) => vectorText(`records/${name}-1.txt`));
    assert.equal(drawCommitText(readDrawCommit(texts[0]!)), texts[0]);
    assert.equal(drawEnvelopeText(readDrawEnvelope(texts[1]!)), texts[1]);
    assert.equal(marksText(readMarks(texts[2]!)), texts[2]);
    const closed = vectorText('records/sheet-1.txt');
    assert.equal(sheetText(readSheet(closed)), closed);
    assert.equal(hex(sheetCommitment(sm3OfText('salt'), 'marks/1\n')), hex(readSheet(closed).sheetSm3));
    const envelope = readDrawEnvelope(texts[1]!);
    assert.throws(() => drawEnvelopeText({ ...envelope, party: envelope.shares[0]!.party }), RecordError);
    assert.throws(() => drawEnvelopeText({ ...envelope, shares: [...envelope.shares].reverse() }), RecordError);
    const sheet = readMarks(texts[2]!);
    const mark = sheet.marks[0]!;
    assert.throws(() => marksText({ ...sheet, marks: [mark, mark] }), RecordError);
    assert.throws(() => marksText({ ...sheet, marks: [{ ...mark, value: '1000.1' }] }), RecordError);
    assert.throws(() => marksText({ ...sheet, marks: [{ ...mark, value: '-1001' }] }), RecordError);
    assert.doesNotThrow(() => marksText({ ...sheet, marks: [{ ...mark, value: '1000' }] }));
  });

  test('what members sign in their room is written as the vectors have it', () => {
    const read = (type: string, version = 1): readonly [string, Group, MemberRecord] => {
      const text = vectorText(`records/${type}-${version}.txt`);
      const group = readLines(shapeOf(`${type}/${version}`), text);
      return [text, group, {
        tender: group.text('tender'), lot: group.text('lot'), member: group.digest('member'), time: new Date(group.text('time')),
      }];
    };
    const [recusal, interest, first] = read('recusal');
    assert.equal(recusalText({ ...first, reason: interest.optional('reason') }), recusal);
    const [review, reviewed, second] = read('review', 2);
    const [failed = [], passed = []] = ['fail', 'pass'].map((name) =>
      reviewed.many(name).map((line) => ({ bidder: line.word(0), row: line.word(1), reason: line.word(2) })));
    assert.ok(failed.length > 0 && passed.length > 0);
    assert.equal(reviewText({ ...second, verdicts: { rows: reviewed.digest('rows-sm3'), bids: reviewed.digest('bids-sm3'), failed, passed } }), review);
    const [report, signed, third] = read('report');
    assert.equal(reportText({ ...third, reportSm3: signed.digest('report-sm3'), dissent: signed.texts('dissent') }), report);
    assert.throws(() => reportText({ ...third, reportSm3: signed.digest('report-sm3'), dissent: [''] }), RecordError);
  });

  test('a mark as typed has one form, or none', () => {
    assert.deepEqual(['-1.50', '-0'].map(decimalOf), ['-1.5', '0']);
    const good = { '25.50': '25.5', '007': '7', '２５．５': '25.5', ' 8 ': '8', '0': '0', '0.0': '0', '8.0001': '8.0001' };
    for (const [typed, text] of Object.entries(good)) {
      assert.equal(decimalOf(typed), text, typed);
    }

    for (const typed of ['', '--1', '1,5', '1e2', '.5', '5.', '八', '12345', '1.00001', 'NaN', '0x10', '1 2']) {
      assert.equal(decimalOf(typed), null, typed);
    }
  });
});
