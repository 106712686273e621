/** How long a public page that is not used keeps what it knows of its visitor. */
export const maxIdleMinutes = 5;
export const maxIdleMs = maxIdleMinutes * 60_000;

const checkIntervalMs = 1_000;
const inputEvents = ['pointerdown', 'pointermove', 'click', 'keydown', 'wheel', 'input', 'drop'];

/**
 * Returns the time since `activeAt`. It uses the date, because timers stand still while a computer sleeps. A clock
 * that was set back counts too, so that it cannot prolong a visit.
 */
export const getIdleMs = (activeAt: number): number => Math.abs(Date.now() - activeAt);

/**
 * Calls `check` every second, and whenever the page may have been frozen. An input calls `check` before `onInput`,
 * so that the next person's first key press does not count as the last person's.
 */
export function watchIdleness(check: () => void, onInput: (event: Event) => void): void {
  setInterval(check, checkIntervalMs);
  for (const type of ['pageshow', 'visibilitychange', 'focus', 'storage']) addEventListener(type, check);
  const listener = (event: Event) => {
    check();
    onInput(event);
  };
  for (const type of inputEvents) addEventListener(type, listener, { capture: true, passive: true });
}
