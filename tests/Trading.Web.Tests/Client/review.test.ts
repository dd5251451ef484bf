import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ReviewSheet } from '../../../src/Trading.Web/Tendering/Committee/review';
import type { Typed } from '../../../src/Trading.Web/Tendering/Committee/typed';
import type { Row, WorksheetData } from '../../../src/Trading.Web/Tendering/Committee/worksheet-data';

const row: Row = { id: 'unsigned', ground: 'unsigned', group: '', label: '', find: '', notes: [], flags: [], facts: [] };
const data: WorksheetData = { command: 'review_bids', scope: '', bidders: 'A', offset: 0, pageSize: 50, names: [], rows: [row], isByItem: false };

test('a row confirmed before a refill does not pass the new bid', () => {
  const drafts = new Map<string, string>() as unknown as Typed;
  new ReviewSheet(data, drafts).confirm(row);
  const refilled = new ReviewSheet({ ...data, bidders: 'A B', added: ['B'], signed: [] }, drafts);

  assert.deepEqual([0, 1].map((bid) => refilled.state(row, bid).kind), ['pass', 'open']);
  refilled.confirm(row);
  assert.equal(refilled.state(row, 1).kind, 'pass');
});
