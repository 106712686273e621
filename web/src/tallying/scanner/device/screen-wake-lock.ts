import { onPageVisible, onUserGesture } from '../../../shared/browser/page-events';

/**
 * Keeps the screen on. Browsers release the lock when the page is hidden, and WebKit grants it only inside a
 * user gesture. A lock that was released or refused is therefore requested again at the next tap.
 */
export class ScreenWakeLock {
  private isWanted = false;
  private sentinel: WakeLockSentinel | null = null;
  private pendingRequest: Promise<void> | null = null;

  constructor() {
    onUserGesture(() => void this.requestIfNeeded());
    onPageVisible(() => void this.requestIfNeeded());
  }

  /** Keeps the screen on until `release`. Call it before any `await`. Returns whether the lock was granted. */
  async acquire(): Promise<boolean> {
    this.isWanted = true;
    await this.requestIfNeeded();
    return this.isHeld;
  }

  release(): void {
    this.isWanted = false;
    this.sentinel?.release().catch(console.warn);
    this.sentinel = null;
  }

  private get isHeld(): boolean {
    return this.sentinel !== null && !this.sentinel.released;
  }

  private async requestIfNeeded(): Promise<void> {
    if (!this.isWanted || this.isHeld) return;
    this.pendingRequest ??= this.request().finally(() => (this.pendingRequest = null));
    await this.pendingRequest;
  }

  private async request(): Promise<void> {
    try {
      this.sentinel = (await navigator.wakeLock?.request('screen')) ?? null;
      if (!this.isWanted) this.release();
    } catch {
      // The lock is refused outside a gesture and on low battery. Scanning works without it.
    }
  }
}
