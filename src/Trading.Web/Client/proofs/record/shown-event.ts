// One event as a record shows it: its line always, its body where it may be seen. The digest of the line is what the next event
// and the log hold, so an event without its body cannot be changed either.
import { sameBytes } from '../primitives/bytes';
import { sm3, type Digest } from '../primitives/sm3';
import { blindedLeaf } from '../log/receipt';
import { canonicalBytes } from '../records/canonical';
import { expect } from './finding';
import { JsonFields } from './json-fields';

const entryNames = ['body', 'body_salt', 'leaf_salt', 'line'];
const lineNames = ['body_sm3', 'previous', 'private_sm3', 'recorded_at', 'stream', 'type', 'version'];

export interface ShownEvent {
  readonly version: number;
  readonly type: string;
  readonly stream: string;
  readonly recordedAt: Date;
  readonly previous: Digest;
  /** SM3 of the canonical line. */
  readonly digest: Digest;
  readonly leafSalt: Digest;
  /** SM3 of the private part; null where there is none. */
  readonly privateSm3: Digest | null;
  /** Null where it is not shown. */
  readonly body: JsonFields | null;
  /** Whether the shown body is the one the line covers. */
  readonly bodyFits: boolean;
}

/** Reads one line of events.jsonl, without its line feed. */
export function readEvent(text: string, number: number): ShownEvent {
  const what = `event ${number}`;
  const entry = JsonFields.parse(text, what);
  const line = entry.one('line');
  const isKnown = (fields: JsonFields, names: readonly string[]): boolean => Object.keys(fields.json).every((name) => names.includes(name));
  expect(isKnown(entry, entryNames) && isKnown(line, lineNames), `${what}：有不认识的字段`, `${what}: it has an unknown field`);
  const body = entry.has('body') ? entry.one('body') : null;
  const bodySm3 = line.digest('body_sm3');
  return {
    version: line.number('version'),
    type: line.text('type'),
    stream: line.text('stream'),
    recordedAt: line.time('recorded_at'),
    previous: line.digest('previous'),
    digest: sm3(canonicalBytes(line.json)),
    leafSalt: entry.digest('leaf_salt'),
    privateSm3: line.has('private_sm3') ? line.digest('private_sm3') : null,
    body,
    bodyFits: body !== null && entry.has('body_salt')
      && sameBytes(sm3(entry.digest('body_salt'), canonicalBytes(body.json)), bodySm3),
  };
}

/** What the log publishes of an event. */
export function logEntry({ leafSalt, digest }: ShownEvent): Digest {
  return blindedLeaf(leafSalt, digest);
}
