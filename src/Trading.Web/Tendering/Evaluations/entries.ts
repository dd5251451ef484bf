// The right column: the selected criterion, with each bidder's facts, verdict or score, reason and page reference.
import { say } from '../../Client/pages/say';
import { button, make } from '../Viewer/elements';
import { combine, confirmation, type OpenCell } from './matrix';
import type { Panes } from './papers';
import { ReviewSheet } from './review';
import type { Control, Worksheet } from './worksheet';
import type { Fact, Row } from './worksheet-data';

/** @param panes Null on a page without document panes, where no page can be cited. */
export function entries(sheet: Worksheet, panes: Panes | null, open: OpenCell): Control {
  const { row } = sheet;
  const remaining = make('p', { class: 'small soft', 'data-left-to-do': '', role: 'status' });
  const lines = sheet.shown.map((bid) => entry(sheet, bid, panes, open));
  const confirm = sheet instanceof ReviewSheet
    ? [confirmation(sheet, row, (cells) => rowAction(sheet.row, cells, sheet.bidders.length))] : [];
  const node = make(
    'div', {}, make('h3', {}, row.label), ...row.notes.map((note) => make('p', { class: 'small soft' }, note)),
    ...confirm.map((one) => one.node), make('ul', {}, ...lines.map((one) => one.node)), remaining);
  return combine(node, [...[...confirm, ...lines].map(({ refresh }) => refresh), () => {
    const left = sheet.data.rows.reduce((sum, one) => sum + sheet.unfinished(one).length, 0);
    remaining.textContent = left === 0 ? say('全部已评', 'All done') : say(`全表还有 ${left} 格未评`, `Cells left in the sheet: ${left}`);
  }]);
}

function rowAction(row: Row, cells: number, bids: number): string {
  if (cells === 0 && row.checked.length < bids) {
    return row.checked.length === 0 ? say('系统未核验，请逐家判定', 'Not checked: decide each bid')
      : say('其余的未经核验，请逐家判定', 'The rest are not checked: decide each');
  }

  return cells === 0 ? say('无提示的均已评', 'No unflagged cells left') : say(`系统已核验的 ${cells} 家均通过`, `Pass the ${cells} checked`);
}

function entry(sheet: Worksheet, bid: number, panes: Panes | null, open: OpenCell): Control {
  const [editor, reason, facts] = [sheet.editor(bid), reasonEditor(sheet, bid, panes, open), make('div', { class: 'entry-facts' })];
  const name = button(sheet.nameOf(bid), () => {
    open(sheet.row, bid);
  }, { class: 'entry-name' });
  const node = make('li', { 'data-entry': sheet.bidders[bid] ?? '' }, name, editor.node, facts, reason.node);
  let shown: readonly Fact[] | null = null;
  return combine(node, [editor.refresh, reason.refresh, () => {
    node.setAttribute('aria-current', String(bid === sheet.bid));
    if (shown !== sheet.row.facts) {
      shown = sheet.row.facts;
      facts.replaceChildren(...shown.filter(({ bids }) => bids.includes(bid)).map(factLine));
    }
  }]);
}

export function factLine({ text, isFlagged, evidence }: Fact): HTMLElement {
  const link = evidence === undefined ? [] : [' ', make('a', { href: evidence, target: '_blank', rel: 'noopener' }, say('看证据', 'Evidence'))];
  return make('p', isFlagged === true ? { 'data-cell': 'flagged' } : {}, isFlagged === true ? `! ${text}` : text, ...link);
}

function reasonEditor(sheet: Worksheet, bid: number, panes: Panes | null, open: OpenCell): Control {
  const text = make('textarea', { rows: '2', maxlength: String(sheet.reasonLimit) });
  text.addEventListener('input', () => {
    sheet.setReason(text.value);
  });
  const cited = make('span', { class: 'small', role: 'status', 'data-citation': '' });
  const cite = button('', () => {
    const evidence = sheet.evidenceOf(sheet.row, bid);
    const pictured = evidence?.picture === undefined || panes?.isVisible === true ? null : { name: evidence.name, page: evidence.page ?? 1 };
    const position = panes?.positionIn(sheet.bidders[bid] ?? '') ?? pictured;
    if (sheet.citation(sheet.row, bid) !== null) {
      sheet.cite(null);
    } else if (position === null) {
      open(sheet.row, bid);
      cited.textContent = say('请先翻到要引用的那一页。', 'Turn to the page first.');
    } else {
      sheet.cite({ file: position.name, page: position.page });
    }
  }, { class: 'act small quiet', 'data-cite': '' });
  const node = make('div', { class: 'entry-reason' }, text, ...(panes === null ? [] : [cite, ' ', cited]));
  return { node, refresh: () => {
    text.placeholder = !(sheet instanceof ReviewSheet) ? say('评分理由（可以不填）', 'Reason (optional)')
      : sheet.state(sheet.row, bid).kind === 'fail' ? say('不通过的理由', 'Reason for the failure') : say('有提示仍然通过的理由', 'Reason for passing despite the flag');
    text.setAttribute('aria-label', text.placeholder);
    if (text.value !== sheet.reason(sheet.row, bid)) {
      text.value = sheet.reason(sheet.row, bid);
    }

    const citation = sheet.citation(sheet.row, bid);
    node.hidden = bid !== sheet.bid || !sheet.takesReason(sheet.row, bid);
    cite.textContent = citation === null ? say('引用当前页', 'Cite this page') : say('取消引用', 'Remove');
    cited.textContent = citation === null ? '' : `${citation.file} ${say(`第 ${citation.page} 页`, `p. ${citation.page}`)}`;
  } };
}
