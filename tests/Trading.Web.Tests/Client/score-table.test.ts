import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { pointsOf, problemOf, totalOf } from '@web/Tendering/Evaluations/score-rules';
import { cellsOfText } from '@web/Tendering/Drafts/pasted-cells';
import { appendPasted } from '@web/Tendering/Drafts/score-paste';
import { outline, readRows, tableOf, templateRows, writeRows, type ScoreRow } from '@web/Tendering/Drafts/score-rows';

describe('the scoring table', () => {
  test('applies rates, floors, weights and rounding as the server does', () => {
    const text = [
      'a|business||0.25||kind=section|decimals=2', 'b|business|20||甲↵乙|kind=add|values=0.2|in=a|decimals=1',
      'c|business||||kind=section|in=a|floor=-10', 'd|business|0|||kind=deduct|values=4|in=c',
    ].join('\n');

    assert.equal(totalOf(tableOf(readRows(text)), (item) => pointsOf(item, item.id === 'b' ? 86.5 : 3, () => [])), 1.83);
    assert.equal(writeRows(readRows(text)), text);
  });

  test('permits only the listed grades', () => {
    const [item] = tableOf(readRows('a|technical|8|||kind=choice|values=优8分；满 2 年 5～3；-1')).items;

    assert.ok(item);
    assert.deepEqual(['-1', '0', '2', '3', '4.5', '6', '8', '9'].filter((entry) => problemOf(item, entry, 2) === null), ['-1', '3', '4.5', '8']);
  });

  test('reads pasted cells with line breaks and points in any column', () => {
    const rows: ScoreRow[] = [];
    const text = '序号\t评分因素\t分值\t评分标准\r\n1\t报价\t30\t低价优先\r\n2\t方案\t0-10分\t"完整\n""可行"""\r\n3\t业绩（5分）\t\t客观分，每份1分\r\n';

    assert.deepEqual(appendPasted(rows, cellsOfText(text)), ['序号', '报价']);
    assert.equal(writeRows(rows), 'item1 方案|technical|10||完整↵"可行"\nitem2 业绩|business|5||客观分，每份1分|by=committee');
  });

  test('reads merged cells, part headings, page breaks and subtotals', () => {
    const rows = pasted(
      '评分细则表', '序号|评审因素||评审标准|分值', '价格及商务部分（36分）', '1|投标报价||低价优先|30', '2|业绩（满分 6 分）||每份两分，', '|||须附合同', '小计||||36',
      '技术部分 64分', '3|方案（50分）|进度|看关键线路|20', '||质量|看检验计划|10～30分', '4|人员 14分||负责人：看资历|8', '|||班组：看配置 0-6分', '注：缺项不得分');

    assert.deepEqual(outline(rows).map(({ number, row }) => `${number} ${row.name} ${row.floor}~${row.maximum}${row.check}`), [
      '1 价格及商务部分 ~', '1.1 业绩 ~6', '2 技术部分 ~', '2.1 方案 ~', '2.1.1 进度 ~20', '2.1.2 质量 10~30', '2.2 人员 ~', '2.2.1 负责人 ~8', '2.2.2 班组 ~6',
    ]);
    assert.equal(rows[1]?.standard, '每份两分，\n须附合同');
  });

  test('marks a pasted row whose points are missing or contradictory', () => {
    const rows = pasted('1|方案|较好的得3-4分', '2|培训（5分）|看课时|4', '3|服务（9分）|响应|看时限|3', '||备件|看清单|4');

    assert.deepEqual(rows.map(({ check }) => check), ['没有读到分值', '原表写 5 分，读到 4 分', '原表写 9 分，读到 7 分', '', '']);
  });

  test('opens a template that Notepad saved in another encoding', () => {
    const text = 'scoring-table/1\r\na 方|technical|5\r\n';
    const gbk = Buffer.from(text.replace('方', '\xb7\xbd'), 'latin1');

    for (const bytes of [Buffer.from(`\ufeff${text}`), Buffer.from(`\ufeff${text}`, 'utf16le'), gbk]) {
      assert.equal(templateRows(bytes, 9), 'a 方|technical|5');
    }

    assert.equal(templateRows(Buffer.from('a|technical|5'), 9), null);
  });

  test('scores a quantity in proportion to the best', () => {
    const { items } = tableOf(readRows('a|technical|6|||kind=of_highest\nb|technical|6|||kind=of_lowest'));

    assert.deepEqual(items.map((item) => pointsOf(item, 4, () => [0, 1, 8])), [3, 1.5]);
  });

  test('shows every row of sections that contain each other', () => {
    assert.deepEqual(outline(readRows('a|||||kind=section|in=b\nb|||||kind=section|in=a')).map(({ number }) => number), ['1', '1.1']);
  });
});

function pasted(...lines: readonly string[]): ScoreRow[] {
  const rows: ScoreRow[] = [];
  appendPasted(rows, lines.map((line) => line.split('|')));
  return rows;
}
