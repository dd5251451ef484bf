// The interface between the document viewer and a page that shows it in a frame.

/** A place to open. The viewer's URL takes the same names as query parameters. */
export interface ViewerTarget {
  /** A file's name or id. Without one, the open file stays open. */
  readonly file?: string;
  /** From 1. In a workbook, the number of the sheet. */
  readonly page?: number;
  /** A criterion's label, which is looked up in bookmarks, headings, file names and the text of all files. */
  readonly find?: string;
  /** Words to find and highlight in the file. */
  readonly search?: string;
  /** A cell of a workbook, such as 表-08!H12. Without a file, it is a cell of the priced bill. */
  readonly cell?: string;
}

export interface ViewerPosition {
  /** The file's id. */
  readonly file: string;
  readonly name: string;
  /** The part and the file's index in it, as the API names them. */
  readonly content: string;
  readonly number: number;
  readonly page: number;
  readonly pages: number;
}

declare global {
  interface HTMLElementEventMap {
    /** Bubbles from the frame when another file or page is shown. */
    'viewer-position': CustomEvent<ViewerPosition>;
  }
}

/** Moves the viewer without reloading it. A viewer that is still loading goes there once it is ready. */
export function goTo(frame: HTMLIFrameElement, target: ViewerTarget): void {
  frame.dataset['target'] = JSON.stringify(target);
  frame.contentWindow?.postMessage('viewer-target', window.location.origin);
}

/** Returns null while no file is open. */
export function positionOf(frame: HTMLIFrameElement): ViewerPosition | null {
  return JSON.parse(frame.dataset['position'] ?? 'null') as ViewerPosition | null;
}
