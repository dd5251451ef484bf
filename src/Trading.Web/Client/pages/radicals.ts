// Fonts share a glyph between a radical and an ideograph, so a PDF printed by a browser often has ⻘ (U+2ED8) for 青.
// The server replaces the same characters, in CjkRadicalNormalizer.cs.

/** The ideographs for U+2E80 to U+2EF3, almost none of which NFKC maps. */
const supplement = '＿厂乛乚乙亻冂＿刀刂卜㔾小小兀尣尢＿巳幺彑彐忄心扌攵＿旡日月歺母'
  + '民氵氺灬爫爫丬牛犭王＿目示礻＿糹纟罓罒㓁冗＿羊＿＿耂肀聿肉＿艹艹'
  + '艹虎衤覀西见角＿讠贝＿车辶辶辶邑钅長镸长门＿阝雨青韦页风飞食＿飠'
  + '饣＿马骨鬼鱼鸟卤麦黄黾斉齐歯齿竜龙龜亀龟';

const ideographs = new Map([
  ...Array.from(supplement, (ideograph, index) => [String.fromCharCode(0x2e80 + index), ideograph] as const)
    .filter(([, ideograph]) => ideograph !== '＿'),
  // NFKC gives the traditional forms of these two Kangxi radicals.
  ['\u2f3e', '户'], ['\u2fad', '青'],
]);

export function withoutRadicals(text: string): string {
  return text.replaceAll(/[\u2e80-\u2fd5]/g, (radical) => ideographs.get(radical) ?? radical.normalize('NFKC'));
}
