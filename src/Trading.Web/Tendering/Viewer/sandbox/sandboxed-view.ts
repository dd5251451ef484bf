// The page's proxy for a file that is shown in a sandboxed frame.
import type { Source } from '../source';
import type { ScanText, View } from '../view';
import type { Opening, Position } from './protocol';
import { openSandbox, type SandboxHost } from './sandbox';

const within = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value)) || least;

export async function openSandboxedView(source: Source, opening: Opening, host: SandboxHost): Promise<View> {
  const position = { page: 1, scale: 1 };
  const moved = ({ page, scale }: Position): void => {
    Object.assign(position, { page: within(Math.trunc(page), 1, 10_000), scale: within(scale, 0.01, 5) });
    host.moved?.(position);
  };
  const fail = (failure: unknown): void => {
    if (!source.signal.aborted) {
      host.failed(failure);
    }
  };
  const link = await openSandbox(source, { ...host, moved });
  const { pages, note, warning, canRotate } = await link.run('open', opening);
  host.element.dataset['opened'] = '';
  return Object.assign(position, {
    pages: within(pages, 1, 10_000), note, warning,
    text: (page: number) => link.run('text', page),
    addScans: (texts: readonly ScanText[]) => link.run('addScans', texts),
    bookmarks: async () => (await link.run('bookmarks', null))
      .map(({ title, depth }, index) => ({ title, depth, page: () => link.run('bookmarkPage', index).catch(() => 0) })),
    show(page: number, words?: string, occurrence?: number) {
      // A second click on "next" must count from this page, even if the frame has not answered yet.
      position.page = page >= 1 && page <= pages ? page : position.page;
      return link.run('show', { page, words, occurrence }).then(moved, fail);
    },
    showCell: (cell: string) => link.run('showCell', cell).then(moved, fail),
    zoom(scale: number | null) {
      position.scale = scale ?? position.scale;
      link.run('zoom', scale).catch(fail);
    },
    ...canRotate ? {
      rotate: () => void link.run('rotate', null).catch(fail),
      toggleThumbnails: () => void link.run('toggleThumbnails', null).catch(fail),
    } : {},
  });
}
