// An opening list (开标一览表) by the schema that the documents published: nothing missing, nothing more. Programs of bidders write JSON in many
// ways, and what was sealed cannot be mended: any order and spacing of the right members is read.
import type { Bytes } from '../primitives/bytes';
import { agreement_name } from '../records/consortium';
import type { JsonFields } from './json-fields';

type List = ReadonlyMap<string, string | number>;

const space = '[ \\t\\r\\n]*';
const text = '"(?:[^"\\\\\\u0000-\\u001f]|\\\\.)*"';
const member = new RegExp(`${space}(${text})${space}:${space}(${text}|0|-?[1-9][0-9]*)${space}([,}])`, 'y');

/** The list, or null where it is none: not of the documents' form, or written so that two languages would read it differently. */
export function readList(schema: JsonFields, content: Bytes): Readonly<Record<string, string | number>> | null {
  const all = membersOf(content);
  // A consortium's agreement travels in the list, and is none of its fields.
  const list = all === null ? null : new Map([...all].filter(([name, value]) => name !== agreement_name || typeof value !== 'string'));
  return list === null || listFault(schema, list) !== null ? null : Object.fromEntries(list);
}

/** The name of the first field that is missing, unknown or not of its kind and limit; null where all are right. */
function listFault(schema: JsonFields, list: List): string | null {
  const fields = schema.many('fields');
  const wrong = fields.find((field) => !isValue(field, list.get(field.text('name'))));
  const names = fields.map((field) => field.text('name'));
  return wrong?.text('name') ?? [...list.keys()].find((name) => !names.includes(name)) ?? null;
}

/** An object of texts and whole numbers, each name once. JSON.parse would take 1.0 for 1, and the last of two equal names. */
function membersOf(content: Bytes): List | null {
  let json: string;
  try {
    json = textOf(content);
  } catch {
    return null;
  }

  const start = /^[ \t\r\n]*\{/.exec(json);
  const list = new Map<string, string | number>();
  for (let at = start?.[0].length ?? json.length; at < json.length;) {
    member.lastIndex = at;
    const found = member.exec(json);
    const pair = found === null ? null : pairOf(found[1]!, found[2]!);
    if (found === null || pair === null || list.has(pair[0])) {
      return null;
    }

    list.set(...pair);
    at = member.lastIndex;
    if (found[3] === '}') {
      return /^[ \t\r\n]*$/.test(json.slice(at)) ? list : null;
    }
  }

  return null;
}

function pairOf(name: string, value: string): readonly [string, string | number] | null {
  try {
    const pair = [JSON.parse(name) as string, JSON.parse(value) as string | number] as const;
    return pair.some((part) => typeof part === 'string' && /\p{Cs}/u.test(part)) ? null : pair;
  } catch {
    return null;
  }
}

/** In UTF-8; where a mark at its head says so, in UTF-16 as Windows' own programs write. */
function textOf(content: Bytes): string {
  const encoding = content[0] === 0xff && content[1] === 0xfe ? 'utf-16le' : 'utf-8';
  return new TextDecoder(encoding, { fatal: true }).decode(content);
}

function isValue(field: JsonFields, value: unknown): boolean {
  const most = field.number('maximum');
  switch (field.text('kind')) {
    case 'price':
      return isWhole(value, 1, most);
    case 'integer':
      return isWhole(value, 0, most);
    default:
      return typeof value === 'string' && value.length > 0 && value.length <= most;
  }
}

function isWhole(value: unknown, least: number, most: number): boolean {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= least && value <= most;
}
