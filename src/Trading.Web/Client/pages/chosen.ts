/**
 * Files that a person chooses, those included that were chosen before this script had arrived: on a slow line the page is there first, and
 * nothing tells of them later.
 */
export function whenChosen(field: HTMLInputElement, take: () => void): void {
  field.addEventListener('change', take);
  if ((field.files?.length ?? 0) > 0) {
    queueMicrotask(take);
  }
}

/** Choices that take time to read, one after the other: the last one made is the one that stays, and a press that follows at once waits for it. */
export class Readings {
  private last: Promise<unknown> = Promise.resolve();

  public get done(): Promise<unknown> {
    return this.last;
  }

  public add(read: () => Promise<void>): void {
    const reading = this.last.then(read);
    this.last = Promise.allSettled([reading]);
    void reading.catch(reportError);
  }
}
