// Sends the forms that _CommandForm.cshtml renders. cards.ts guards against double clicks and shows the outcome.
import type { components } from '../api/generated';
import { confirmAction } from '../pages/agree';
import { act, Refused, type ActAnswer } from '../pages/centre';
import { centreTime, find } from '../pages/form';
import { KeyBox } from '../pages/key-box';
import { say, Sentence } from '../pages/say';
import { finalAct } from '../pages/step-up';
import { hex } from '../proofs/primitives/bytes';
import type { Json } from '../proofs/records/canonical';
import { yuan, type Row } from '../summary/values';
import { startCards, type Act } from './cards';
import { readText } from './field-kinds';
import { contentOf } from './content';
import { wrong } from './fields';
import { runFollowUp, type FollowUp } from './follow-up';
import { isCovered } from './participation';

/** The request of each command, by the command's name. */
export type Requests = components['schemas']['Requests'];

type Content = Readonly<Record<string, Json>>;

export interface FilledForm {
  readonly card: HTMLElement;
  readonly title: string;
  /** The fixed values and the values of the fields. */
  readonly content: Content;
  /** The form's `ScriptData`; null if it has none. */
  readonly data: unknown;
  /** The text that the form shows for signing; empty if it has none. */
  readonly statement: string;
  readonly keys: () => KeyBox;
  readonly now: () => Date;
}

/** Builds the requests that need more than a form's content, such as a signature. Several are sent in order. */
export type RequestBuilders = {
  readonly [Name in keyof Requests]?: (form: FilledForm) => Built<Requests[Name]> | Promise<Built<Requests[Name]>>;
};

type Built<Request> = Request | readonly Request[];

/** Prepares the follow-up of a command before that command is sent; null if it has none this time. */
export type FollowUps = { readonly [Name in keyof Requests]?: (form: FilledForm) => Promise<FollowUp | null> };

/** Starts all forms of a page that reloads after each command. */
export function startForms(builders: RequestBuilders = {}, followUps: FollowUps = {}): void {
  startFormsWith(submitWith(builders, followUps), openNext);
}

export function startFormsWith(submit: Act, whenDone: (card: HTMLElement) => void): void {
  const keys = document.querySelector<HTMLElement>('#keys [data-keys]');
  keys?.closest('form')?.addEventListener('submit', (event) => {
    event.preventDefault();
  });
  startCards(document, keys && new KeyBox(keys), centreTime(keys ?? document.body), submit);
  document.addEventListener('done', ({ target }) => {
    whenDone(target as HTMLElement);
  });
}

/** Opens the form's next page, or else reloads this one. */
export function openNext(card: HTMLElement): void {
  const { next } = card.dataset;
  if (next) {
    window.location.assign(withNewId(next, card));
  } else {
    window.location.reload();
  }
}

/** Returns the function that reads a form, has the user confirm or sign it, and sends its command. */
export function submitWith(builders: RequestBuilders, followUps: FollowUps = {}): Act {
  return async (card: HTMLElement, box: KeyBox | null, now: () => Date): Promise<ActAnswer> => {
    const { command = '', heading, script, asksFirst } = card.dataset;
    const form: FilledForm = {
      card,
      title: heading ?? card.querySelector('h2')?.textContent.trim() ?? '',
      content: await contentOf(card, now),
      data: JSON.parse(script || 'null'),
      statement: card.querySelector('pre[data-text]')?.textContent ?? '',
      keys: () => box ?? noKeys(),
      now,
    };
    if (asksFirst === 'true' && !isCovered(card)) {
      await confirm(card, form);
    }

    const build = (builders as Readonly<Record<string, (form: FilledForm) => unknown>>)[command];
    const built: unknown = await build?.(form) ?? form.content;
    const [first, ...others] = [built].flat() as readonly Content[];
    const followUp = await followUps[command as keyof Requests]?.(form);
    let answer = await send(form, { ...first }, followUp?.statement);
    for (const request of others) {
      answer = await send(form, { ...request });
    }

    if (followUp) {
      await runFollowUp(followUp, find(card, '[data-error]'));
    }

    return answer;
  };
}

async function send(
  { card, title, keys }: FilledForm, request: Record<string, Json>, alsoSigned?: string,
): Promise<ActAnswer> {
  const { command = '', acts = '', role = '', final } = card.dataset;
  if (acts.includes('{id}')) {
    delete request['id'];
  }

  const [path, words] = [`${withNewId(acts, card)}/${command}`, isCovered(card) ? null : title];
  try {
    return await (final === 'true' ? finalAct(keys(), words, path, request, role, alsoSigned)
      : act(path, request, role));
  } catch (failure) {
    markRefusedField(card, failure);
    throw failure;
  }
}

function withNewId(address: string, card: HTMLElement): string {
  return address.replace('{id}', () => encodeURIComponent(newIdOf(card)));
}

/** Returns the id that the user typed. A form that asks for none gets a random one, which a retry keeps. */
function newIdOf(card: HTMLElement): string {
  card.dataset['randomId'] ??= hex(crypto.getRandomValues(new Uint8Array(8)));
  return card.querySelector<HTMLInputElement>('[data-name=id]')?.value.normalize('NFKC').trim() ?? card.dataset['randomId'];
}

function markRefusedField(card: HTMLElement, failure: unknown): void {
  const name = failure instanceof Refused ? failure.facts['field'] : undefined;
  const [field, another] = [...card.querySelectorAll<HTMLElement>('[data-name]')]
    .filter((one) => one.dataset['name']?.split('.').at(-1) === name && one.closest('[data-form-entry]') === null);
  if (field !== undefined && another === undefined) {
    wrong(field, '这一项不能这样填写，请对照说明修改。', 'This value is invalid; check the field\'s instructions.');
  }
}

async function confirm(card: HTMLElement, { title, now }: FilledForm): Promise<void> {
  const amounts = [...card.querySelectorAll<HTMLInputElement>('input[data-kind=yuan]')].flatMap((field): Row[] => {
    const fen = readText(field.value, { kind: 'yuan' }, now());
    return typeof fen === 'number' ? [[labelOf(field), yuan(fen)]] : [];
  });
  const choices = [...card.querySelectorAll<HTMLSelectElement>('select[data-name]')]
    .filter((field) => field.value !== '')
    .map((field): Row => [labelOf(field), field.selectedOptions[0]?.text ?? '']);
  const radios = [...card.querySelectorAll('input[type=radio]:checked')].map((radio): Row => [
    radio.closest('fieldset')?.querySelector('legend')?.textContent ?? '',
    radio.closest('label')?.querySelector('b')?.textContent ?? '',
  ]);
  const parties = [...card.querySelectorAll<HTMLInputElement>('input[data-kind=code]')]
    .filter((field) => field.value !== '')
    .map((field): Row => [labelOf(field), field.value]);
  const isConfirmed = await confirmAction({
    title: say('请核对', 'Check the details'),
    about: title,
    sentence: say('提交之后不能收回。', 'This cannot be taken back.'),
    button: say('确认提交', 'Confirm'),
    facts: [...parties, ...amounts, ...choices, ...radios],
  });
  if (!isConfirmed) {
    throw new Sentence('没有提交；您填的内容都还在。', 'Nothing was sent; what you entered is still here.');
  }
}

function labelOf(field: HTMLInputElement | HTMLSelectElement): string {
  return field.labels?.[0]?.textContent ?? '';
}

export function noKeys(): never {
  throw new Sentence('本页没有密钥栏，请刷新。', 'This page has no key field; reload it.');
}
