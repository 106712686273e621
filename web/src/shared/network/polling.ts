import { onPageVisible } from '../browser/page-events';

/**
 * Calls `poll` regularly while the page is visible, and at once when the page or the network returns. A page
 * with a hub needs this too, because a hub is just as quiet when the network or the database has failed as when
 * there is no news.
 */
export function pollWhileVisible(poll: () => Promise<unknown>, intervalMs: number): void {
  let isPolling = false;
  const run = () => {
    if (isPolling || document.hidden) return;
    isPolling = true;
    void poll().finally(() => (isPolling = false));
  };
  setInterval(run, intervalMs);
  onPageVisible(run);
  addEventListener('online', run);
}
