// Keeps a tab running while it works for its user, as far as the browser allows, and reports when it stood still.

const check_ms = 5000;

/** Browsers may run a hidden tab's timers only once a minute. A longer gap means that the tab or the computer slept. */
const longest_gap_ms = 90_000;

/** @param slept Called after each sleep. */
export function stayAwake(slept: () => void): void {
  // Both locks exist only in a secure context, and the second not in every browser.
  const { locks, wakeLock } = navigator as Partial<Navigator>;
  // Chrome and Edge do not freeze a tab that holds a Web Lock.
  locks?.request('awake', { mode: 'shared' }, () => new Promise<never>(() => undefined)).catch(() => undefined);

  const keepScreenOn = (): void => {
    if (!document.hidden) {
      // A browser may refuse, for example on a low battery. The warning below still works.
      wakeLock?.request('screen').catch(() => undefined);
    }
  };
  keepScreenOn();
  document.addEventListener('visibilitychange', keepScreenOn);

  let last = Date.now();
  window.setInterval(() => {
    if (Date.now() - last > longest_gap_ms) {
      slept();
    }

    last = Date.now();
  }, check_ms);
  document.addEventListener('resume', slept);
  if ((document as { wasDiscarded?: boolean }).wasDiscarded === true) {
    slept();
  }
}
