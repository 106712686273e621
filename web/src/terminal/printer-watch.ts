import { PrintFailure } from './printer';

declare global {
  interface Window {
    /** Called by deploy/kiosk/actors-kiosk every few seconds, without arguments where it knows of no printer. */
    actorsMachine?: (alerts?: string, waiting?: number, newest?: number) => 'reboot' | '';
  }
}

/**
 * What CUPS calls the troubles that people can do something about. Its endings say little: what stops a printer for good
 * comes with `-report`, as mere notes do; warnings alone let it go on. An empty tray may be one of several.
 */
const reasons: readonly (readonly [RegExp, string])[] = [
  [/^(offline|paused|shutdown|timed-out)/, 'offline'],
  [/^media-jam/, 'paper-jam'],
  [/^(media-needed|media-empty(-error)?$)/, 'paper-out'],
  [/^(toner|marker-supply|marker-ink)-empty/, 'toner-out'],
  [/^(cover|door|interlock)-open/, 'cover-open'],
];

/** Why a printer stands, by the alerts of `lpstat -l -p`; null when it does not. */
export function reasonOf(alerts: string): string | null {
  const serious = alerts.split(/[\s,]+/).filter((alert) => !alert.endsWith('-warning'));
  return reasons.find(([pattern]) => serious.some((alert) => pattern.test(alert)))?.[1] ?? null;
}

/** After so much news without a new job the printer has refused it. */
const newsUntilRefused = 8;
const launcherPatienceMs = 30_000;
/** A page that was just loaded has not heard of its launcher yet. */
const launcherStartMs = 10_000;

/**
 * The printer behind the browser, of which only the launcher in deploy/kiosk knows. Where there is none, what the browser
 * has passed on counts as printed.
 */
export class PrinterWatch {
  reason: string | null = null;
  /** The number of the newest job that the printer was given; null while nobody tells. */
  newest: number | null = null;
  private onNews: ((waiting: number) => void) | null = null;
  private silentFrom = performance.now() + launcherStartMs;

  constructor(private readonly onReason: (reason: string | null) => void) {}

  /**
   * @param alerts what CUPS says of the printer.
   * @param waiting how many jobs it has not finished.
   * @param newest the number of the newest one.
   */
  update(alerts: string, waiting: number, newest: number): void {
    this.newest = newest;
    this.silentFrom = performance.now() + launcherPatienceMs;
    // CUPS hears of its printer while it prints: what it says of an idle one is old
    const reason = waiting > 0 ? reasonOf(alerts) : null;
    if (reason !== this.reason) {
      this.reason = reason;
      this.onReason(reason);
    }
    this.onNews?.(waiting);
  }

  /**
   * Ends when all that the printer was given has come out; fails when it has taken nothing.
   * @param before the newest job before; null when nobody had told.
   */
  async finished(before: number | null): Promise<void> {
    // the first news may be older than the job in the printer's queue
    for (let quiet = 0; quiet < 2 || (before !== null && this.newest === before);) {
      const waiting = await this.news();
      if (waiting === null) return;
      quiet = waiting === 0 ? quiet + 1 : 0;
      if (quiet === newsUntilRefused) throw new PrintFailure('not-taken');
    }
  }

  /** The next news; null when there is nobody who tells any. */
  private news(): Promise<number | null> {
    const left = this.silentFrom - performance.now();
    if (left <= 0) return Promise.resolve(null);
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(null), left);
      this.onNews = (waiting) => {
        clearTimeout(timer);
        this.onNews = null;
        resolve(waiting);
      };
    });
  }
}
