// Adapts the opening list to a lot's price form and SME reservation. The bidder types the rate or the unit prices, never the total.
import { amountInFigures, fenOf } from '../../Client/pages/amounts';
import { find } from '../../Client/pages/form';
import { say } from '../../Client/pages/say';
import { lineOf, partRateOf, rateOf, weightedRateOf, type Figure, type PricedItem, type Pricing, type WeightedRate } from './prices';

export interface ListTerms {
  readonly ceiling: number;
  /** Unknown on the offline page. */
  readonly is_goods?: boolean;
  readonly pricing?: Pricing;
  readonly reservation?: { readonly firms: 'sme' | 'small_micro'; readonly share_percent?: number };
}

interface Entry {
  readonly name: string;
  readonly hint: string;
  readonly read: (typed: string) => Figure | null;
}

/** Without terms, they are read from the page. Call it before collecting the fields, because it reorders and replaces some. */
export function applyListTerms(root: HTMLElement, terms = termsIn(root)): void {
  if (terms?.pricing) {
    calculatePrice(root, terms.pricing, terms.ceiling);
  }

  if (terms?.reservation && root.querySelector('#list-firm_size') !== null) {
    offerSizes(root, terms.reservation, terms.is_goods !== false);
  }
}

function termsIn(root: HTMLElement): ListTerms | null {
  return JSON.parse(root.querySelector<HTMLElement>('[data-list-terms]')?.dataset['listTerms'] ?? 'null') as ListTerms | null;
}

function calculatePrice(root: HTMLElement, pricing: Pricing, ceiling: number): void {
  const price = find<HTMLInputElement>(root, 'input[data-kind=price], input[data-price]');
  const entries = pricing.form === 'fixed' ? [] : pricing.items?.map(itemEntry)
    ?? [...(pricing.rates ?? []).map((rate, index) => partRateEntry(rate, index, pricing)), rateEntry(pricing)];
  price.readOnly = true;
  hintOf(price).textContent = say(`自动得出，不用填写；最高 ${amountInFigures(ceiling)} 元。`, `Calculated for you; at most ${amountInFigures(ceiling)} yuan.`);
  const readers = entries.map(({ name, hint, read }) => {
    const [field, words] = [find<HTMLInputElement>(root, `#list-${name}`), document.createElement('output')];
    [field.className, field.inputMode, words.className, hintOf(field).textContent] = ['figure', 'decimal', 'in-words', hint];
    field.after(words);
    price.parentElement?.before(field.parentElement!);
    field.addEventListener('input', update);
    return (): number => {
      const figure = read(field.value);
      const problem = field.value.trim() === '' ? '' : say('不符合本栏的要求，无法计算报价。', 'This does not meet the field\'s requirements, so there is no price.');
      [field.dataset['sealedAs'], words.textContent] = [figure?.text ?? '', figure?.said ?? problem];
      field.setCustomValidity(figure === null ? hint : '');
      return figure?.fen ?? Number.NaN;
    };
  });
  price.addEventListener('input', () => {
    fillWeightedRate(root, pricing);
    const total = readers.reduce((sum, read) => sum + read(), pricing.form === 'fixed' ? ceiling : 0);
    price.value = Number.isSafeInteger(total) ? amountInFigures(total) : '';
  });
  update();

  function update(): void {
    price.dispatchEvent(new Event('input', { bubbles: true }));
  }
}

function fillWeightedRate(root: HTMLElement, pricing: Pricing): void {
  if (pricing.rates) {
    const typed = pricing.rates.map((_, index) => find<HTMLInputElement>(root, `#list-rate_${index + 1}`).value);
    Object.assign(find<HTMLInputElement>(root, '#list-rate'), { readOnly: true, value: weightedRateOf(typed, pricing) });
  }
}

function partRateEntry(rate: WeightedRate, index: number, pricing: Pricing): Entry {
  const [chinese, english] = pricing.form === 'percent_off' ? ['不低于', 'At least'] : ['不高于', 'At most'];
  const limit = rate.limit === undefined ? '' : say(`${chinese} ${rate.limit}%。`, ` ${english} ${rate.limit}%.`);
  return {
    name: `rate_${index + 1}`,
    hint: rateHint(pricing) + limit,
    read: (typed) => {
      const text = partRateOf(typed, rate, pricing);
      return text === null ? null : { text, fen: 0, said: say(`${text}% × 权重 ${rate.weight}%`, `${text}% × weight ${rate.weight}%`) };
    },
  };
}

function rateEntry(pricing: Pricing): Entry {
  return {
    name: 'rate',
    hint: pricing.rates ? say('由以上各项加权得出，不用填写。', 'Calculated for you from the rates above.') : rateHint(pricing),
    read: (typed) => rateOf(typed, pricing),
  };
}

function rateHint(pricing: Pricing): string {
  const example = pricing.form === 'percent_off' ? say('优惠 8%（九二折）填 8。', 'For 8% off, enter 8.')
    : pricing.form === 'percent_payable' ? say('八折填 80，优惠 8% 填 92。', 'For 8% off, enter 92.') : say('费率 2% 填 2。', 'For a fee of 2%, enter 2.');
  const { decimals = 0 } = pricing;
  return say(`填百分数，不是金额；最多 ${decimals} 位小数。`, `Enter a percentage with up to ${decimals} decimals, not an amount. `) + example;
}

function itemEntry(item: PricedItem, index: number): Entry {
  const limit = item.ceiling ? say(`不高于 ${amountInFigures(item.ceiling)} 元。`, ` At most ${amountInFigures(item.ceiling)} yuan.`) : '';
  return {
    name: `item_${index + 1}`,
    hint: say(`${item.name}：填金额，精确到分。`, `${item.name}: enter an amount, to the fen.`) + limit,
    read: (typed) => {
      const fen = fenOf(typed.trim());
      return fen === null || fen > (item.ceiling ?? fen) ? null : lineOf(fen, item);
    },
  };
}

function offerSizes(root: HTMLElement, { firms, share_percent: least }: NonNullable<ListTerms['reservation']>, mayBeGoods: boolean): void {
  const sizes = [
    ['大型企业', 'Large firm'], ['中型企业', 'Medium firm'], ['小型企业', 'Small firm'], ['微型企业', 'Micro firm'],
    ['监狱企业', 'Prison enterprise'], ['残疾人福利性单位', 'Welfare employer of disabled people'],
  ] as const;
  const [typed, choice] = [find<HTMLInputElement>(root, '#list-firm_size'), document.createElement('select')];
  const share = least ? find<HTMLInputElement>(root, '#list-sme_share') : null;
  Array.from(typed.attributes).forEach(({ name, value }) => { choice.setAttribute(name, value); });
  choice.append(new Option(say('请选择', 'Choose'), ''), ...sizes.map(([zh, en]) => new Option(say(zh, en), zh, false, zh === typed.value)));
  typed.replaceWith(choice);
  hintOf(choice).textContent = say(
    `本采购包为${firms === 'small_micro' ? '小微' : '中小'}企业预留。与投标文件中的《中小企业声明函》一致${mayBeGoods ? '；货物按制造商的规模' : ''}。`,
    `This package is reserved for ${firms === 'small_micro' ? 'small and micro firms' : 'SMEs'}. Choose as in your SME declaration${mayBeGoods ? '; for goods, the maker\'s size counts' : ''}.`);
  const check = (): void => {
    const isTooLarge = choice.value === '大型企业' || (choice.value === '中型企业' && firms === 'small_micro');
    const sharesEnough = Number(share?.value.normalize('NFKC')) >= (least ?? 0);
    choice.setCustomValidity(isTooLarge && !sharesEnough
      ? say('企业规模或者份额不符合本采购包的预留要求，投标将无效。', 'This size or share does not meet the reservation, so the bid would be invalid.') : '');
  };
  choice.addEventListener('input', check);
  share?.addEventListener('input', check);
  check();
}

function hintOf(field: HTMLElement): HTMLElement {
  return find(field.parentElement!, '.hint');
}
