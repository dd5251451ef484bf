// The messages between a page and its sandboxed frame. The page trusts nothing that the frame sends.
import type { Format, Query, Reply } from '../source';
import type { ScanText } from '../view';

interface Call<Input, Output = null> {
  readonly input: Input;
  readonly progress: never;
  readonly output: Output;
}

export interface Position {
  readonly page: number;
  readonly scale: number;
}

export interface Opening {
  readonly format: Format;
  readonly hasContextMenu: boolean;
}

export interface Opened {
  readonly pages: number;
  readonly note: string;
  readonly warning: string;
  readonly canRotate: boolean;
}

export type Asset = 'pdfWorker' | 'pdfData';

/** Served by the frame. */
export interface FrameTasks {
  ping: Call<null>;
  open: Call<Opening, Opened>;
  show: Call<{ page: number; words: string | undefined; occurrence: number | undefined }, Position>;
  showCell: Call<string, Position>;
  zoom: Call<number | null>;
  rotate: Call<null>;
  toggleThumbnails: Call<null>;
  text: Call<number, string>;
  bookmarks: Call<null, { title: string; depth: number }[]>;
  addScans: Call<readonly ScanText[]>;
  bookmarkPage: Call<number, number>;
  /** Extracts the text of each page of a PDF, without drawing it. */
  pdfTexts: Call<null, string[]>;
}

/** Served by the page. */
export interface PageTasks {
  read: Call<{ handler: string; query: Query }, Reply>;
  asset: Call<Asset, ArrayBuffer>;
  moved: Call<Position>;
  failed: Call<string>;
  key: Call<KeyboardEventInit>;
  active: Call<null>;
}
