// A simulated private file system (OPFS) with the faults of real browsers.

export interface Disk {
  /** The files of each folder in the store. */
  readonly folders: Map<string, Map<string, Uint8Array<ArrayBuffer>>>;
  /** The largest file that fits. */
  room: number;
  whenFull: 'throws' | 'writes less';
  /** Names that are refused. Chromium 102 refuses a tilde. */
  refused: RegExp | null;
  /** A method that fails. */
  broken: string | null;
}

export function installDisk(settings: Partial<Disk> = {}): Disk {
  const disk: Disk = { folders: new Map(), room: Infinity, whenFull: 'throws', refused: null, broken: null, ...settings };
  const call = <T>(method: string, name: string, work: () => T): Promise<T> => Promise.resolve().then(() => {
    if (disk.refused?.test(name) === true) {
      throw new TypeError('Name is not allowed.');
    }

    if (disk.broken === method) {
      throw new DOMException(method, 'InvalidStateError');
    }

    return work();
  });

  class FileHandle {
    public constructor(private readonly files: Map<string, Uint8Array<ArrayBuffer>>, private readonly name: string) {}

    public getFile(): Promise<Blob> {
      return call('getFile', '', () => new Blob([this.files.get(this.name) ?? '']));
    }

    public createSyncAccessHandle(): Promise<unknown> {
      return call('createSyncAccessHandle', '', () => ({
        truncate: () => call('truncate', '', () => this.files.set(this.name, new Uint8Array())),
        flush: () => call('flush', '', () => undefined),
        close: () => call('close', '', () => undefined),
        write: (bytes: Uint8Array, { at }: { readonly at: number }) => this.write(bytes, at),
      }));
    }

    private write(bytes: Uint8Array, at: number): number {
      if (at + bytes.length > disk.room && disk.whenFull === 'throws') {
        throw new DOMException('full', 'QuotaExceededError');
      }

      const taken = bytes.subarray(0, Math.min(bytes.length, disk.room - at));
      this.files.set(this.name, new Uint8Array(Buffer.concat([this.files.get(this.name) ?? new Uint8Array(), taken])));
      return taken.length;
    }
  }

  const folderOf = (files: Map<string, Uint8Array<ArrayBuffer>>): object => ({
    getFileHandle: (name: string, options?: Creating) => call('getFileHandle', name, () => {
      entryOf(files, name, options, new Uint8Array());
      return new FileHandle(files, name);
    }),
    removeEntry: (name: string) => call('removeEntry', name, () => files.delete(name)),
  });
  const store = {
    getDirectoryHandle: (name: string, options?: Creating) =>
      call('getDirectoryHandle', name, () => folderOf(entryOf(disk.folders, name, options, new Map()))),
    removeEntry: (name: string) => call('removeEntry', name, () => disk.folders.delete(name)),
    keys: () => [...disk.folders.keys()],
  };
  const storage = {
    getDirectory: () => call('getDirectory', '', () => ({ getDirectoryHandle: () => Promise.resolve(store) })),
    estimate: () => call('estimate', '', () => ({ quota: 1e9, usage: 0 })),
  };
  Object.defineProperty(globalThis, 'FileSystemFileHandle', { value: FileHandle, configurable: true });
  Object.defineProperty(globalThis, 'navigator', { value: { storage }, configurable: true });
  return disk;
}

interface Creating {
  readonly create?: boolean;
}

function entryOf<T>(entries: Map<string, T>, name: string, options: Creating | undefined, empty: NoInfer<T>): T {
  if (!entries.has(name) && options?.create !== true) {
    throw new DOMException(name, 'NotFoundError');
  }

  const entry = entries.get(name) ?? empty;
  entries.set(name, entry);
  return entry;
}
