// Shows the other members a page of a bid. Each opens it with a click, so nobody's pane moves while they score.
import { find } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { paperOn } from '../../Tendering/Evaluations/papers';
import { button } from '../../Tendering/Viewer/elements';
import { lineBroken, type SeatLine } from '../Seats/seat-line';

export interface ShownPage {
  readonly member: number;
  readonly bid: string;
  readonly item: string;
  readonly item_label?: string | null;
  readonly name?: string | null;
  readonly place: number;
  readonly file: string;
  readonly page: number;
}

export type OpenPage = (shown: ShownPage, name: string) => void;

export function startPageShowing(root: HTMLElement, line: SeatLine, open: OpenPage): void {
  const place = find(root, '[data-shown-page]');
  line.on('shown', (shown: ShownPage) => {
    const { member, page } = shown;
    const bid = shown.name ?? `${shown.item_label ?? ''} ${say('暗标', 'Blind bid')} ${shown.place}`;
    const label = say(`${member} 号评委请看：${bid} 第 ${page} 页`, `Member ${member} shows ${bid}, page ${page}`);
    place.replaceChildren(button(label, () => {
      open(shown, bid);
    }));
  });
  root.querySelector('[data-show-page]')?.addEventListener('click', () => {
    void show(line).then((outcome) => {
      place.textContent = outcome;
    });
  });
}

async function show(line: SeatLine): Promise<string> {
  const isVisible = (side: string): boolean => find(document, `[data-side=${side}]`).clientWidth > 0;
  const paper = ['left', 'right'].filter(isVisible).map(paperOn).find((one) => one !== null);
  if (paper === undefined) {
    return say('请先打开要出示的那一页。', 'Open a page of a bid first.');
  }

  const count = await line.ask<number>('Show', paper.content, paper.number, paper.page);
  return count === null ? lineBroken()
    : say(`已向 ${count} 名评委出示第 ${paper.page} 页。`, `Members shown page ${paper.page}: ${count}.`);
}
