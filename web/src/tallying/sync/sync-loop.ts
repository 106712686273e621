import { getBackoffMs, type SyncResult } from './sync';

const syncIntervalMs = 30_000;
/**
 * The backoff stops growing at about the sync interval. After a long outage, the phone may hold scans that the database
 * has lost, and must find out within a minute.
 */
const maxBackoffSteps = 5;
/** The delay before the next sync after the API has rejected one. */
const delayAfterRejectionMs = 300_000;
/** The delay before the next sync if another tab or the service worker was already syncing. */
const delayWhenBusyMs = 3_000;

/** Runs one sync at a time, on request or every 30 seconds, with backoff after failures. */
export class SyncLoop {
  isRunning = false;
  private isRerunRequested = false;
  private failureCount = 0;
  private nextSyncTimer = 0;

  constructor(
    private readonly sync: () => Promise<SyncResult>,
    /** Called with the result when a sync ends, and with null when it starts or fails on this device. */
    private readonly onChange: (result: SyncResult | null) => void,
  ) {}

  requestSync(): void {
    if (this.isRunning) {
      this.isRerunRequested = true;
      return;
    }
    self.clearTimeout(this.nextSyncTimer);
    void this.runOnce();
  }

  private async runOnce(): Promise<void> {
    this.isRunning = true;
    this.onChange(null);
    let result: SyncResult;
    let isDeviceFault = false;
    try {
      result = await this.sync();
    } catch (error) {
      // Storage failures may be transient, so keep the loop running.
      console.error(error);
      isDeviceFault = true;
      result = { kind: 'unknown', retryAfterSeconds: null };
    }
    this.isRunning = false;
    const failed = result.kind === 'offline' || result.kind === 'unknown';
    this.failureCount = failed ? Math.min(this.failureCount + 1, maxBackoffSteps) : 0;
    this.onChange(isDeviceFault ? null : result);
    const runAgain = this.isRerunRequested && !failed;
    this.isRerunRequested = false;
    if (runAgain) void this.runOnce();
    else this.nextSyncTimer = self.setTimeout(() => this.requestSync(), this.getNextDelayMs(result));
  }

  private getNextDelayMs(result: SyncResult): number {
    switch (result.kind) {
      case 'busy':
        return delayWhenBusyMs;
      case 'refused':
        return delayAfterRejectionMs;
      case 'synced':
        if (result.isBehind) return 0;
        return result.unconfirmedCount > 0 ? getBackoffMs(2) : syncIntervalMs;
      case 'offline':
        return getBackoffMs(this.failureCount);
      case 'unknown':
        return Math.max(getBackoffMs(this.failureCount), (result.retryAfterSeconds ?? 0) * 1000);
    }
  }
}
