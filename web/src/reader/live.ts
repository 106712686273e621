import { backoffMs, type SyncResult } from '../shared/sync';

export type Link = 'online' | 'offline' | 'slow';

const silencesUntilDown = 2;
const downMs = 15_000;
/** Each scan has a synchronisation follow it, which finds out sooner. */
const lostMs = 10_000;

/** What is known of the way to the server: nobody at a door waits twice for an answer that does not come. */
export class LinkState {
  private silences = 0;
  private downUntil = 0;
  private current: Link = 'online';

  constructor(private readonly onChange: (link: Link) => void) {}

  get link(): Link {
    return navigator.onLine ? this.current : 'offline';
  }

  /** No use in asking now; synchronisation keeps trying meanwhile. */
  get isKnownToBeDown(): boolean {
    return !navigator.onLine || performance.now() < this.downUntil;
  }

  /** What became of a request. */
  note(result: SyncResult['kind'] | 'ok'): void {
    if (result === 'busy') return;
    if (result === 'offline') {
      this.downUntil = Math.max(this.downUntil, performance.now() + lostMs);
      this.current = 'offline';
    } else if (result === 'unknown') {
      if (++this.silences >= silencesUntilDown) this.downUntil = performance.now() + downMs;
      this.current = 'slow';
    } else {
      this.silences = 0;
      this.downUntil = 0;
      this.current = 'online';
    }
    this.onChange(this.link);
  }

  /** The browser says that the network came or went. */
  networkChanged(): void {
    if (navigator.onLine) this.downUntil = 0;
    this.onChange(this.link);
  }
}

const intervalMs = 30_000;
const refusedIntervalMs = 300_000;
const busyMs = 3_000;

/** One synchronisation at a time: at once when asked, else every 30 s, more rarely while it fails. */
export class SyncLoop {
  isRunning = false;
  private again = false;
  private failures = 0;
  private timer = 0;

  constructor(
    private readonly run: () => Promise<SyncResult>,
    /** Gives the result when one ended. */
    private readonly onChange: (result: SyncResult | null) => void,
  ) {}

  request(): void {
    if (this.isRunning) {
      this.again = true;
      return;
    }
    self.clearTimeout(this.timer);
    void this.cycle();
  }

  private async cycle(): Promise<void> {
    this.isRunning = true;
    this.onChange(null);
    let result: SyncResult;
    try {
      result = await this.run();
    } catch (error) {
      // a storage that fails now may work again: the loop must outlive it
      console.error(error);
      result = { kind: 'unknown', retryAfterSeconds: null };
    }
    this.isRunning = false;
    const failed = result.kind === 'offline' || result.kind === 'unknown';
    this.failures = failed ? this.failures + 1 : 0;
    this.onChange(result);
    const runAgain = this.again && !failed;
    this.again = false;
    if (runAgain) void this.cycle();
    else this.timer = self.setTimeout(() => this.request(), this.delayAfter(result));
  }

  private delayAfter(result: SyncResult): number {
    switch (result.kind) {
      case 'busy':
        return busyMs;
      case 'refused':
        return refusedIntervalMs;
      case 'synced':
        return result.unconfirmed > 0 ? backoffMs(2) : intervalMs;
      case 'offline':
        return backoffMs(this.failures);
      case 'unknown':
        return Math.max(backoffMs(this.failures), (result.retryAfterSeconds ?? 0) * 1000);
    }
  }
}
