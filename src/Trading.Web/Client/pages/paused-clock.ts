/** The server reports a stopped time limit as ending in this year (PausedClock.cs). */
const paused_year = 2098;

/** Whether a pause has stopped the time limit with this end, so that it must not count down. */
export function isStopped(end: number): boolean {
  return new Date(end).getUTCFullYear() === paused_year;
}
