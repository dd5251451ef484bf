// Turns a table copied from Word or Excel into scoring rows. It reads names, texts and points; a person sets the rules.
// A row whose points are missing or contradictory is marked, and the draft cannot be submitted until a person has checked it.
import { say } from '../../Client/pages/say';
import { rounded } from '../Evaluations/score-rules';
import type { Cells } from './pasted-cells';
import { outlineOf, rangeAfter, withoutPoints, type Entry, type Heading, type Points } from './pasted-outline';
import { addRow, type ScoreRow } from './score-rows';

/** MarkMethod.MaxItems. */
export const most_rows = 500;

const longest_name = 30;
const price_name = /^(评标价|(综合)?(折扣|下浮)率|(投标|响应|磋商|最后)?总?(报价|价格))(得?分|部分|评[分审])?(标准)?$/;

type Place = Pick<ScoreRow, 'in' | 'group'>;

/** Appends the criteria, and returns the names of the skipped rows: headings, totals, notes and the price. */
export function appendPasted(rows: ScoreRow[], cells: Cells): readonly string[] {
  const { root, skipped } = outlineOf(cells);
  const prices: string[] = [];

  /** Returns the points that the table gives to this part, including any price. */
  const append = (node: Heading | Entry, outer: Place | undefined): number => {
    const heading: Heading = 'standard' in node ? { text: leadOf(node.standard), column: 0, stated: undefined, children: [node] } : node;
    const [name, [only, second]] = [nameOf(heading), heading.children];
    const entry = only !== undefined && second === undefined && 'standard' in only ? only : undefined;
    const place = outer ?? { in: '', group: /商务|资信|业绩/.test(name) ? 'business' : 'technical' };
    const points = entry?.points ?? heading.stated ?? rangeAfter(entry?.standard ?? '');
    if (price_name.test(name.replace(/^[\d.、一二三四五六]+|\s/g, '')) || /基准价|最低报价/.test(entry?.standard ?? '')) {
      prices.push(name);
      return points?.to ?? 0;
    }

    if (entry !== undefined || only === undefined) {
      const isCut = node === heading && withoutPoints(heading.text).length > longest_name;
      addRow(rows, {
        ...place, name, standard: [isCut ? heading.text : '', entry?.standard ?? ''].join('\n').trim(), by: entry?.isObjective === true ? 'committee' : '',
        maximum: String(points?.to ?? ''), floor: points === undefined || points.from === 0 ? '' : String(points.from),
        check: points === undefined ? say('没有读到分值', 'no points were found') : conflictOf(heading.stated, points.to),
      });
      return points?.to ?? 0;
    }

    const section = addRow(rows, { ...place, name, kind: 'section' });
    const sum = rounded(heading.children.reduce((all, child) => all + append(child, { ...place, in: section.id }), 0));
    section.check = conflictOf(heading.stated, sum);
    if (rows[rows.length - 1] === section) {
      rows.pop();
    }

    return sum;
  };

  for (const node of root.children) {
    append(node, undefined);
  }

  return [...new Set([...skipped.map(leadOf), ...prices])];
}

function conflictOf(stated: Points | undefined, found: number): string {
  return stated === undefined || stated.to === found ? '' : say(`原表写 ${stated.to} 分，读到 ${found} 分`, `the table states ${stated.to} points, but ${found} were read`);
}

function nameOf({ text }: Heading): string {
  const name = withoutPoints(text);
  return name.length > longest_name ? leadOf(name) : name;
}

function leadOf(text: string): string {
  return Array.from(text.split(/[：:，。\n]/)[0] ?? '').slice(0, longest_name).join('');
}
