import { getBackoffMs, type SyncResult } from '../shared/sync';

const intervalMs = 30_000;
const refusedIntervalMs = 300_000;
const busyRetryMs = 3_000;

/** Runs one sync at a time, on request or every 30 seconds, with backoff after failures. */
export class SyncLoop {
  isRunning = false;
  private isRerunRequested = false;
  private failures = 0;
  private timer = 0;

  constructor(
    private readonly run: () => Promise<SyncResult>,
    /** Called with null when a sync starts, and with the result when it ends. */
    private readonly onChange: (result: SyncResult | null) => void,
  ) {}

  request(): void {
    if (this.isRunning) {
      this.isRerunRequested = true;
      return;
    }
    self.clearTimeout(this.timer);
    void this.runOnce();
  }

  private async runOnce(): Promise<void> {
    this.isRunning = true;
    this.onChange(null);
    let result: SyncResult;
    try {
      result = await this.run();
    } catch (error) {
      // Storage failures may be transient, so keep the loop running.
      console.error(error);
      result = { kind: 'unknown', retryAfterSeconds: null };
    }
    this.isRunning = false;
    const failed = result.kind === 'offline' || result.kind === 'unknown';
    this.failures = failed ? this.failures + 1 : 0;
    this.onChange(result);
    const runAgain = this.isRerunRequested && !failed;
    this.isRerunRequested = false;
    if (runAgain) void this.runOnce();
    else this.timer = self.setTimeout(() => this.request(), this.getNextDelayMs(result));
  }

  private getNextDelayMs(result: SyncResult): number {
    switch (result.kind) {
      case 'busy':
        return busyRetryMs;
      case 'refused':
        return refusedIntervalMs;
      case 'synced':
        return result.unconfirmed > 0 ? getBackoffMs(2) : intervalMs;
      case 'offline':
        return getBackoffMs(this.failures);
      case 'unknown':
        return Math.max(getBackoffMs(this.failures), (result.retryAfterSeconds ?? 0) * 1000);
    }
  }
}
