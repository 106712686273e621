/** Mail scanners run a page's scripts too, but they rarely touch it or keep it open for this long. */
const dwellMs = 8_000;
const reportIntervalMs = 15_000;

/** Calls `report` regularly once a person is on the page, and `leave` when the page is closed. */
export function trackVisit(report: () => void, leave: () => void): void {
  let hasArrived = false;
  const arrive = () => {
    if (hasArrived || document.hidden) return;
    hasArrived = true;
    clearInterval(dwellTimer);
    report();
    setInterval(report, reportIntervalMs);
    addEventListener('pageshow', report);
    addEventListener('pagehide', leave);
  };
  const dwellTimer = setInterval(arrive, dwellMs);
  for (const type of ['pointerdown', 'pointermove', 'keydown']) addEventListener(type, arrive);
}

/** Returns 32 hexadecimal digits. `crypto.randomUUID` would need HTTPS. */
export const createVisitId = (): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(32)), (byte) => (byte % 16).toString(16)).join('');
