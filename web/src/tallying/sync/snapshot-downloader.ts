import type { ActorsDb, StoredReader } from '../storage/database';
import { downloadSnapshot } from '../snapshot/download';
import { getBackoffMs } from './sync';
import { getEntryLimit } from '../storage/cursors';

/** The shortest time between two downloads. A phone that falls behind sooner follows the log instead. */
const minIntervalMs = 60_000;

/** Returns a text that changes with the settings that a snapshot depends on. */
const describeSettings = (reader: StoredReader): string => `${reader.snapshotKind} ${getEntryLimit(reader)}`;

/** Downloads a reader's snapshots one at a time, with a pause after each attempt. */
export class SnapshotDownloader {
  /** The stored fraction of the running download, or null if none is running. */
  progress: number | null = null;
  private failureCount = 0;
  private retryAt = Number.NEGATIVE_INFINITY;
  private storedAt = Number.NEGATIVE_INFINITY;
  private storedSettings = '';

  /**
   * @param usesLock False if Web Locks are unavailable. No other tab shares the database then.
   */
  constructor(
    private readonly usesLock: boolean,
    private readonly onProgress: () => void,
  ) {}

  /** Returns whether a download may start now. A change of the settings does not wait for the pause. */
  isAllowed(reader: StoredReader): boolean {
    const now = performance.now();
    const isRested = now >= this.storedAt + minIntervalMs || describeSettings(reader) !== this.storedSettings;
    return now >= this.retryAt && isRested;
  }

  /** Ends the pause after a successful download. The backoff after a failed one still applies. */
  skipPause(): void {
    this.storedAt = Number.NEGATIVE_INFINITY;
  }

  /** Returns whether a new snapshot is now current. */
  async download(db: ActorsDb, reader: StoredReader): Promise<boolean> {
    if (!this.usesLock) return this.downloadWithoutLock(db, reader);
    return navigator.locks.request(`actors-snapshot-${reader.uuid}`, { ifAvailable: true }, (lock) =>
      lock ? this.downloadWithoutLock(db, reader) : false,
    );
  }

  private async downloadWithoutLock(db: ActorsDb, reader: StoredReader): Promise<boolean> {
    this.setProgress(0);
    const result = await downloadSnapshot(db, reader, (fraction) => this.setProgress(fraction)).catch(
      (error: unknown) => {
        // The storage may be too full for a snapshot. Scans must still sync.
        console.error(error);
        return 'failed' as const;
      },
    );
    if (result === 'failed') this.retryAt = performance.now() + getBackoffMs(++this.failureCount);
    if (result === 'stored') {
      this.failureCount = 0;
      this.storedAt = performance.now();
      this.storedSettings = describeSettings(reader);
    }
    this.setProgress(null);
    return result === 'stored';
  }

  private setProgress(progress: number | null): void {
    const getTenths = (fraction: number | null) => (fraction === null ? null : Math.floor(fraction * 10));
    const isVisibleChange = getTenths(progress) !== getTenths(this.progress);
    this.progress = progress;
    if (isVisibleChange) this.onProgress();
  }
}
