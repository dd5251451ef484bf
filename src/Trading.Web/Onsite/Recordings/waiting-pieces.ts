// Sealed pieces that the centre does not have yet. They lie in the browser's store, so that they outlive the tab; where that fails, in memory.

export interface WaitingPiece {
  /** SM3 of the sealed file, in hexadecimal. */
  readonly sm3: string;
  /** Where it is sent, with seat and times. */
  readonly address: string;
  readonly from: number;
  readonly file: Blob;
}

const store = 'pieces';

export class WaitingPieces {
  private readonly database = open().catch(() => null);
  private readonly held = new Map<string, WaitingPiece>();

  /** False where it is in memory alone. */
  public async add(piece: WaitingPiece): Promise<boolean> {
    const isStored = await this.run('readwrite', (pieces) => pieces.put(piece)).then(() => true, () => false);
    if (!isStored) {
      this.held.set(piece.sm3, piece);
    }

    return isStored;
  }

  /** The oldest first. */
  public async all(): Promise<WaitingPiece[]> {
    const stored = await this.run('readonly', (pieces) => pieces.getAll() as IDBRequest<WaitingPiece[]>).catch(() => []);
    return [...stored, ...this.held.values()].sort((one, other) => one.from - other.from);
  }

  public async remove({ sm3 }: WaitingPiece): Promise<void> {
    if (!this.held.delete(sm3)) {
      await this.run('readwrite', (pieces) => pieces.delete(sm3));
    }
  }

  private async run<T>(mode: IDBTransactionMode, ask: (pieces: IDBObjectStore) => IDBRequest<T>): Promise<T> {
    const database = await this.database;
    if (database === null) {
      throw new Error('The browser has no store.');
    }

    return new Promise((done, fail) => {
      const transaction = database.transaction(store, mode, { durability: 'strict' });
      const request = ask(transaction.objectStore(store));
      transaction.oncomplete = (): void => {
        done(request.result);
      };
      transaction.onabort = (): void => {
        fail(transaction.error ?? new Error('The store refused.'));
      };
    });
  }
}

function open(): Promise<IDBDatabase> {
  // Otherwise a browser may evict the store when its disk runs low. It may also decline, and needs HTTPS to be asked.
  if (window.isSecureContext) {
    navigator.storage.persist().catch(() => false);
  }

  return new Promise((done, fail) => {
    const request = indexedDB.open('recordings', 1);
    request.onupgradeneeded = (): void => {
      request.result.createObjectStore(store, { keyPath: 'sm3' });
    };
    request.onsuccess = (): void => {
      done(request.result);
    };
    request.onerror = (): void => {
      fail(request.error ?? new Error('The store did not open.'));
    };
  });
}
