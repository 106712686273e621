import { getBackoffMs, type SyncResult } from '../shared/sync';

export type Connectivity = 'online' | 'offline' | 'slow';

const timeoutsBeforeSkippingApi = 2;
/** After repeated timeouts, scans are decided locally for this long without calling the API. */
const skipAfterTimeoutsMs = 15_000;
/** After a network error, scans are decided locally for this long, or until a sync succeeds. */
const skipAfterNetworkErrorMs = 10_000;

/** Tracks API connectivity as a circuit breaker, so that scans do not wait for repeated timeouts. */
export class ConnectivityTracker {
  private timeouts = 0;
  private downUntil = 0;
  private current: Connectivity = 'online';

  constructor(private readonly onChange: (link: Connectivity) => void) {}

  get status(): Connectivity {
    return navigator.onLine ? this.current : 'offline';
  }

  /** Whether to decide scans locally without calling the API. Background syncs continue to try the API. */
  get isKnownToBeDown(): boolean {
    return !navigator.onLine || performance.now() < this.downUntil;
  }

  /** Records the result of a request. */
  record(result: SyncResult['kind'] | 'ok'): void {
    if (result === 'busy') return;
    if (result === 'offline') {
      this.downUntil = Math.max(this.downUntil, performance.now() + skipAfterNetworkErrorMs);
      this.current = 'offline';
    } else if (result === 'unknown') {
      this.timeouts++;
      if (this.timeouts >= timeoutsBeforeSkippingApi)
        this.downUntil = performance.now() + skipAfterTimeoutsMs;
      this.current = 'slow';
    } else {
      this.timeouts = 0;
      this.downUntil = 0;
      this.current = 'online';
    }
    this.onChange(this.status);
  }

  /** Handles the browser's online and offline events. */
  handleNetworkChange(): void {
    if (navigator.onLine) this.downUntil = 0;
    this.onChange(this.status);
  }
}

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
