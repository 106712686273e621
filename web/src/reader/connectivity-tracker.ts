import type { SyncResult } from '../shared/sync';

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
