// The second seal worker of a page.
import { startWorker } from '../../Client/pages/workers';
import { WorkerLink } from '../../Client/sign/worker-link';
import type { SealTasks } from './seal-desk';

/** Gives one and the same worker of this address, and begins none before it is asked. */
export function helperOf(address: string): () => WorkerLink<SealTasks> {
  let helper: WorkerLink<SealTasks> | null = null;
  return () => helper ??= new WorkerLink<SealTasks>(startWorker(address));
}
