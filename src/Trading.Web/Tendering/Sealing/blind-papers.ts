// 暗标: what a bidder looks for in its own papers before it seals them, on its own machine. Files that no member could open are named, and so are those in
// which its names, number or people stand: in the text, in headers, comments and deleted text, and in pictures' data.
import { withoutRadicals } from '../../Client/pages/radicals';
import { say } from '../../Client/pages/say';
import { entriesOf, isLitter, unpack } from './zip-entries';

export interface BlindLook {
  /** Files of kinds that cannot be shown without their makers' traces. */
  readonly unreadable: readonly string[];
  /** Each word once for each file. */
  readonly found: readonly { readonly name: string; readonly word: string; readonly places: readonly string[] }[];
  /** Files whose text could not be searched. */
  readonly unchecked: readonly string[];
}

/** Returns the text of each page. */
export type PdfReader = (pdf: Blob) => Promise<readonly string[]>;

interface Passage {
  readonly place: string;
  readonly text: string;
}

const partNames: readonly (readonly [RegExp, string])[] = [
  [/\/header/, say('页眉', 'header')], [/\/footer/, say('页脚', 'footer')], [/comments/i, say('批注', 'comments')],
  [/notes/, say('脚注或备注', 'notes')], [/\/media\//, say('图片数据', 'picture data')], [/^docProps\//, say('文件属性', 'file properties')],
  [/^word\/document|\/slides\//, say('正文或修订记录', 'body or tracked changes')], [/sharedStrings|\/worksheets\//, say('工作表', 'sheets')],
];

/** Places that are shown at most; what is mended is looked at again. */
export const mostFound = 50;

/** Of mobiles, whoever's they are. */
const telephones = /(?<!\d)1[3-9]\d{9}(?!\d)/g;

/** As PaperCleaner has them. */
const packages = ['docx', 'xlsx', 'pptx'];
const pictures = ['png', 'jpg', 'jpeg'];
const readable = ['pdf', 'txt', ...packages, ...pictures];

/** Longer files are not searched, which their pictures make so long. */
const longest_bytes = 256 * 1024 ** 2;

export async function lookForNames(zip: Blob, words: readonly string[], readPdf: PdfReader): Promise<BlindLook> {
  const wanted = [...new Set(words.map(plain))].filter((word) => word.length > 1);
  const unreadable: string[] = [];
  const found: { name: string; word: string; places: string[] }[] = [];
  const unchecked: string[] = [];
  for (const entry of (await entriesOf(zip)).filter(({ name }) => !isLitter(name))) {
    const kind = entry.name.slice(entry.name.lastIndexOf('.') + 1).toLowerCase();
    if (!readable.includes(kind)) {
      unreadable.push(entry.name);
      continue;
    }

    const passages = await unpack(zip, entry, longest_bytes).then((bytes) => textsOf(kind, new Uint8Array(bytes), readPdf)).catch(() => []);
    if (passages.length === 0) {
      unchecked.push(entry.name);
    }

    const whole = passages.map(({ text }) => text).join(kind === 'pdf' ? '' : ' ');
    const numbers = passages.flatMap(({ text }) => text.match(telephones) ?? []);
    for (const word of [...new Set([...wanted.filter((one) => whole.includes(one)), ...numbers])].slice(0, mostFound)) {
      const places = passages.filter(({ place, text }) => place !== '' && text.includes(word)).map(({ place }) => place);
      found.push({ name: entry.name, word, places: [...new Set(places)] });
    }
  }

  return { unreadable, found, unchecked };
}

async function textsOf(kind: string, bytes: Uint8Array<ArrayBuffer>, readPdf: PdfReader): Promise<readonly Passage[]> {
  if (kind === 'pdf') {
    return (await readPdf(new Blob([bytes])))
      .map((text, index) => ({ place: say(`第 ${index + 1} 页`, `page ${index + 1}`), text: plain(text) })).filter(({ text }) => text !== '');
  }

  if (!packages.includes(kind)) {
    return decoded(bytes).map((text) => ({ place: '', text }));
  }

  const texts: Passage[] = [];
  const parts = new Blob([bytes]);
  for (const part of await entriesOf(parts)) {
    const content = new Uint8Array(await unpack(parts, part, longest_bytes));
    const place = partNames.find(([pattern]) => pattern.test(part.name))?.[1] ?? part.name;
    // A word may be cut into runs: what stands between their marks is put together again.
    texts.push(...(/\.(?:xml|rels|vml)$/i.test(part.name) ? [plain(new TextDecoder().decode(content).replaceAll(/<[^>]*>/g, ''))] : decoded(content))
      .map((text) => ({ place, text })));
  }

  return texts;
}

/** What programs write into pictures and plain texts, in whichever of the usual encodings. */
function decoded(bytes: Uint8Array<ArrayBuffer>): readonly string[] {
  return ['utf-8', 'gb18030', 'utf-16le', 'utf-16be'].map((encoding) => plain(new TextDecoder(encoding).decode(bytes)));
}

function plain(text: string): string {
  return withoutRadicals(text).normalize('NFKC').replaceAll(/\s/g, '');
}
