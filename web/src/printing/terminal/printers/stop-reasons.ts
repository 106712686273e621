/**
 * Maps IPP's `printer-state-reasons` (RFC 8011, 5.4.12) to the reason shown to the user. The first match wins.
 *
 * The suffixes `-report`, `-warning` and `-error` should give the severity, but printers also use the first
 * two for a jam or an open cover, so the suffix is ignored. The exception is `media-empty-report`, which can
 * mean that only one of several trays is empty.
 */
const stopReasonsByAlert: readonly (readonly [RegExp, string])[] = [
  [/^media-jam/, 'paper-jam'],
  [/^(cover|door|interlock)-open/, 'cover-open'],
  [/^(media-needed|media-empty(?!-report)|input-tray-missing(?!-report))/, 'paper-out'],
  [/^(toner|marker-supply|marker-ink|developer)-empty/, 'toner-out'],
  [/^output-area-full/, 'output-full'],
  [/^(offline|paused|shutdown|timed-out)/, 'offline'],
  [/^(marker-waste-full|output-tray-missing)|-error$/, 'printer-error'],
];

/** Returns why the printer has stopped, or null if it has not. */
export function findStopReason(alerts: readonly string[]): string | null {
  return stopReasonsByAlert.find(([pattern]) => alerts.some((alert) => pattern.test(alert)))?.[1] ?? null;
}
