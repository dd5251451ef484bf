// The example's own digests, signatures and check of receipts, held against docs/integration/vectors.json.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { checkReceipt } from './bid.js';
import { isSigned, sm3 } from './sm.js';

interface Vectors {
  keys: { signing: { certificate: string } };
  statements: { type: string; text: string; sm3: string; signature: string }[];
  bid: { submit: { text: string }; receipt: string; centre_certificate: string };
}

const { keys, statements, bid } = JSON.parse(readFileSync(new URL('../../../integration/vectors.json', import.meta.url), 'utf8')) as Vectors;

await test('every statement has its digest and its signature', () => {
  assert.notEqual(statements.length, 0);
  for (const { type, text, sm3: digest, signature } of statements) {
    assert.equal(sm3(text).toString('base64'), digest, type);
    assert.ok(isSigned(text, Buffer.from(signature, 'base64'), keys.signing.certificate), type);
  }
});

await test('a receipt holds, unless it is changed, signed by somebody else, or of another bid', () => {
  const check = (receipt: string, submission: string, certificate: string) => () => {
    checkReceipt(receipt, submission, certificate);
  };
  assert.doesNotThrow(check(bid.receipt, bid.submit.text, bid.centre_certificate));
  assert.throws(check(bid.receipt.replace('version 1', 'version 2'), bid.submit.text, bid.centre_certificate), /did not sign/);
  assert.throws(check(bid.receipt, bid.submit.text, keys.signing.certificate), /did not sign/);
  assert.throws(check(bid.receipt, bid.submit.text.replace('version 1', 'version 2'), bid.centre_certificate), /another bid/);
});
