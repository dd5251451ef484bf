// Confirms a page's routine tasks with one dialog. Each is still signed and sent by its own card, as its own command
// (docs/decisions/0048-people-decide-once-and-their-pages-run-the-rounds.md).
import { agree } from '../pages/agree';
import { Unreachable } from '../pages/centre';
import { element } from '../pages/element';
import { busy, find, sentenceOf } from '../pages/form';
import type { KeyBox } from '../pages/key-box';
import { say, Sentence } from '../pages/say';
import { BatchChoices } from './batch-choices';
import { batchItems, describe, type BatchItem, type Confirmed } from './batch-item';
import { attempt, showFailure, type Act } from './cards';
import { custodyConsent } from './custody';

/** A slow lot delays only its own lane. */
const lanes = 4;

type Member = BatchItem & Confirmed;

export class Batch {
  private readonly button: HTMLButtonElement;
  private readonly choices = new BatchChoices();
  /** The ids of the cards that the person unticked, or that left a batch because of a problem. */
  private readonly excluded = new Set<string>();
  private listed = '';

  /** @param panel See _Batch.cshtml. */
  public constructor(
    private readonly panel: HTMLElement, private readonly box: KeyBox, private readonly now: () => Date,
    private readonly act: Act,
  ) {
    this.button = find(panel, '[data-confirm-batch]');
    this.button.addEventListener('click', () => {
      void this.start();
    });
    document.addEventListener('done', () => {
      this.update();
    });
  }

  /** Lists the page's current cards. */
  public update(): void {
    const items = batchItems();
    const listed = items.map(({ card }) => `${card.id} ${String(this.excluded.has(card.id))}`).join();
    if (this.button.disabled || listed === this.listed) {
      return;
    }

    if (items.some(({ card }) => !this.listed.includes(`${card.id} `))) {
      // Beside new tasks, the last result would read as theirs.
      find(this.panel, '[data-result]').textContent = '';
    }

    this.listed = listed;
    this.panel.hidden &&= items.length < Number(this.panel.dataset['fewest']);
    find<HTMLElement>(this.panel, '[data-ready]').hidden = items.length === 0;
    find<HTMLElement>(this.panel, '[data-none-ready]').hidden = items.length > 0;
    find(this.panel, '[data-ticks]').replaceChildren(...[...new Set(items.map(({ title }) => title))].map((title) => {
      const group = element('fieldset');
      const ticks = items.filter((item) => item.title === title).map((item) => this.tickOf(item));
      group.append(element('legend', title), ...ticks);
      return group;
    }));
    find(this.panel, '[data-choices]').replaceChildren(...this.choices.render(items));
  }

  private tickOf({ card, subject }: BatchItem): HTMLElement {
    const [label, tick, name] = [element('label'), element('input'), element('span', subject)];
    [tick.type, tick.value, tick.checked, name.lang] = ['checkbox', card.id, !this.excluded.has(card.id), 'zh'];
    tick.dataset['batchCommand'] = card.dataset['command'];
    tick.addEventListener('change', () => {
      if (tick.checked) {
        this.excluded.delete(tick.value);
      } else {
        this.excluded.add(tick.value);
      }
    });
    label.append(tick, name);
    return label;
  }

  private async start(): Promise<void> {
    const wrong = find<HTMLElement>(this.panel, '[data-error]');
    const line = find<HTMLElement>(this.panel, '[data-working]');
    const result = find<HTMLElement>(this.panel, '[data-result]');
    [wrong.hidden, result.textContent] = [true, ''];
    try {
      let done = 0;
      await busy(this.button, line, say('正在办理…', 'Working …'), async (tell) => {
        done = await this.run(tell);
      });
      this.update();
      result.textContent = say(`已办理 ${done} 项。`, `Done: ${done}.`);
      result.focus();
    } catch (failure) {
      wrong.textContent = sentenceOf(failure);
      wrong.hidden = false;
    }
  }

  /** Returns the number of tasks that were done. */
  private async run(tell: (words: string) => void): Promise<number> {
    const ticked = [...this.panel.querySelectorAll<HTMLInputElement>('input:checked')].map(({ value }) => value);
    find(this.panel, '[data-left-out]').replaceChildren();
    // A wrong key is reported once, not on every card.
    await this.box.open(this.panel.dataset['needs'] === 'encrypt' ? 'encrypt' : 'sign');
    const members = await this.prepare(batchItems().filter(({ card }) => ticked.includes(card.id)));
    await confirm(members);

    let done = 0;
    await inLanes(members, async (member) => {
      const isDone = await this.send(member);
      done += Number(isDone);
      tell(say(`正在办理：${done} / ${members.length}`, `Working: ${done} / ${members.length}`));
    });
    return done;
  }

  private async prepare(items: readonly BatchItem[]): Promise<readonly Member[]> {
    const members: Member[] = [];
    for (const item of items) {
      this.choices.apply(item.card);
      try {
        members.push({ ...item, ...await describe(item, this.now) });
      } catch (failure) {
        this.report(item, failure);
      }
    }

    if (members.length === 0) {
      throw new Sentence('请至少勾选一项，并填好它要求的内容。', 'Tick at least one task, and fill in what it asks for.');
    }

    return members;
  }

  /** A live page may have replaced the card since the dialog opened, so it is read again. */
  private async send(member: Member): Promise<boolean> {
    const current = batchItems().find(({ card }) => card.id === member.card.id);
    try {
      this.choices.apply(current?.card ?? member.card);
      if (current === undefined || (await describe(current, this.now)).fingerprint !== member.fingerprint) {
        throw new Sentence(
          '确认期间情况有变化，这一项没有办理；请重新核对。', 'This changed while you were confirming, so it was not sent. Check it again.');
      }

      await attempt(current.card, 'batched', () => this.act(current.card, this.box, this.now));
      return true;
    } catch (failure) {
      showFailure(current?.card ?? member.card, failure);
      this.report(member, failure);
      if (!(failure instanceof Unreachable)) {
        this.excluded.add(member.card.id);
      }

      return false;
    }
  }

  private report({ title, subject, address }: BatchItem, failure: unknown): void {
    const [entry, link] = [element('li'), element('a', `${title} · ${subject}`)];
    [link.href, link.target] = [address, address.startsWith('#') ? '' : '_blank'];
    entry.append(link, element('span', sentenceOf(failure), 'words'));
    find(this.panel, '[data-left-out]').append(entry);
  }
}

async function confirm(members: readonly Member[]): Promise<void> {
  const sentences = members.flatMap(({ card }) => (card.dataset['form'] === 'sign' ? custodyConsent()
    : card.querySelector('[data-sentence]')?.textContent.trim() ?? []));
  const { closed } = await agree({
    title: say('一并确认', 'Confirm together'),
    about: say(`共 ${members.length} 项`, `Tasks: ${members.length}`),
    sentence: say('各项分别签署、分别记录，办理之后不能收回。请核对以下内容。',
      'Each task is signed and recorded separately, and cannot be taken back. Check the details.'),
    button: say('确认并办理', 'Confirm and submit'),
    tasks: members.filter(({ statement }) => statement === null).map(({ summary }) => summary),
    statementFacts: new Map(members.map(({ statement, facts }) => [statement ?? '', facts])),
    summary: [...new Set(sentences)],
  }, members.flatMap(({ statement }) => statement ?? []));
  await closed;
}

/** Works on several tenders at once, but on each in order, because one command can change what the next one seals. */
async function inLanes(members: readonly Member[], work: (member: Member) => Promise<void>): Promise<void> {
  const caseOf = ({ card }: Member): string => card.dataset['tender'] ?? card.dataset['acts']?.split('/')[3] ?? '';
  const waiting = [...new Set(members.map(caseOf))];
  await Promise.all(Array.from({ length: lanes }, async () => {
    while (waiting.length > 0) {
      const next = waiting.shift();
      for (const member of members.filter((one) => caseOf(one) === next)) {
        await work(member);
      }
    }
  }));
}
