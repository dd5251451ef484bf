// What pages remember in this browser for the person's comfort. A storage that is full or forbidden remembers nothing, and
// nothing else fails by it.
type Place = 'tab' | 'browser';

/** Encrypted key files, as chosen last in this tab. */
export const remembered_keys = 'keys';

/** The encrypted sitting of sitting.ts. */
export const unlocked_keys = 'sitting';

function storageOf(place: Place): Storage {
  return place === 'tab' ? window.sessionStorage : window.localStorage;
}

export function recall(place: Place, name: string): string | null {
  try {
    return storageOf(place).getItem(name);
  } catch {
    return null;
  }
}

/** False where it is not kept. */
export function remember(place: Place, name: string, text: string): boolean {
  try {
    storageOf(place).setItem(name, text);
    return true;
  } catch {
    return false;
  }
}

export function forget(place: Place, name: string): void {
  try {
    storageOf(place).removeItem(name);
  } catch {
    // Where nothing can be kept, nothing is.
  }
}
