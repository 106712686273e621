/**
 * Returns a function that runs `action` at once, but at most once per interval. Calls during an interval are
 * combined into one run at its end, so the last call is never lost.
 */
export function throttle(intervalMs: number, action: () => void): () => void {
  let isWaiting = false;
  let isRequested = false;

  function request(): void {
    isRequested = isWaiting;
    if (isWaiting) return;
    isWaiting = true;
    setTimeout(() => {
      isWaiting = false;
      if (isRequested) request();
    }, intervalMs);
    action();
  }

  return request;
}
