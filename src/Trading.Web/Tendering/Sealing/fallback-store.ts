// Keeps sealed files in memory once the browser's storage has failed, so that no storage error stops a bid.
import type { Bytes } from '../../Client/proofs/primitives/bytes';
import { MemoryStore, type SealedStore } from './store';

export interface NewFile {
  readonly place: string;
  readonly name: string;
  /** An upper bound of its size. */
  readonly bytes: number;
}

export interface Written<T> {
  readonly result: T;
  readonly file: Blob;
  readonly survivesReload: boolean;
}

/** Writes a file from its start. It is called a second time if the storage fails. */
type Producer<T> = (write: (piece: Bytes) => void) => Promise<T>;

/** A failure to read or seal the bidder's own file, which another store would not cure. */
class SourceFailed extends Error {
  public constructor(public readonly failure: unknown) {
    super('The source of a sealed file failed.');
  }
}

export class FallbackStore {
  private hasFailed = false;

  public constructor(
    private readonly preferred: Promise<SealedStore>, private readonly memory: SealedStore = new MemoryStore(),
  ) {}

  /** Runs the work on the preferred store, and again in memory if that fails. Later work then stays in memory. */
  public async use<T>(work: (store: SealedStore) => Promise<T>): Promise<T> {
    if (!this.hasFailed) {
      try {
        return await work(await this.preferred);
      } catch (failure) {
        if (failure instanceof SourceFailed) {
          throw failure;
        }

        this.hasFailed = true;
      }
    }

    return work(this.memory);
  }

  public async write<T>(file: NewFile, produce: Producer<T>): Promise<Written<T>> {
    try {
      return await this.use((store) => writeTo(store, file, produce));
    } catch (failure) {
      throw failure instanceof SourceFailed ? failure.failure : failure;
    }
  }

  /** Empties a place in both stores. The next bid tries the preferred store again, unless old files remain there. */
  public async wipe(place: string): Promise<void> {
    await this.memory.wipe(place);
    this.hasFailed = false;
    await this.use((store) => store.wipe(place));
  }
}

async function writeTo<T>(store: SealedStore, file: NewFile, produce: Producer<T>): Promise<Written<T>> {
  await store.makeSure(file.bytes);
  const output = await store.create(file.place, file.name);
  let isWriting = false;
  try {
    const result = await produce((piece) => {
      isWriting = true;
      output.write(piece);
      isWriting = false;
    }).catch((failure: unknown) => {
      throw isWriting ? failure : new SourceFailed(failure);
    });
    return { result, file: await output.finish(), survivesReload: store.survivesReload };
  } catch (failure) {
    // A partial file that cannot be removed belongs to no draft, so the next page wipes it.
    await output.discard().catch(() => undefined);
    throw failure;
  }
}
