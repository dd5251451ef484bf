// Polls the user's inbox from every page. Every logged-in user polls, so a request does not reveal a bid.
import { act_done } from '../Client/pages/centre';
import { TaskBar, type TaskSummary } from './task-bar';

const visible_ms = 10_000;
const hidden_ms = 30_000;
const longest_ms = 60_000;
/** The pause is at least this multiple of the response time, so that a busy server gets fewer polls. */
const backoff = 20;

const bar = new TaskBar();
let timer = 0;
let request = new AbortController();
let isTouched = false;

function schedule(pause_ms: number): void {
  window.clearTimeout(timer);
  timer = window.setTimeout(() => void poll(), pause_ms);
}

async function poll(): Promise<void> {
  request.abort();
  const [{ signal }, began] = [request = new AbortController(), performance.now()];
  // Replaces a request that never returns.
  schedule(longest_ms);
  try {
    const response = await fetch('/desk?handler=Tasks', { headers: { 'Trading-Poll': '1' }, redirect: 'manual', signal });
    if (response.ok) {
      show(await response.json() as TaskSummary);
    } else if (response.type === 'opaqueredirect') {
      bar.show({ now: '', count: 0, open: [], urgent: [] }, false);
    }
  } catch {
    // The last known deadline keeps counting down until the connection returns.
  }

  if (!signal.aborted) {
    schedule(Math.min(longest_ms, Math.max(document.hidden ? hidden_ms : visible_ms, backoff * (performance.now() - began))));
  }
}

function show(summary: TaskSummary): void {
  const isStale = isInboxStale(summary.open);
  if (isStale && !isTouched && performance.now() > visible_ms) {
    window.location.reload();
  } else {
    bar.show(summary, isStale);
  }
}

function isInboxStale(open: readonly string[]): boolean {
  const items = Array.from(document.querySelectorAll<HTMLElement>('[data-inbox-key]'));
  const shown = items.filter((item) => item.querySelector('.is-done') === null).map(({ dataset }) => dataset['inboxKey']);
  return document.querySelector('[data-inbox=live]') !== null && (shown.length !== open.length || open.some((key) => !shown.includes(key)));
}

for (const kind of ['input', 'click']) {
  document.addEventListener(kind, ({ target }) => {
    isTouched ||= target instanceof Element && target.closest('main input, main textarea, main select, main button') !== null;
  }, { capture: true });
}

document.addEventListener('visibilitychange', () => {
  if (!document.hidden) {
    schedule(0);
  }
});
window.addEventListener(act_done, () => {
  schedule(1_000);
});
schedule(500);
