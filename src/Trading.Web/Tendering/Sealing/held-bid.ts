// What is sealed and not yet known to be handed in: it lies in the store as well, so that a reload finds it.
import type { WorkerLink } from '../../Client/sign/worker-link';
import type { Draft } from './draft';
import type { SealTasks } from './seal-desk';

export interface Held {
  readonly draft: Draft;
  /** In the order of the draft's parts. */
  readonly files: readonly Blob[];
  readonly survivesReload: boolean;
}

/** A bid that lies about so long was given up. */
const forgotten_days = 30;

/** One place in the store, and what of it this page works with. */
export class HeldBid {
  private held: Held | null = null;

  public constructor(private readonly link: WorkerLink<SealTasks>, public readonly place: string) {}

  public get current(): Held | null {
    return this.held;
  }

  /** What an earlier page left, not yet taken up here. */
  public async find(now: Date): Promise<Held | null> {
    await this.link.run('tidy', { before: new Date(now.getTime() - forgotten_days * 86_400_000).toISOString() });
    const found = await this.link.run('find', { place: this.place });
    return found === null ? null : { ...found, survivesReload: true };
  }

  public takeUp(held: Held): void {
    this.held = held;
  }

  public async hold(held: Held): Promise<Held> {
    const kept = await this.link.run('keep', { draft: held.draft });
    this.held = { ...held, survivesReload: held.survivesReload && kept.survivesReload };
    return this.held;
  }

  /** The same files with something more known of them. */
  public async keep(draft: Draft): Promise<void> {
    if (this.held !== null) {
      await this.hold({ ...this.held, draft });
    }
  }

  public async wipe(): Promise<void> {
    this.held = null;
    await this.link.run('wipe', { place: this.place });
  }
}

export function sizeOf({ parts }: Draft): number {
  return parts.reduce((sum, { fileSize }) => sum + fileSize, 0);
}
