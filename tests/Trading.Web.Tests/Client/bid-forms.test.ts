import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { concat, fromHex } from '@client/proofs/primitives/bytes';
import { DerReader, explicit, tags } from '@client/proofs/primitives/der';
import { cmsBytes } from '@web/Tendering/Sealing/forms/cms';
import { CompanySeal, repack } from '@web/Tendering/Sealing/forms/company-seal';
import { readDetail, sizeWarnings } from '@web/Tendering/Sealing/forms/form-choices';
import { readPages, type Placement } from '@web/Tendering/Sealing/forms/seal-place';
import { formWarning, sealedForms } from '@web/Tendering/Sealing/forms/seal-search';
import { FormWording } from '@web/Tendering/Sealing/forms/wording';
import { contentOf, entriesOf } from '@web/Tendering/Sealing/zip-entries';
import { emptyZip, zipWith } from '@web/Tendering/Sealing/zip-with';
import { companySeal, facts, now, sealedForm, sealedZip, type SealedPackage } from './company-seal';
import { vectorBytes, vectorText } from './vectors';

const folder = mkdtempSync(join(tmpdir(), 'bid-forms-'));
after(() => {
  rmSync(folder, { recursive: true });
});

const offer = { fen: 14_500_000_005, rows: [['工期（日历天）', '300']] } as const;
const letter = new FormWording(facts, now).letter('投标函', offer);

function pdfOf({ catalog = '', page = '', count = 1 } = {}): Blob {
  const kids = Array.from({ length: count }, (_, index) => `${index + 3} 0 R`);
  const objects = [
    `/Type/Catalog/Pages 2 0 R${catalog}`, `/Type/Pages/Count ${count}/Kids[${kids.join(' ')}]/MediaBox[0 0 600 800]`,
    ...kids.map(() => `/Type/Page/Parent 2 0 R${page}`),
  ].map((entries, index) => `${index + 1} 0 obj\n<<${entries}>>\nendobj\n`);
  const body = `%PDF-1.7\n${objects.join('')}`;
  const table = objects.map((one) => `${String(body.indexOf(one)).padStart(10, '0')} 00000 n \n`).join('');
  return new Blob([body, `xref\n0 ${count + 3}\n0000000000 65535 f \n${table}trailer\n<</Size ${count + 3}/Root 1 0 R>>\nstartxref\n${body.length}\n%%EOF`]);
}

async function sealed(files: Record<string, Blob>, seal?: CompanySeal, placement?: Placement): Promise<SealedPackage> {
  const zip = await zipWith(emptyZip('bid'), Object.entries(files).map(([name, content]) => ({ name, content })));
  return sealedZip(seal ?? await companySeal(), zip!, placement);
}

async function fileIn(zip: Blob, name: string): Promise<Buffer> {
  const entry = (await entriesOf(zip)).find((one) => one.name === name)!;
  return Buffer.from(await (await contentOf(zip, entry)).arrayBuffer());
}

/** Returns the length that each signature covers. `openssl cms` does not know the content types of GB/T 35275. */
function verifyWithOpenSsl(pdf: Buffer): number[] {
  const openssl = (command: string, input: Uint8Array): Buffer => execFileSync('openssl', command.split(' '), { input, cwd: folder });
  return Array.from(pdf.toString('latin1').matchAll(/\/ByteRange \[0 (\d+) (\d+) (\d+)\]/g), (range) => {
    const [, start = 0, end = 0, rest = 0] = range.map(Number);
    const cms = fromHex(pdf.toString('latin1', start + 1, end - 1));
    const structure = String(openssl(`asn1parse -inform DER -length ${new DerReader(cms).readEncoded().length}`, cms));
    assert.match(structure, /:1\.2\.156\.10197\.6\.1\.4\.2\.2\n[^]*:sm3\n[^]*:1\.2\.156\.10197\.6\.1\.4\.2\.1\n[^]*:1\.2\.156\.10197\.1\.301\.1\n/);
    const content = skip(new DerReader(cms).enter(), 1).enter(explicit(0)).enter();
    const certificate = skip(content, 3).enter(explicit(0)).readEncoded();
    const signer = skip(content.enter(tags.set).enter(), 3);
    const attributes = Buffer.from(concat([tags.set], signer.readEncoded().subarray(1)));
    assert.ok(attributes.includes(openssl('dgst -sm3 -binary', concat(pdf.subarray(0, start), pdf.subarray(end, end + rest)))));
    writeFileSync(join(folder, 'signature'), skip(signer, 1).octets());
    openssl('x509 -inform DER -pubkey -noout -out key', certificate);
    openssl('dgst -sm3 -verify key -signature signature -sigopt distid:1234567812345678', attributes);
    return end + rest;
  });
}

function skip(reader: DerReader, count: number): DerReader {
  Array.from({ length: count }, () => reader.readEncoded());
  return reader;
}

test('the letter has the wording that bid checking compares it with', () => {
  const blocks = letter.blocks.map((block) => (typeof block === 'string' ? block : block.join(' ')));
  const lines = [letter.bidder, letter.title, letter.addressee, ...blocks, letter.signatory, ...letter.signatures.map(({ label }) => label), letter.date];
  assert.equal(`${lines.join('\n')}\n`, vectorText('bid-letter.txt'));
});

test('OpenSSL verifies a generated form, also after a second seal', async () => {
  const form = await sealedForm(letter);
  const twice = await fileIn((await sealed({ 'a.pdf': form })).file, 'a.pdf');
  assert.deepEqual(verifyWithOpenSsl(twice), [form.size, twice.length]);
  assert.doesNotMatch(await form.text(), /\/(?:Author|Producer|CreationDate)/);
});

test('a seal names the domestic format', async () => {
  assert.match(await (await sealedForm(letter)).text(), /\/SubFilter ?\/GM\.sm2cms\.detached/);
});

// Each case: the page's entries, the part of it that a reader shows, and the seal's diameter.
const pages: readonly (readonly [string, readonly [number, number, number, number], number])[] = [
  ['', [0, 0, 600, 800], 113],
  ['/CropBox[0 0 842 1191]', [0, 0, 600, 800], 113],
  ['/CropBox[100 500 300 900]', [100, 500, 300, 800], 113],
  ['/CropBox[900 900 999 999]', [0, 0, 600, 800], 113],
  ['/MediaBox[300 400 -300 -400]', [-300, -400, 300, 400], 113],
  ['/MediaBox[0 0 1191 842]', [0, 0, 1191, 842], 113],
  ['/MediaBox[0 0 100 60]', [0, 0, 100, 60], 54],
  ['/MediaBox[0 0 2975 4032]', [0, 0, 2975, 4032], 565],
  ['/MediaBox[0 0 300 400]/UserUnit 2', [0, 0, 300, 400], 56.5],
];

for (const [entries, [left, bottom, right, top], diameter] of pages) {
  test(`two seals lie on a page with "${entries}", however it is turned`, async () => {
    for (const turn of [0, 90, 180, -90]) {
      const once = await fileIn((await sealed({ 'a.pdf': pdfOf({ page: `${entries}/Rotate ${turn}` }) })).file, 'a.pdf');
      const twice = await fileIn((await sealed({ 'a.pdf': new Blob([new Uint8Array(once)]) })).file, 'a.pdf');
      const widths = Array.from(twice.toString('latin1').matchAll(/\/Rect \[(\S+) (\S+) (\S+) (\S+)\]/g), (rectangle) => {
        const [, x1 = NaN, y1 = NaN, x2 = NaN, y2 = NaN] = rectangle.map(Number);
        assert.ok(x1 >= left && y1 >= bottom && x2 <= right && y2 <= top, `${rectangle[0]} at ${turn}°`);
        return x2 - x1;
      });
      // The verifier takes a later picture of more than 200 points for a change.
      assert.deepEqual(widths, [diameter, Math.min(diameter, 199)]);
    }
  });
}

/** Returns the page, kind and centre of each imprint. */
async function imprintsOf(placement: Placement): Promise<string[]> {
  const pdf = await fileIn((await sealed({ 'a.pdf': pdfOf({ count: 4 }) }, undefined, placement)).file, 'a.pdf');
  assert.deepEqual(verifyWithOpenSsl(pdf), [pdf.length]);
  return pdf.toString('latin1').split('endobj').filter((object) => object.includes('/Rect')).map((object) => {
    const [, x1 = 0, y1 = 0, x2 = 0, y2 = 0] = /\/Rect \[(\S+) (\S+) (\S+) (\S+)\]/.exec(object)!.map(Number);
    const page = Number(/\/P (\d+) 0 R/.exec(object)![1]) - 2;
    return `${page} ${/\/Subtype ?\/(\w+)/.exec(object)![1]} ${(x1 + x2) / 2} ${(y1 + y2) / 2}`;
  });
}

test('one signature covers the seals on the chosen pages, in the chosen position', async () => {
  assert.deepEqual(await imprintsOf({ pages: 'last', at: 'bottom-right' }), ['4 Widget 487 113']);
  assert.deepEqual(await imprintsOf({ pages: 'first', at: 'middle-centre' }), ['1 Widget 300 400']);
  assert.deepEqual(
    await imprintsOf({ pages: readPages('3-4，1, 3')!, at: 'top-left' }), ['1 Stamp 113 687', '3 Stamp 113 687', '4 Widget 113 687']);
  assert.equal((await imprintsOf({ pages: 'every', at: 'bottom-centre' })).length, 4);
});

test('a page that the file lacks is reported, and invalid page numbers are refused', async () => {
  const { skipped } = await sealed({ 'a.pdf': pdfOf({ count: 2 }) }, undefined, { pages: [[2, 3]], at: 'top-left' });
  assert.deepEqual(skipped, [{ name: 'a.pdf', reason: 'no-such-page' }]);
  assert.deepEqual(readPages('２ - ５、7'), [[2, 5], [7, 7]]);
  assert.deepEqual(['', '0', '3-1', '1-', 'x', '1.5'].map(readPages), Array(6).fill(null));
});

test('a file is sealed anew when its place changes', async () => {
  const seal = await companySeal();
  const at = async (position: Placement['at']): Promise<Buffer> =>
    fileIn((await sealed({ 'a.pdf': pdfOf() }, seal, { pages: 'last', at: position })).file, 'a.pdf');
  assert.notDeepEqual(await at('top-left'), await at('top-right'));
});

test('the representative signs each form, and the agent also signs the power of attorney', () => {
  const wording = new FormWording(facts, now, { principal: { jpeg: 'P' }, agent: { jpeg: 'A' } });
  const forms = [
    wording.letter('投标函', offer), wording.openingList('开标一览表', offer),
    wording.identity('法定代表人身份证明', { principal: '测试甲', post: '经理', identity: '1' }, []),
    wording.powerOfAttorney('授权委托书', { principal: '测试甲', agent: '测试乙', number: '1' }),
  ];
  assert.deepEqual(forms.map(({ signatures }) => signatures.map(({ mark }) => mark?.jpeg).join()), ['P', 'P', 'P', 'P,A']);
});

test('the letter states the price in words and figures, and the date in Beijing', () => {
  assert.match(letter.blocks.join(), /壹亿肆仟伍佰万元零伍分（¥145,000,000\.05）/);
  assert.equal(letter.date, '日期：2027 年 2 月 1 日');
});

test('two bidders’ forms share no 200 consecutive characters', () => {
  const textOf = (bidder: string): string => {
    const wording = new FormWording({ ...facts, bidder }, now);
    const firm = { subject: '道路', industry: '建筑业', name: bidder, staff: '', revenue: '', assets: '', size: '小型企业' };
    return [
      wording.letter('投标函', offer), wording.openingList('开标一览表', offer), wording.smeDeclaration('中小企业声明函', 'works', [firm]),
      wording.powerOfAttorney('授权委托书', { principal: '测试甲', agent: '测试乙', number: '1' }),
      wording.identity('法定代表人身份证明', { principal: '测试甲', post: '经理', identity: '1' }, []),
    ].flatMap(({ title, addressee, blocks, signatory, signatures, date }) =>
      [bidder, title, addressee, ...blocks.flat(), signatory, ...signatures.map(({ label }) => label), date]).join('');
  };
  assert.deepEqual(textOf('§').replaceAll(' ', '').split('§').filter((shared) => shared.length >= 200), []);
});

test('a form embeds the same glyphs whatever the price, so its size barely changes', async () => {
  const sizeAt = async (fen: number): Promise<number> =>
    (await sealedForm(new FormWording(facts, now).letter('投标函', { ...offer, fen }))).size;
  assert.ok(await sizeAt(12_345_678_905) - await sizeAt(10_000_000_000) < 512);
});

test('the part of a seal that all bidders share is smaller than the pictures that bid checking compares', async () => {
  const seal = new CompanySeal({ ...(await companySeal()).setup, ink: new Uint8Array(400 * 400) });
  const { length } = await fileIn((await sealed({ 'a.pdf': pdfOf() }, seal)).file, 'a.pdf');
  assert.ok(length - 2 * cmsBytes(seal.setup.signer.certificate) < 4096);
});

test('a character that the font lacks is named instead of being printed as a box', async () => {
  const form = sealedForm({ ...letter, blocks: ['测试😀'] });
  await assert.rejects(form, { fault: 'missing-characters', message: '😀' });
});

test('files that a seal would harm stay unchanged', async () => {
  const files = {
    'certified.pdf': pdfOf({ catalog: '/Perms<</DocMDP<<>>>>' }), 'cut.pdf': pdfOf().slice(0, -30),
    'gbk.pdf': pdfOf({ page: '/Resources<</Font<</#CB#CE#CC#E5<<>>>>>>' }), '企业资料/001.pdf': pdfOf(), 'a.docx': pdfOf(),
  };
  const { file, skipped } = await sealed({ ...files, 'good.PDF': pdfOf() });
  assert.deepEqual(skipped.map(({ reason }) => reason), ['locked', 'unreadable', 'unreadable']);
  assert.equal(verifyWithOpenSsl(await fileIn(file, 'good.PDF')).length, 1);
  for (const [name, content] of Object.entries(files)) {
    assert.equal(String(await fileIn(file, name)), await content.text());
  }
});

test('files beyond the limits stay unsealed', async () => {
  const seal = await companySeal({ pdfBytes: pdfOf().size, pdfs: 2 });
  const { skipped } = await sealed({ 'a.pdf': pdfOf(), 'b.pdf': pdfOf({ page: ' ' }), 'c.pdf': pdfOf() }, seal);
  assert.deepEqual(skipped, [{ name: 'b.pdf', reason: 'too-large' }, { name: 'c.pdf', reason: 'too-many' }]);
});

test('an unchanged file is signed once, and a changed one again', async () => {
  const seal = await companySeal();
  const sealOf = async (page: string): Promise<Buffer> => fileIn((await sealed({ 'a.pdf': pdfOf({ page }) }, seal)).file, 'a.pdf');
  assert.deepEqual(await sealOf('/Rotate 180'), await sealOf('/Rotate 180'));
  assert.equal(verifyWithOpenSsl(await sealOf('/Rotate 270')).length, 1);
});

test('a new form replaces the one in a reused zip, and compressed files survive', async () => {
  const zip = new File([vectorBytes('blind-papers.zip')], 'bid.zip');
  const add = (to: File, text: string): Promise<File> => repack(to, [{ name: 'form.pdf', content: new Blob([text]) }]);
  const result = await add(await add(zip, 'old price'), 'new price');
  assert.doesNotMatch(await result.text(), /old price/);
  for (const { name } of (await entriesOf(zip)).filter(({ size }) => size > 0)) {
    assert.deepEqual(await fileIn(result, name), await fileIn(zip, name));
  }
});

test('a form gets a warning unless it is sealed, generated, or optional and absent', async () => {
  const zip = (await zipWith((await sealed({ '投标函.pdf': pdfOf() })).file, [{ name: '旧投标函.pdf', content: pdfOf() }]))!;
  const found = await sealedForms(zip, await entriesOf(zip));
  const warning = (paths: string[], more = {}): string =>
    formWarning({ name: '投标函', isRequired: true, isGenerated: false, paths, ...more }, (path) => found.includes(path)) ?? '';
  assert.equal(warning(['投标函.pdf']) + warning([], { isGenerated: true }) + warning([], { isRequired: false }), '');
  for (const text of [warning([]), warning(['旧投标函.pdf']), warning(['投标函.docx'], { isRequired: false })]) {
    assert.match(text, /未发现电子签章/);
  }

  assert.match(warning(['投标函.pdf'], { isGenerated: true }), /请确认两者一致/);
});

test('claiming the deduction for small firms while declaring a medium one gets a warning', () => {
  assert.match(sizeWarnings('1', ['小型企业', '中型企业']).join(), /不享受价格扣除/);
  assert.deepEqual([...sizeWarnings('1', ['微型企业']), ...sizeWarnings('0', ['中型企业'])], []);
});

test('declared figures are read as people type them', () => {
  const amounts = ['１，２００．５', '1.2亿', '35000元', '', '约300', '-1'];
  assert.deepEqual(amounts.map((typed) => readDetail('revenue', typed)), ['1200.5', '12000', '3.5', '', null, null]);
  assert.deepEqual(['1,200 人', '1.5'].map((typed) => readDetail('staff', typed)), ['1200', null]);
  assert.equal(readDetail('agent', '　'), null);
});

test('an ordinary letter has its signatures on the same page as its text', async () => {
  const wording = new FormWording({ ...facts, bidder: '测试投标人第一建筑工程有限公司', tender: 'SZ2026-001' }, now);
  const rows = [['工期（日历天）', '300'], ['质量标准', '合格'], ['项目经理', '测试项目经理']] as const;
  assert.match(await (await sealedForm(wording.letter('投标函', { ...offer, rows }))).text(), /\/Count 1\b/);
});
