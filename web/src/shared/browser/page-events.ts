/**
 * Calls the listener synchronously inside every tap, click and key press, where browsers allow sound and wake
 * locks. `pointerdown` would not do, because a touch counts as a gesture only when it ends.
 */
export function onUserGesture(listener: () => void): void {
  for (const type of ['touchend', 'click', 'keydown'])
    document.addEventListener(type, listener, { capture: true, passive: true });
}

/** Calls the listener each time the page becomes visible again, such as after a call or the lock screen. */
export function onPageVisible(listener: () => void): void {
  document.addEventListener('visibilitychange', () => {
    if (!document.hidden) listener();
  });
}
