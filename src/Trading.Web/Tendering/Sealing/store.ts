// Where sealed files wait for their upload: the browser's own private folder on disk (OPFS), which survives a reload and a
// crash; else memory. Sealed files and encrypted seal records lie there, and nothing secret in the clear.
import { hex, type Bytes } from '../../Client/proofs/primitives/bytes';
import { sm3OfText } from '../../Client/proofs/primitives/sm3';

export class NoSpace extends Error {
  public override readonly name = 'NoSpace';
  public readonly fault = 'no-space';

  public constructor() {
    super('There is no space left for the sealed file on this computer.');
  }
}

export interface SealedFileWriter {
  write(piece: Bytes): void;
  /** The whole file; nothing may be written afterwards. */
  finish(): Promise<Blob>;
  discard(): Promise<void>;
}

/** Files by name, in one place for each bid. */
export interface SealedStore {
  readonly survivesReload: boolean;
  /** Throws {@link NoSpace} where so many bytes would not fit. */
  makeSure(bytes: number): Promise<void>;
  create(place: string, name: string): Promise<SealedFileWriter>;
  find(place: string, name: string): Promise<Blob | null>;
  /** Replaces a small text, on disk when this returns. */
  keepText(place: string, name: string, text: string): Promise<void>;
  wipe(place: string): Promise<void>;
  places(): Promise<readonly string[]>;
}

/** What a worker may do with a file at once; the library of pages does not name it. Chrome 102 to 107 return promises. */
interface SyncAccess {
  truncate(size: number): Promise<void> | undefined;
  write(bytes: Uint8Array, options: { readonly at: number }): number;
  flush(): Promise<void> | undefined;
  close(): Promise<void> | undefined;
}

interface SyncHandle extends FileSystemFileHandle {
  createSyncAccessHandle(): Promise<SyncAccess>;
}

interface Listing {
  keys(): AsyncIterable<string>;
}

const folder_name = 'sealed';
const attempts = 30;
const pause_ms = 100;

/** The private folder where the browser has one, else memory. */
export async function openSealedStore(): Promise<SealedStore> {
  try {
    const root = await navigator.storage.getDirectory();
    const folder = await root.getDirectoryHandle(folder_name, { create: true });
    return 'createSyncAccessHandle' in FileSystemFileHandle.prototype ? new FolderStore(folder) : new MemoryStore();
  } catch {
    // Private windows of some browsers, and pages opened from a file, have no such folder.
    return new MemoryStore();
  }
}

class FolderStore implements SealedStore {
  public readonly survivesReload = true;

  public constructor(private readonly folder: FileSystemDirectoryHandle) {}

  public async makeSure(bytes: number): Promise<void> {
    const { quota, usage } = await navigator.storage.estimate();
    if (quota !== undefined && usage !== undefined && quota - usage < bytes) {
      throw new NoSpace();
    }
  }

  public async create(place: string, name: string): Promise<SealedFileWriter> {
    const { handle, access } = await this.open(place, name);
    let at = 0;
    return {
      write: (piece) => {
        at += written(access, piece, at);
      },
      finish: async () => {
        await checked(() => access.flush());
        await access.close();
        return handle.getFile();
      },
      discard: async () => {
        await access.close();
        await this.remove(place, name);
      },
    };
  }

  public async find(place: string, name: string): Promise<Blob | null> {
    try {
      const folder = await this.folder.getDirectoryHandle(await this.folderOf(place));
      return await (await folder.getFileHandle(name)).getFile();
    } catch {
      return null;
    }
  }

  public async keepText(place: string, name: string, text: string): Promise<void> {
    const { access } = await this.open(place, name);
    try {
      written(access, new TextEncoder().encode(text), 0);
      await access.flush();
    } finally {
      await access.close();
    }
  }

  public async wipe(place: string): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        await this.folder.removeEntry(await this.folderOf(place), { recursive: true });
        return;
      } catch (failure) {
        if (!(failure instanceof DOMException) || failure.name === 'NotFoundError') {
          return;
        }

        // A worker that was ended a moment ago may still hold a file.
        if (attempt === attempts) {
          throw failure;
        }

        await pause();
      }
    }
  }

  public async places(): Promise<readonly string[]> {
    const found: string[] = [];
    for await (const name of (this.folder as unknown as Listing).keys()) {
      found.push(name);
    }

    return found;
  }

  /**
   * Names a place's folder by its digest, because browsers refuse some names (Chromium 102 any with a tilde) and file
   * systems may ignore case. A folder that has the place's own name is used instead: released pages wrote such folders.
   */
  private async folderOf(place: string): Promise<string> {
    try {
      await this.folder.getDirectoryHandle(place);
      return place;
    } catch {
      return hex(sm3OfText(place));
    }
  }

  private async open(place: string, name: string): Promise<{ readonly handle: SyncHandle; readonly access: SyncAccess }> {
    const folder = await this.folder.getDirectoryHandle(await this.folderOf(place), { create: true });
    const handle = (await folder.getFileHandle(name, { create: true })) as SyncHandle;
    for (let attempt = 1; ; attempt++) {
      try {
        const access = await handle.createSyncAccessHandle();
        await access.truncate(0);
        return { handle, access };
      } catch (failure) {
        if (attempt === attempts || !(failure instanceof DOMException) || failure.name !== 'NoModificationAllowedError') {
          throw failure;
        }

        await pause();
      }
    }
  }

  private async remove(place: string, name: string): Promise<void> {
    const folder = await this.folder.getDirectoryHandle(await this.folderOf(place));
    await folder.removeEntry(name).catch(() => undefined);
  }
}

/** Blobs of 8 MiB: browsers keep them outside of the script's memory, on disk where they grow large. */
export class MemoryStore implements SealedStore {
  public readonly survivesReload = false;
  private readonly files = new Map<string, Map<string, Blob>>();

  public makeSure(): Promise<void> {
    return Promise.resolve();
  }

  public create(place: string, name: string): Promise<SealedFileWriter> {
    const most = 8 * 1024 * 1024;
    const blobs: Blob[] = [];
    let pieces: Bytes[] = [];
    let held = 0;
    const flush = (): void => {
      blobs.push(new Blob(pieces));
      pieces = [];
      held = 0;
    };
    return Promise.resolve({
      write: (piece: Bytes) => {
        pieces.push(piece.slice());
        held += piece.length;
        if (held >= most) {
          flush();
        }
      },
      finish: async () => {
        flush();
        const whole = new Blob(blobs);
        // A browser that has no room for a blob reports that only when the blob is read.
        await whole.slice(-1).arrayBuffer().catch(() => Promise.reject(new NoSpace()));
        this.of(place).set(name, whole);
        return whole;
      },
      discard: () => {
        this.of(place).delete(name);
        return Promise.resolve();
      },
    });
  }

  public find(place: string, name: string): Promise<Blob | null> {
    return Promise.resolve(this.files.get(place)?.get(name) ?? null);
  }

  public keepText(place: string, name: string, text: string): Promise<void> {
    this.of(place).set(name, new Blob([text]));
    return Promise.resolve();
  }

  public wipe(place: string): Promise<void> {
    this.files.delete(place);
    return Promise.resolve();
  }

  public places(): Promise<readonly string[]> {
    return Promise.resolve([...this.files.keys()]);
  }

  private of(place: string): Map<string, Blob> {
    const found = this.files.get(place) ?? new Map<string, Blob>();
    this.files.set(place, found);
    return found;
  }
}

function written(access: SyncAccess, bytes: Uint8Array, at: number): number {
  const count = checked(() => access.write(bytes, { at }));
  if (count !== bytes.length) {
    throw new NoSpace();
  }

  return count;
}

function checked<T>(work: () => T): T {
  try {
    return work();
  } catch (failure) {
    throw failure instanceof DOMException && failure.name === 'QuotaExceededError' ? new NoSpace() : failure;
  }
}

function pause(): Promise<void> {
  return new Promise((done) => {
    setTimeout(done, pause_ms);
  });
}
