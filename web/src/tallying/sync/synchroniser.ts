import { estimateApiTime } from '../common/clock';
import type { ActorsDb, StoredCursor, StoredReader } from '../storage/database';
import { needsSnapshot } from '../snapshot/download';
import { syncCertificates, syncReader, syncWithoutLock, type SyncResult } from './sync';
import { loadCursor } from '../storage/cursors';
import { discardStaleCertificates, loadEpochState, observeEpoch } from './epoch';
import { applySnapshotErasures } from '../storage/erasure';
import { countPending } from './outbox';
import { SnapshotDownloader } from './snapshot-downloader';

const certificateSyncIntervalMs = 60_000;
/** The pages of changes that a phone reads before it prefers a new snapshot. A busy event fills two between syncs. */
const maxPagesWhileFollowing = 6;
/** After a pause of this length, one full page already suggests that a new snapshot is faster. */
const longPauseSeconds = 600;

/**
 * Brings a reader's data up to date. It starts from a snapshot, follows the scan log and the certificates feed from
 * there, and takes a new snapshot if it is far behind. Without a snapshot, it reads both from their beginning.
 */
export class Synchroniser {
  private readonly snapshots: SnapshotDownloader;
  private certificatesSyncedAt = Number.NEGATIVE_INFINITY;
  private isBehind = false;

  /** @param usesLocks False if Web Locks are unavailable. No other tab shares the database then. */
  constructor(
    private readonly usesLocks: boolean,
    onProgress: () => void,
  ) {
    this.snapshots = new SnapshotDownloader(usesLocks, onProgress);
  }

  get downloadProgress(): number | null {
    return this.snapshots.progress;
  }

  /** Makes the next run download the certificate changes, however recently it did so. */
  requestCertificates(): void {
    this.certificatesSyncedAt = Number.NEGATIVE_INFINITY;
  }

  /** Runs one round. If its result says `isBehind`, the next one should follow at once. */
  async run(db: ActorsDb, reader: StoredReader): Promise<SyncResult> {
    // A reader that only verifies never syncs scans, but polls its configuration.
    if (!reader.tally) await observeEpoch(db, reader, reader);
    const cursor = await loadCursor(db, reader.uuid);
    const { resend, staleSnapshot } = await loadEpochState(db, reader.uuid);
    if (staleSnapshot === cursor.snapshot?.id && staleSnapshot !== undefined) this.snapshots.skipPause();
    if ((this.isBehind || needsSnapshot(reader, cursor)) && this.snapshots.isAllowed(reader)) {
      // The download can take long on a slow network, so unsent scans go first.
      if (resend || (await countPending(db, reader.uuid)) > 0) await this.syncScans(db, reader, 1);
      if (await this.snapshots.download(db, reader)) this.requestCertificates();
    }
    if (await discardStaleCertificates(db, reader)) this.requestCertificates();
    const result = await this.follow(db, reader, getMaxPages(reader, cursor));
    this.isBehind = result.kind === 'synced' && result.isBehind === true;
    await applySnapshotErasures(db, reader);
    return result;
  }

  private async follow(db: ActorsDb, reader: StoredReader, maxPages: number): Promise<SyncResult> {
    const result = await this.syncScans(db, reader, maxPages);
    // The next connection may be brief, so it must bring the new tickets too.
    if (result.kind !== 'synced') this.requestCertificates();
    const isDue = performance.now() - this.certificatesSyncedAt >= certificateSyncIntervalMs;
    if (result.kind !== 'synced' || !isDue) return result;
    // Set the time first, so that a request during the download is not lost.
    this.certificatesSyncedAt = performance.now();
    let isCurrent = false;
    try {
      const reply = await syncCertificates(db, reader, { maxPages });
      isCurrent = reply.kind === 'refused' || (reply.kind === 'ok' && !reply.value.isBehind);
      if (isCurrent) return result;
      if (reply.kind === 'ok') return { ...result, isBehind: true };
      return reader.tally ? { ...result, unconfirmedCount: result.unconfirmedCount + 1 } : reply;
    } finally {
      if (!isCurrent) this.requestCertificates();
    }
  }

  private async syncScans(db: ActorsDb, reader: StoredReader, maxPages: number): Promise<SyncResult> {
    if (!reader.tally) return { kind: 'synced', unconfirmedCount: 0 };
    return (this.usesLocks ? syncReader : syncWithoutLock)(db, reader, maxPages);
  }
}

function getMaxPages(reader: StoredReader, { lastSync, certificatesAt }: StoredCursor): number {
  const syncedAt = (reader.tally ? lastSync : certificatesAt) ?? 0;
  return estimateApiTime(reader) - syncedAt > longPauseSeconds ? 1 : maxPagesWhileFollowing;
}
