// The manifest of a published record: what it is of, the last event, and every other file with size and SM3.
import { asDigest, type Digest } from '../primitives/sm3';
import { compareBytes, fromBase64, utf8 } from '../primitives/bytes';
import { readLines, RecordError } from './line-record';
import { shapeOf } from './shapes';

/** What a record can be of; a line of this name holds its number. */
const subjects = {
  'record/1': 'tender', 'draw-record/1': 'draw', 'selection-record/1': 'selection', 'auction-record/1': 'auction',
  'contract-record/1': 'contract', 'framework-record/1': 'framework',
} as const;

export type RecordSubject = (typeof subjects)[keyof typeof subjects];

export interface ManifestFile {
  readonly path: string;
  readonly size: number;
  readonly sm3: Digest;
}

/** 项目档案目录 record/1, 抽取档案目录 draw-record/1, 选取档案目录 selection-record/1, 竞价档案目录 auction-record/1, 合同档案目录 contract-record/1. */
export interface ManifestRecord {
  readonly subject: RecordSubject;
  /** The number of the tender, draw, selection, auction or contract. */
  readonly id: string;
  readonly isRestricted: boolean;
  readonly lastEvent: Digest;
  readonly files: readonly ManifestFile[];
}

export function readManifest(text: string): ManifestRecord {
  const type = (Object.keys(subjects) as (keyof typeof subjects)[]).find((name) => text.startsWith(`${name} SM\n`)) ?? 'record/1';
  const subject = subjects[type];
  const group = readLines(shapeOf(type), text);
  const files = group.many('file').map((line) => ({
    path: line.word(0), size: Number(line.word(1)), sm3: asDigest(fromBase64(line.word(2)) ?? new Uint8Array(0)),
  }));
  const paths = files.map(({ path }) => utf8(path));
  if (paths.some((path, i) => i > 0 && compareBytes(paths[i - 1]!, path) >= 0)) {
    throw new RecordError('Inconsistent', 0, 'the files are sorted by the bytes of their paths, each once');
  }

  return { subject, id: group.text(subject), isRestricted: group.text('form') === 'restricted', lastEvent: group.digest('last-event'), files };
}
