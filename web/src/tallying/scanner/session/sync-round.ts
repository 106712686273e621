import { fetchReaderConfiguration } from '../../api/configuration-requests';
import { loadCursor } from '../../storage/cursors';
import { checkRoom, openDatabase } from '../../storage/database';
import { isStorageFull } from '../../storage/database-connection';
import { removeObsoleteNames } from '../../storage/erasure';
import { findLinkEnd } from '../../storage/link-end';
import { deleteOldData, deletePastSessions } from '../../storage/retention';
import { loadEpochState } from '../../sync/epoch';
import type { SyncResult } from '../../sync/sync';
import type { Synchroniser } from '../../sync/synchroniser';
import { isClockDoubt } from './device-clock';
import type { EarlierLinks } from './earlier-links';
import type { ReaderConfiguration } from './reader-configuration';
import type { SessionContext } from './session-context';

const pruneIntervalMs = 3_600_000;
/** The configuration lists only the nearby sessions, so it ages even if nothing is changed. */
const maxConfigurationAgeSeconds = 3_600;

/**
 * The work of one round of the `SyncLoop`. Around the `Synchroniser`, it recovers from a full storage, refreshes an
 * outdated configuration, uploads the scans of earlier links and deletes old data.
 */
export class SyncRound {
  /** Whether a write has failed for lack of space, and no sync has found room since. */
  isStorageFull = false;
  private prunedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly session: SessionContext,
    private readonly configuration: ReaderConfiguration,
    private readonly synchroniser: Synchroniser,
    private readonly earlierLinks: EarlierLinks,
  ) {}

  async run(): Promise<SyncResult> {
    try {
      const wasFull = this.isStorageFull;
      if (wasFull) {
        await checkRoom(await openDatabase());
        this.synchroniser.requestCertificates();
      }
      const result = await this.syncAndPrune();
      if (wasFull) {
        this.isStorageFull = false;
        // The last configuration may not have been stored.
        this.configuration.needsRefresh = true;
      }
      return result;
    } catch (error) {
      if (!isStorageFull(error)) throw error;
      this.isStorageFull = true;
      return this.uploadWithoutSaving();
    }
  }

  private async uploadWithoutSaving(): Promise<SyncResult> {
    const { tally } = this.session.reader;
    const reply = tally
      ? await this.session.evaluator.unsavedScans.upload(await openDatabase())
      : await fetchReaderConfiguration(this.session.reader.uuid);
    if (reply.kind !== 'ok') return reply;
    if (this.configuration.needsRefresh) await this.configuration.refresh();
    // The count makes the next sync follow within seconds, to look for room again.
    return { kind: 'synced', unconfirmedCount: 1 };
  }

  private async syncAndPrune(): Promise<SyncResult> {
    const result = await this.syncScansAndCertificates();
    const isApiReachable = result.kind === 'synced' || result.kind === 'refused';
    if (isApiReachable) await this.earlierLinks.upload(await openDatabase());
    // Delete data only while the API is reachable, which is when it can be downloaded again if needed.
    // A wrong clock would make recent data look old.
    if (
      isApiReachable &&
      !isClockDoubt(this.session.clockState) &&
      performance.now() - this.prunedAt >= pruneIntervalMs
    ) {
      this.prunedAt = performance.now();
      await deleteOldData(await openDatabase(), this.session.now);
      await deletePastSessions(await openDatabase(), this.session.reader);
    }
    return result;
  }

  private async syncScansAndCertificates(): Promise<SyncResult> {
    await this.session.correctForClockJump();
    const db = await openDatabase();
    await this.session.evaluator.unsavedScans.moveTo(db);
    await this.session.evaluator.interruptedScan.undoIfStored(db);
    if (this.session.now >= (this.session.reader.linkEnd?.at ?? Infinity)) {
      // The end may have moved, so ask before the names are removed. A door that is still running uploads first,
      // because the API would reject its link without the scans that keep it open.
      const hasEnded = this.session.now >= ((await findLinkEnd(db, this.session.reader)) ?? Infinity);
      if (hasEnded && !this.session.isApiDown && !this.configuration.rejection)
        await this.configuration.refresh();
      this.configuration.needsRefresh = true;
    }
    // A full disk must not keep scans from being uploaded.
    await removeObsoleteNames(db, isClockDoubt(this.session.clockState)).catch(console.error);
    const result = await this.synchroniser.run(db, this.session.reader);
    const { snapshot } = await loadCursor(db, this.session.reader.uuid);
    // The snapshot may be newer than the configuration, if the notification of a change was lost.
    if (snapshot && snapshot.kind !== this.session.reader.snapshotKind)
      this.configuration.needsRefresh = true;
    // The database may have lost changes to the rules and keys too.
    const { id: epoch } = await loadEpochState(db, this.session.reader.uuid);
    if (epoch !== undefined && epoch !== this.session.reader.epoch) this.configuration.needsRefresh = true;
    if (Date.now() / 1000 - this.session.reader.openedAt > maxConfigurationAgeSeconds)
      this.configuration.needsRefresh = true;
    // A reader that only verifies has no hub connection, so it polls for changes of the rules.
    if (result.kind === 'synced' && (this.configuration.needsRefresh || !this.session.reader.tally)) {
      await this.configuration.refresh();
    }
    return result;
  }
}
