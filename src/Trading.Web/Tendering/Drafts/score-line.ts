// The controls of one row in the scoring table editor.
import { say } from '../../Client/pages/say';
import { button, make } from '../Viewer/elements';
import type { Key, PlacedRow, ScoreRow } from './score-rows';

type Labelled<Value = string> = readonly (readonly [Value, string])[];

export interface LineListener {
  /** A value was typed, and the layout stays. */
  typed(): void;
  /** The kind or place of a row changed. */
  restructured(): void;
  move(row: ScoreRow, step: number): void;
  remove(row: ScoreRow): void;
}

const kinds: Labelled = [
  ['', say('区间内打分', 'Range')], ['choice', say('分档打分', 'Grades')], ['add', say('按数量得分', 'Points per unit')],
  ['deduct', say('按数量扣分', 'Deduction per unit')], ['highest', say('按名次，多者在前', 'Rank, highest first')],
  ['lowest', say('按名次，少者在前', 'Rank, lowest first')], ['of_highest', say('按比例，最多者满分', 'Share of the highest')],
  ['of_lowest', say('按比例，最少者满分', 'Share of the lowest')],
];
const deciders: Labelled = [
  ['', say('主观分：各自打分', 'Each member')], ['committee', say('客观分：共同认定', 'The committee')],
  ['claimed', say('客观分：自报后认定', 'The committee, with a claim')],
];
const groups: Labelled = [['technical', say('技术', 'Technical')], ['business', say('商务', 'Commercial')]];
const demonstrations: Labelled = [['', say('不需要', 'Not required')], ['yes', say('须演示或答辩', 'Required')]];
const absent = ['absent', say('缺席时记（默认最低）', 'Entry if absent (default: lowest)')] as const;
const floor = ['floor', say('最低分', 'Floor')] as const;
const base = ['base', say('基础分', 'Base')] as const;
const unit = ['unit', say('单位', 'Unit')] as const;
const decimals = ['decimals', say('小数位数', 'Decimals')] as const;
const ranks = ['values', say('各名次得分，如 5；3；1', 'Points by rank, such as 5; 3; 1')] as const;

/** Each kind's usual settings, and those under "More". */
const settings: Readonly<Record<string, readonly [Labelled<Key>, Labelled<Key>]>> = {
  '': [[floor], []],
  choice: [[['values', say('各档，如：优 9-10；良 7-8；未提供 0', 'Grades, such as: good 9-10; fair 7-8; none 0')]], []],
  add: [[['values', say('每个得', 'Each adds')], unit], [base, floor, decimals]],
  deduct: [[['values', say('每个扣', 'Each costs')], unit], [base, floor, decimals]],
  highest: [[ranks], [unit, decimals]],
  lowest: [[ranks], [unit, decimals]],
  of_highest: [[unit], [decimals]],
  of_lowest: [[unit], [decimals]],
  section: [[base, floor, ['maximum', say('封顶分', 'Cap')]], [decimals, ['drop', say('几人起去掉最高最低分', 'Drop extremes from (members)')], ranks]],
};

export function scoreLine({ row, number, path }: PlacedRow, all: readonly PlacedRow[], listener: LineListener): HTMLElement {
  const text = (key: Key, label: string, tag: 'input' | 'textarea' = 'input'): HTMLElement => {
    const input = make(tag, { 'data-cell-of': key, 'aria-label': `${number} ${label}`, autocomplete: 'off' });
    input.value = row[key];
    input.addEventListener('input', () => {
      row[key] = input.value.trim();
      listener.typed();
    });
    return input;
  };
  const choice = (key: Key, label: string, options: Labelled): HTMLElement => {
    const current = key === 'by' && row.claim !== '' ? 'claimed' : row[key];
    const select = make('select', { 'data-cell-of': key }, ...options.map(([value, name]) => new Option(name, value, false, value === current)));
    select.addEventListener('change', () => {
      Object.assign(row, changesOf(row, key, select.value));
      listener.restructured();
    });
    return make('label', {}, label, select);
  };
  const fields = (list: Labelled<Key>): readonly HTMLElement[] => list.map(([key, label]) => make('label', {}, label, text(key, label)));
  const tool = (sign: string, label: string, step: number): HTMLElement => button(sign, () => {
    if (step === 0) {
      listener.remove(row);
    } else {
      listener.move(row, step);
    }
  }, { 'aria-label': `${label} ${number}`, title: label, 'data-cell-of': `step${step}` });

  const isSection = row.kind === 'section';
  const [usual, rare] = settings[row.kind] ?? [[], []];
  const extra: Labelled<Key> = [['weight', say('权重', 'Weight')], ...rare, ...(row.demo === '' ? [] : [absent])];
  const parents = all.filter((one) => one.row.kind === 'section' && one.row !== row && !one.path.includes(row));
  const more = make(
    'details', row.demo !== '' || extra.some(([key]) => row[key] !== '') ? { open: '' } : {}, make('summary', {}, say('更多', 'More')),
    make('div', { class: 'score-rule' }, ...(isSection ? [] : [choice('demo', say('演示', 'Demonstration'), demonstrations)]), ...fields(extra)));
  const checked = button(say('已核对', 'Checked'), () => {
    row.check = '';
    listener.restructured();
  }, { class: 'act small quiet', 'data-cell-of': 'check' });
  const warnings = row.check === '' ? [] : [make('p', { class: 'notice warn' }, say(`请核对：${row.check}。`, `Check this row: ${row.check}. `), checked)];
  return make(
    'tr', { 'data-score-row': row.id, 'data-kind': row.kind },
    make('th', { scope: 'row' }, number, tool('↑', say('上移', 'Move up'), -1), tool('↓', say('下移', 'Move down'), 1), tool('×', say('删除', 'Remove'), 0)),
    make(
      'td', {}, text('name', say('评分因素', 'Criterion'), 'textarea'), ...(path.length === 0 ? [choice('group', say('类别', 'Category'), groups)] : []),
      ...(parents.length === 0 ? [] : [choice('in', say('所属分组', 'Section'), [
        ['', say('无', 'None')], ...parents.map((one) => [one.row.id, `${one.number} ${one.row.name}`] as const),
      ])])),
    make('td', {}, ...warnings, text('standard', say('评分标准', 'Standard'), 'textarea'), make(
      'div', { class: 'score-rule' },
      ...(isSection ? [] : [choice('by', say('由谁评', 'Decided by'), deciders), choice('kind', say('计分方式', 'Rule'), kinds)]), ...fields(usual), more)),
    make('td', {}, isSection ? make('b', { 'data-subtotal': '' }) : text('maximum', say('分值', 'Points'))),
    make(
      'td', {}, ...(isSection ? [] : [make('input', { 'data-sample': '', 'aria-label': `${number} ${say('试评', 'Sample')}`, autocomplete: 'off' })]),
      make('span', { 'data-sample-points': '' })));
}

/** Another kind clears the settings of the previous one, so that no hidden value takes effect. */
function changesOf(row: ScoreRow, key: Key, value: string): Partial<ScoreRow> {
  const claim = `claim_${row.id.toLowerCase().replace(/\W/g, '_').slice(-26)}`;
  return key === 'kind' ? { kind: value, values: '', floor: '', base: '', unit: '', decimals: '' }
    : key === 'by' ? { by: value === '' ? '' : 'committee', claim: value === 'claimed' ? claim : '' }
    : { [key]: value };
}
