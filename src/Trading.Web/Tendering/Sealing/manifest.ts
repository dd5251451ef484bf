// Names the checklist's files within a package, and writes its manifest (docs/concepts/bidding/bids.md).
import { utf8 } from '../../Client/proofs/primitives/bytes';
import { manifest_name } from './zip-entries';
import type { AddedFile } from './zip-with';

export interface Piece {
  readonly name: string;
  readonly folder: string;
  readonly files: readonly File[];
}

export interface Anchor {
  readonly criterion: string;
  readonly file: string;
  readonly page: number;
  readonly heading?: string;
}

/** The document's name is part of the file name, because the centre recognises the priced bill by it. */
export function pathOf({ name, folder }: Piece, file: File): string {
  const title = name.replaceAll(/[\\/:*?"<>|]/g, '_');
  const own = file.name.normalize('NFC').replaceAll('\\', '_');
  return `${folder}/${title}/${title.includes('清单') && !own.includes(title) ? `${title}-${own}` : own}`;
}

/** Returns the manifest and the files, or nothing if there is nothing to list. No author, program or time is recorded. */
export function entriesFor(
  bid: { readonly tender: string; readonly lot: string; readonly part: string; readonly device?: string | null },
  pieces: readonly Piece[], anchors: readonly Anchor[],
): AddedFile[] {
  const filled = pieces.filter(({ files }) => files.length > 0).map((piece) => ({
    id: piece.name,
    files: piece.files.map((content) => ({ name: pathOf(piece, content), content })).sort((a, b) => (a.name < b.name ? -1 : 1)),
  }));
  const listed = filled.map(({ id, files }) => ({ id, files: files.map(({ name }) => ({ name })) }));
  const content = utf8(JSON.stringify({ type: 'bid-manifest/1', ...bid, pieces: listed, anchors }));
  return filled.length + anchors.length === 0 ? [] : [{ name: manifest_name, content }, ...filled.flatMap(({ files }) => files)];
}
