// What is checked of a tender's record beside the first twelve and the signatures: documents, bidding, the frozen list, the draw.
import { base64, sameBytes } from '../primitives/bytes';
import { liveRoot } from '../log/merkle';
import { drawPlaces, drawSeed } from '../draws/draw-core';
import { valuesFollow } from '../draws/formula-draw';
import { publicPool } from '../draws/public-pool';
import { readDraw } from '../records/draws';
import { readLines } from '../records/line-record';
import { readLiveSet } from '../records/opening';
import { shapeOf } from '../records/shapes';
import { Certificate } from '../certificates/certificate';
import { buildCustodyTest } from '../sealing/custody-test';
import { actsOf, type SaidAct } from './acts';
import { blindOrdersFollow } from './blind-checks';
import type { Checks } from './checking';
import { haveTheirPlaces } from './common-checks';
import { expect, found, held } from './finding';
import type { JsonFields } from './json-fields';
import { failuresAreProved, filesAreTheSubmitted, filesOpenAgain, releasesMatch, verdictsAreComplete } from './sealed-checks';
import { restoredReceipts } from './restored-acts';
import { rulingFileOf, rulingPaths, rulingsAreTheAuthoritys, rulingsOf } from './rulings';
import { signaturesHold } from './signatures';
import { fewestOf, lastOffersAreTheSealed } from './talks';
import { coefficientsOf, formulaDrawsOf, liveBids, openingsOf, publicPart, storyOf, type HeldDraw } from './tender-story';

const bidding = ['bid_submitted', 'bid_replaced', 'bid_withdrawn'];

export const tenderChecks: Checks = {
  documents: async ({ record }) => {
    let count = 0;
    for (const file of (await actsOf(record)).flatMap(documentsOf)) {
      const [path, name] = [`documents/${file.text('digest')}`, file.text('name')];
      expect(record.archive.has(path), `招标文件 ${name} 不在档案里`, `${name} is missing from the archive`);
      expect(
        record.archive.sizeOf(path) === file.number('size') && sameBytes(await record.archive.digest(path), file.digest('digest')),
        `招标文件 ${name} 不是公告所指的`, `${name}: its SM3 or size differs from the notice`);
      count++;
    }

    expect(count > 0, '没有发布过公告', 'the archive contains no tender notice');
    return held(`${count} 个文件`, `${count} files`);
  },
  deadline: async ({ record }) => {
    let [deadline, count] = [Number.POSITIVE_INFINITY, 0];
    // A deadline that passed while the authority had stopped the opening holds no more: bids were taken until the next one.
    const stops = new Map<number, { readonly from: number; to: number }>();
    const restored = await restoredReceipts(record);
    const isSuspended = (): boolean => [...stops.values()].some(({ from, to }) => from < deadline && to >= deadline);
    for (const { event: { type, version }, body, at } of await actsOf(record)) {
      if (type === 'tender_published' || type === 'documents_amended') {
        deadline = Date.parse(readLines(shapeOf('schedule/1'), body.one('schedule').text('text')).text('deadline'));
      } else if (type === 'stop_ordered' && (!body.has('phases') || body.texts('phases').includes('opening'))) {
        stops.set(body.number('number'), { from: at.getTime(), to: Number.POSITIVE_INFINITY });
      } else if (type === 'stop_lifted') {
        const stop = stops.get(body.number('stop'));
        if (stop !== undefined) {
          stop.to = at.getTime();
        }
      } else if (bidding.includes(type)) {
        expect((restored.get(version)?.received ?? at).getTime() < deadline || isSuspended(), `事件 ${version} 在截止时间或之后`, `event ${version} is not before the deadline`);
        count++;
      }
    }

    const events = [...restored.keys()].join(', ');
    const [chinese, english] = events === '' ? ['', ''] : [`；事件 ${events} 是凭回执恢复的`, `; restored from receipts: events ${events}`];
    return held(`${count} 次递交、替换、撤回都在截止之前${chinese}`, `${count} submissions, replacements and withdrawals before the deadline${english}`);
  },
  'versions-rise': async ({ record }) => {
    const last = new Map<string, number>();
    for (const { event: { type }, body } of await actsOf(record)) {
      if (type === 'bid_submitted' || type === 'bid_replaced') {
        const [key, version] = [`${body.text('lot')} ${body.text('bidder')}`, body.number('version')];
        expect((last.get(key) ?? 0) < version, `${key}：第 ${version} 版不比前一版新`, `${key}: bid version ${version} is not higher than the previous one`);
        last.set(key, version);
      } else if (type === 'bids_opened') {
        for (const verdict of body.many('verdicts')) {
          const key = `${body.text('lot')} ${verdict.text('bidder')}`;
          expect(last.get(key) === verdict.number('version'), `${key}：开启的不是最后版本`, `${key}: the version opened is not the last one submitted`);
        }
      }
    }

    return held(`${last.size} 个投标人`, `${last.size} bidders`);
  },
  'live-set': async (checking) => {
    const { record } = checking;
    const [story, acts] = [await storyOf(record), await actsOf(record)];
    const closings = acts.filter(({ event }) => event.type === 'bidding_closed');
    for (const { event: { version }, body } of closings) {
      const lot = story.lots.get(body.text('lot'));
      const bids = lot === undefined ? [] : liveBids(lot);
      const files = bids.flatMap((bid) => bid.parts.map(({ part, file }) => ({ bidder: bid.bidder, version: bid.version, part, fileSm3: file })));
      const frozen = readLiveSet(body.text('live_set'));
      expect(
        frozen.lot === lot?.id && frozen.count === files.length && body.number('count') === bids.length
          && sameBytes(frozen.root, liveRoot(files)) && sameBytes(frozen.policy, story.policySm3),
        `事件 ${version}：清单不是由递交与撤回得出的`, `event ${version}: the frozen bid list does not follow from the submissions and withdrawals`);
    }

    // Whether a lot had to fail is the rules'.
    return acts.some(({ event }) => event.type === 'lot_failed') || closings.length === 0 ? signaturesHold(checking)
      : held(`${closings.length} 份清单重算一致`, `${closings.length} frozen bid lists reproduced`);
  },
  'three-bids': async (checking) => {
    const { record } = checking;
    const opened = [...(await storyOf(record)).lots.values()].filter(({ openings }) => openings.length > 0);
    const counts = opened.map((lot) => [lot.id, liveBids(lot).length] as const);
    const acts = await actsOf(record);
    const few = counts.find(([id, count]) => count < fewestOf(checking, acts, id));
    expect(
      few === undefined, `标段 ${few?.[0]} 只有 ${few?.[1]} 个投标`,
      `lot ${few?.[0]}: opened with only ${few?.[1]} active bids, fewer than the required minimum`);
    const text = counts.map(([id, count]) => `${id}: ${count}`).join(', ');
    return opened.length === 0 ? found('none', '没有开过标', 'no lot was opened') : held(text, text);
  },
  'verdicts-complete': verdictsAreComplete,
  'sealed-files': filesAreTheSubmitted,
  'opened-again': filesOpenAgain,
  'releases-match': releasesMatch,
  'failures-proved': failuresAreProved,
  coefficient: async ({ record }) => {
    const drawn = [...(await storyOf(record)).lots.values()].flatMap((lot) => lot.drawn === null ? [] : [{ lot, draw: lot.drawn }]);
    for (const { lot, draw } of drawn) {
      const [{ id }, index] = [lot, draw.result.number('index')];
      const entries = drawnAgain(id, draw, coefficientsOf(lot));
      expect(entries.places[0] === index, `标段 ${id}：序号不是抽中的`, `lot ${id}: the recorded index differs from the one drawn`);
      expect(entries.order[0] === draw.result.text('coefficient'), `标段 ${id}：系数不是抽中的`, `lot ${id}: the recorded coefficient differs from the one drawn`);
      const values = draw.result.has('values') ? draw.result.many('values') : [];
      expect(valuesFollow(draw.result.digest('seed'), formulaDrawsOf(lot), values), `标段 ${id}：公式的系数不是抽中的`, `lot ${id}: the formula's recorded values differ from those drawn`);
    }

    return drawn.length === 0
      ? found('none', '没有抽取', 'no benchmark price coefficient was drawn')
      : held(`${drawn.length} 次抽取`, `${drawn.length} draws`);
  },
  ties: async ({ record }) => {
    let [drawn, ordered] = [0, 0];
    for (const { id, published, tied } of (await storyOf(record)).lots.values()) {
      const shared = (published?.one('result').many('ranking') ?? []).filter((one) => one.flag('is_shared')).map((one) => one.one('bid').text('bidder'));
      if (published?.has('ties') === true) {
        const order = published.one('ties').texts('order');
        expect(
          order.length > 1 && order.every((party) => shared.includes(party)),
          `标段 ${id}：招标人排定了先后的并不并列`,
          `lot ${id}: the tenderee's tie-break decision omits a tied bidder or includes a bidder that was not tied`);
        ordered++;
      }

      if (tied !== null) {
        expect(
          drawnAgain(id, tied, shared).order.join() === tied.result.texts('order').join(),
          `标段 ${id}：并列的先后不是抽出的`, `lot ${id}: the recorded order of the tied bidders differs from the order drawn`);
        drawn++;
      }
    }

    return drawn + ordered === 0 ? found('none', '没有需要确定先后的并列候选人', 'no tie between award candidates had to be broken')
      : held(`${drawn} 次抽取，${ordered} 次书面决定`, `${drawn} draws, ${ordered} written decisions`);
  },
  places: async ({ record }) => {
    const { isRestricted } = await record.manifest();
    const bids = openingsOf(await storyOf(record)).flatMap(({ lot, opening }) => (opening.verdicts ?? []).flatMap((verdict) => {
      const bid = opening.bids.get(verdict.text('bidder'));
      return (bid?.parts ?? []).filter(({ part }) => isRestricted || part === publicPart)
        .flatMap(({ part }) => [`sealed/${lot.id}/${bid!.bidder}.${part}.bidseal`, `opened/${lot.id}/${bid!.bidder}.${part}`]);
    }));
    const acts = await actsOf(record);
    const documents = acts.flatMap(documentsOf).map((file) => `documents/${file.text('digest')}`);
    // What the platform knew of the bidders when it cleared their bids; the public form has neither event nor document.
    const facts = acts.flatMap(({ event, body }) => event.type === 'bids_cleared' ? [body.optional('facts')] : []).filter((digest) => digest !== null);
    const contracts = acts.flatMap((act) => contractFilesOf(act, isRestricted));
    const rulings = (await rulingsOf(record)).flatMap(({ body }) => rulingFileOf(body));
    const notices = isRestricted ? acts.flatMap(stopNoticeOf) : [];
    return haveTheirPlaces(record, [rulingPaths.events, rulingPaths.proofs, ...documents, ...[...facts, ...contracts, ...rulings, ...notices, ...acts.flatMap(papersOf)].map((digest) => `documents/${digest}`), ...bids]);
  },
  stops: async (checking) => {
    const { record } = checking;
    for (const digest of (await record.manifest()).isRestricted ? (await actsOf(record)).flatMap(stopNoticeOf) : []) {
      expect(record.archive.has(`documents/${digest}`), `暂停通知书 ${digest} 不在档案里`, `the suspension notice ${digest} is missing from the archive`);
    }

    return signaturesHold(checking);
  },
  rulings: rulingsAreTheAuthoritys,
  'blind-order': blindOrdersFollow,
  talks: lastOffersAreTheSealed,
  custody: async (checking) => {
    const [{ policy, policySm3 }, acts] = [await storyOf(checking.record), await actsOf(checking.record)];
    for (const { event: { version }, body } of acts.filter(({ event }) => event.type === 'custody_accepted')) {
      const number = body.number('custodian');
      const certificate = policy.custodians.find((one) => one.number === number)?.encryptCertificate;
      const test = acts.findLast(({ event, body: other }) => event.type === 'custody_test_set' && other.number('custodian') === number);
      const value = readLines(shapeOf('custody/1'), body.one('statement').text('text')).digest('opened');
      expect(
        certificate !== undefined && test?.body.one('test').text('envelope')
          === base64(buildCustodyTest(policySm3, number, value, new Certificate(certificate))),
        `事件 ${version}：保管人 ${number} 的验证密文不能由所述的值重做`, `event ${version}: the test envelope of custodian ${number} cannot be rebuilt from the value that it disclosed`);
    }

    return signaturesHold(checking);
  },
};

/** The written notice of a stop, in the restricted form alone. */
function stopNoticeOf({ event: { type }, body }: SaidAct): readonly string[] {
  return type === 'stop_ordered' && body.has('file') ? [body.text('file')] : [];
}

/** What a draw gives from a public pool, in its order, computed from its record and reveals. */
function drawnAgain(lot: string, { result, record, reveals }: HeldDraw, pool: readonly string[]): { readonly places: readonly number[]; readonly order: readonly string[] } {
  const [text, seed, { root, entries }] = [readDraw(record), drawSeed(record, reveals), publicPool(pool)];
  expect(seed !== null && sameBytes(seed, result.digest('seed')), `标段 ${lot}：种子不是由各方随机数得出的`, `lot ${lot}: the seed does not follow from the parties' secrets`);
  expect(sameBytes(root, text.root), `标段 ${lot}：抽取的备选不符`, `lot ${lot}: the draw's pool does not match the lot's options`);
  const places = drawPlaces(seed, text.pool, text.take, text.reserve);
  return { places, order: places.map((place) => entries[place] ?? '') };
}

/** What bidders handed in with their answers, and what look-ups of credit showed: in the restricted form alone. */
function papersOf({ event: { type }, body }: SaidAct): readonly string[] {
  return (type === 'clarification_answered' || type === 'round_answered') && body.has('files') ? body.many('files').map((file) => file.text('sm3'))
    : type === 'credit_looked_up' ? body.many('answers').flatMap((answer) => answer.has('page') ? [answer.text('page')] : [])
    : [];
}

/** What was published of contracts, and in the restricted form their whole text. */
function contractFilesOf({ event: { type }, body }: SaidAct, isRestricted: boolean): readonly string[] {
  const files = type === 'contract_published' ? body.many('files') : type === 'contract_drafted' && isRestricted ? body.one('terms').many('files') : [];
  return files.map((file) => file.text('digest'));
}

function documentsOf({ event: { type }, body }: SaidAct): readonly JsonFields[] {
  return type === 'tender_published' || type === 'documents_amended' ? body.one('documents').many('files') : [];
}
