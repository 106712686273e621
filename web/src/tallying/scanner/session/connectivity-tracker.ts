import { isResponseOverdue } from '../../api/request';
import type { SyncResult } from '../../sync/sync';

/** Whether the API is reachable. `slow` means that a response is overdue, or that the last one was unusable. */
export type Connectivity = 'online' | 'offline' | 'slow';

/** After this many timeouts in a row, scans are decided locally until the API answers a background request. */
const timeoutsBeforeSkippingApi = 2;
/** After a network error, scans are decided locally for this long, or until a sync succeeds. */
const skipAfterNetworkErrorMs = 10_000;

/**
 * Tracks whether the API is reachable. After failures, scans skip the API, so that the operator
 * does not wait for a timeout on every scan.
 */
export class ConnectivityTracker {
  /** Whether the API answered the last sync without storing its scans. Questions are still sent to it. */
  hasUnstoredScans = false;
  private timeoutCount = 0;
  private skipApiUntil = 0;
  private lastStatus: Connectivity = 'online';

  constructor(private readonly onChange: (status: Connectivity) => void) {}

  get status(): Connectivity {
    if (!navigator.onLine) return 'offline';
    const isWaiting = isResponseOverdue() || this.hasUnstoredScans;
    return this.lastStatus === 'online' && isWaiting ? 'slow' : this.lastStatus;
  }

  /** Whether to decide scans locally without calling the API. Background syncs continue to try the API. */
  get isKnownToBeDown(): boolean {
    const isSilent = this.timeoutCount >= timeoutsBeforeSkippingApi;
    return !navigator.onLine || isSilent || performance.now() < this.skipApiUntil;
  }

  recordResult(result: SyncResult['kind'] | 'ok'): void {
    if (result === 'busy') return;
    if (result === 'offline') {
      this.skipApiUntil = Math.max(this.skipApiUntil, performance.now() + skipAfterNetworkErrorMs);
      this.lastStatus = 'offline';
    } else if (result === 'unknown') {
      this.timeoutCount++;
      this.lastStatus = 'slow';
    } else {
      if (this.lastStatus === 'online') return;
      this.timeoutCount = 0;
      this.skipApiUntil = 0;
      this.lastStatus = 'online';
    }
    this.onChange(this.status);
  }

  /** Skips the API at once, because an attendee has already waited for the whole timeout. */
  recordUnansweredQuestion(): void {
    this.timeoutCount = timeoutsBeforeSkippingApi;
    this.recordResult('unknown');
  }

  /** Handles the browser's online and offline events. */
  handleNetworkChange(): void {
    if (navigator.onLine) this.skipApiUntil = 0;
    this.onChange(this.status);
  }
}
