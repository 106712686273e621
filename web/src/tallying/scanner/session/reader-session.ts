import { broadcastDatabaseChange, onDatabaseChanged } from '../../common/worker-bridge';
import { estimateApiTime } from '../../common/clock';
import {
  checkRoom,
  openDatabase,
  runWithDatabase,
  type Direction,
  type StoredCertificate,
  type StoredReader,
  type TallyRecord,
} from '../../storage/database';
import { ignoreFullStorage, isStorageFull } from '../../storage/database-connection';
import { toHex } from '../../../shared/text/hex';
import { ReconnectingHub } from '../../../shared/network/hub';
import { hasScansToRelay } from '../../peers/relay';
import {
  fetchCertificateByBarcode,
  fetchCertificateByQrCode,
  fetchCertificateByShortCode,
  fetchReaderConfiguration,
  fetchReadersLastSeen,
  fetchCertificateMetadata,
  isLinkRejection,
  parseCounters,
  parseEventReply,
  protocolVersion,
  toUploadedEvent,
  type EventReply,
  type ApiFailure,
  type ReaderLastSeen,
  type ApiReply,
  type FullSession,
} from '../../api/reader-api';
import { yieldToScans } from '../../common/scan-priority';
import { loadSnapshot } from '../../snapshot/storage';
import { getBackoffMs, syncCertificates, sendQuestion, type SyncResult } from '../../sync/sync';
import { findCertificate } from '../../storage/certificates';
import { loadOccupancy, saveCounters } from '../../storage/counters';
import { isIncomplete, loadCursor } from '../../storage/cursors';
import { loadEpochState } from '../../sync/epoch';
import { removeObsoleteNames, saveConfigurationReply } from '../../storage/erasure';
import { findLinkEnd } from '../../storage/link-end';
import { listNewestScans, listOtherReaders, type OtherReader } from '../../storage/other-readers';
import { countPending, saveClockOffset } from '../../sync/outbox';
import { countOpenQuestions } from '../../scans/questions';
import { isOwn } from '../../scans/readers';
import { listRecentScans, type RecentScan } from '../../scans/recent-scans';
import { deleteOldData, deletePastSessions } from '../../storage/retention';
import { applyPush } from '../../sync/scan-log';
import { recordResolve, recordUndo } from '../../scans/scans';
import { exceedsUndoLimit } from '../../scans/undo-limit';
import {
  recordCancellation,
  recordWalkIn,
  uploadWalkIns,
  type WalkInDetails,
} from '../../scans/walk-ins';
import { AttendeeSearch } from '../desk/attendee-search';
import { ConnectivityTracker } from './connectivity-tracker';
import { DeviceClock, isClockDoubt, type ClockState } from './device-clock';
import { EarlierLinks } from './earlier-links';
import { ScanEvaluator } from '../evaluation/scan-evaluator';
import type { BarcodeProblem, ShortCodeProblem } from '../evaluation/scan-result';
import { isInMemory } from '../device/storage';
import { SyncLoop } from '../../sync/sync-loop';
import { Synchroniser } from '../../sync/synchroniser';
import { throttle } from './throttle';
import { chooseZone, restoreZone } from './zone-choice';

export type SessionStatus = Awaited<ReturnType<ReaderSession['loadStatus']>>;

// How long to wait for SignalR's response before sending a scan again over HTTP. The wait is short, because a
// dead connection gives no error. Sending twice is safe: both requests have the same event ID.
const hubTimeoutMs = 800;
const httpTimeoutMs = 2_000;
/** How long a refusal waits for the newest rules and certificates. */
const refreshTimeoutMs = 1_500;
const newTicketsIntervalMs = 4_000;
const pruneIntervalMs = 3_600_000;
/** The configuration lists only the nearby sessions, so it ages even if nothing is changed. */
const maxConfigurationAgeSeconds = 3_600;

/**
 * Holds the state of an open reader: its storage, API connection and scan evaluation. Does not access the
 * DOM.
 */
export class ReaderSession {
  readonly evaluator = new ScanEvaluator(this);
  readonly search = new AttendeeSearch(this);
  readonly connectivity: ConnectivityTracker;
  readonly syncLoop: SyncLoop;
  /** The walk-ins that were added since the page was opened, by certificate. */
  private readonly addedWalkIns = new Map<string, WalkInDetails>();
  /** Downloads new tickets ahead of the regular sync, so that the search finds another door's walk-in. */
  readonly requestNewTickets = throttle(newTicketsIntervalMs, () => {
    // Leave a failing API to the sync loop's backoff.
    if (this.connectivity.status !== 'online' || this.readerRejection) return;
    this.synchroniser.requestCertificates();
    this.syncLoop.requestSync();
  });
  /** The direction that the operator selected. Used only if the reader scans both entries and exits. */
  selectedDirection: Direction = 'entry';
  /** The error with which the API last rejected this reader, or null if the API accepts the reader. */
  readerRejection: Extract<ApiFailure, { kind: 'refused' }> | null = null;
  /** Whether a write has failed for lack of space, and no sync has found room since. */
  isStorageFull = false;
  /** The session that the last walk-in overbooked, or null. */
  fullSession: FullSession | null = null;
  /** The links to other phones, or null until `DoorsView`, which is loaded lazily, sets this field. */
  doors: { readonly areAllReachable: boolean } | null = null;
  private readonly hub: ReconnectingHub;
  private readonly synchroniser: Synchroniser;
  private readonly clock: DeviceClock;
  private readonly earlierLinks = new EarlierLinks(() => this.reader);
  private pendingClockCorrection: Promise<unknown> = Promise.resolve();
  private needsConfigurationRefresh = false;
  private isHubConnected = false;
  private prunedAt = Number.NEGATIVE_INFINITY;

  constructor(
    public reader: StoredReader,
    private readonly onChange: () => void,
    onDownloadProgress: () => void = onChange,
  ) {
    this.clock = new DeviceClock(reader);
    this.reader = this.clock.dropObsoleteOffset(restoreZone(reader));
    this.connectivity = new ConnectivityTracker(onChange);
    // Web Locks are unavailable when storage is blocked.
    this.synchroniser = new Synchroniser(!isInMemory, onDownloadProgress);
    this.syncLoop = new SyncLoop(
      () => this.synchronise(),
      (result) => this.onSyncStateChanged(result),
    );
    // Hub messages are lost while disconnected, so sync whenever the connection state changes.
    this.hub = new ReconnectingHub(
      `/hubs/readers?reader=${reader.uuid}&protocol=${protocolVersion}`,
      {
        Events: (message) => this.handleEventsMessage(message),
        Counters: (message) => this.handleCountersMessage(message),
        Conflict: () => this.syncLoop.requestSync(),
        Configuration: () => this.handleConfigurationChange(),
      },
      (connected) => {
        if (connected) this.connectivity.recordResult('ok');
        // A change of the rules is announced only over the hub, so it is missed until the connection is up.
        this.needsConfigurationRefresh = true;
        if (connected !== this.isHubConnected) this.syncLoop.requestSync();
        this.isHubConnected = connected;
      },
      { getRetryDelayMs: getBackoffMs },
    );
    onDatabaseChanged(onChange);
  }

  /** The direction of the next scan. */
  get direction(): Direction {
    const { direction } = this.reader;
    return direction === 'both' ? this.selectedDirection : direction;
  }

  /** The estimated API time, in Unix seconds. */
  get now(): number {
    return estimateApiTime(this.reader);
  }

  /** The progress of a large download, from 0 to 1, or null if none is running. */
  get downloadProgress(): number | null {
    return this.synchroniser.downloadProgress;
  }

  get isApiDown(): boolean {
    return this.connectivity.isKnownToBeDown;
  }

  get clockState(): ClockState {
    return this.clock.getState(this.reader);
  }

  /** Whether a full storage or a wrong clock keeps this device from knowing who is present or may enter. */
  get hasDeviceFault(): boolean {
    return this.isStorageFull || isClockDoubt(this.clockState);
  }

  /**
   * Returns the time from which this device stops scanning, or null. A doubtful clock does not end a link that has no
   * end of its own, because the door may be running. The operator is asked to confirm the date instead.
   */
  async findEnd(): Promise<number | null> {
    const { reader } = this;
    if (!reader.linkEnd || isClockDoubt(this.clockState)) return reader.validityEnd;
    return this.now < reader.linkEnd.at
      ? reader.linkEnd.at
      : runWithDatabase((db) => findLinkEnd(db, reader));
  }

  confirmClock(): void {
    this.clock.confirm(this.reader);
    // The link may have ended by that date. The sync then deletes its snapshot.
    this.syncLoop.requestSync();
    this.onChange();
  }

  handleFullStorage(): void {
    if (this.isStorageFull) return;
    this.isStorageFull = true;
    this.onChange();
  }

  switchZone(zone: string): void {
    this.reader = chooseZone(this.reader, zone);
    this.onChange();
  }

  /** Loads the snapshot into memory, so that the first scan does not have to wait for it. */
  async preloadSnapshot(): Promise<void> {
    await loadSnapshot(await openDatabase(), this.reader);
  }

  /** Detects a jump of the device clock and waits until `now` has been corrected for it. */
  async correctForClockJump(): Promise<void> {
    const jump = this.clock.jumps.takeJumpSeconds();
    if (jump !== 0) this.pendingClockCorrection = this.handleClockJump(jump).catch(console.error);
    await this.pendingClockCorrection;
  }

  start(): void {
    if (this.reader.tally) void this.hub.start();
    this.syncLoop.requestSync();
  }

  /** Reconnects and syncs. Called when the network may have returned. */
  reconnectAndSync(): void {
    this.connectivity.handleNetworkChange();
    this.start();
  }

  /**
   * Returns the sync state, the number of unsent scans and the occupancy. The occupancy also counts the scans
   * that have not reached the API yet. `pending` counts this reader's outbox, and `unsent` all that this device has
   * yet to send for the campaign.
   */
  async loadStatus() {
    const db = await openDatabase();
    const [cursor, pending, openQuestions, occupancy, earlierLinks] = await Promise.all([
      loadCursor(db, this.reader.uuid),
      countPending(db, this.reader.uuid),
      countOpenQuestions(db, this.reader.uuid),
      loadOccupancy(db, this.reader, this.now),
      this.earlierLinks.listWithUnsentScans(db),
    ]);
    const ownUnsent = pending + this.evaluator.unsavedScans.countUnsent();
    const unsent = earlierLinks.reduce((sum, link) => sum + link.pending, ownUnsent);
    const isComplete = !isIncomplete(this.reader, cursor);
    return { cursor, pending, unsent, earlierLinks, openQuestions, occupancy, isComplete };
  }

  /** Returns whether there are unsent events or open questions. */
  async hasUnfinishedScans(): Promise<boolean> {
    const db = await openDatabase();
    return (await countPending(db, this.reader.uuid)) + (await countOpenQuestions(db, this.reader.uuid)) > 0;
  }

  async listRecentScans(limit: number): Promise<RecentScan[]> {
    return listRecentScans(await openDatabase(), this.reader, limit);
  }

  /** Returns the other readers. Reads a few hundred scans, so do not call it on every change. */
  async listOtherReaders(): Promise<OtherReader[]> {
    const scans = await listNewestScans(await openDatabase(), this.reader);
    return listOtherReaders(scans, await this.loadReadersLastSeen(), (id) => isOwn(this.reader, id));
  }

  /** Returns when each reader was last online, from the local cache. */
  async loadReadersLastSeen(): Promise<readonly ReaderLastSeen[]> {
    return ((await (await openDatabase()).get('meta', this.lastSeenStorageKey)) ??
      []) as readonly ReaderLastSeen[];
  }

  /** Starts a sync if there are scans from other phones to relay to the API. */
  async syncIfRelayNeeded(): Promise<void> {
    if (await hasScansToRelay(await openDatabase(), this.reader)) this.syncLoop.requestSync();
  }

  /** Notifies this page and other tabs that the database has changed. */
  notifyDatabaseChanged(): void {
    broadcastDatabaseChange();
    this.onChange();
  }

  /** Fetches and caches when each reader was last online. Returns false on failure. */
  async refreshReadersLastSeen(): Promise<boolean> {
    const reply = this.connectivity.isKnownToBeDown ? null : await fetchReadersLastSeen(this.reader.uuid);
    if (reply?.kind !== 'ok') return false;
    await (await openDatabase()).put('meta', reply.value, this.lastSeenStorageKey).catch(ignoreFullStorage);
    return true;
  }

  async findCertificate(certificate: string): Promise<StoredCertificate | undefined> {
    const db = await openDatabase();
    return findCertificate(db, await loadSnapshot(db, this.reader), certificate);
  }

  /** Returns a ticket after downloading the newest ones. Returns nothing while offline or during the first download. */
  async downloadNewTicket(certificate: string): Promise<StoredCertificate | undefined> {
    const db = await openDatabase();
    if (this.isApiDown || isIncomplete(this.reader, await loadCursor(db, this.reader.uuid))) return undefined;
    await syncCertificates(db, this.reader, { maxPages: 1 });
    return this.findCertificate(certificate);
  }

  /** Adds an attendee at the door. If the API cannot issue the ticket at once, a later sync requests it again. */
  async addWalkIn(details: WalkInDetails): Promise<StoredCertificate> {
    const db = await openDatabase();
    const certificate = await recordWalkIn(db, this.reader, details);
    this.addedWalkIns.set(details.certificate, details);
    // The walk-in is stored. An error from here on must not make the operator add the attendee again.
    try {
      if (!this.isApiDown) await withTimeout(httpTimeoutMs, this.issueWalkIns());
      return (await this.findCertificate(certificate.certificate)) ?? certificate;
    } catch (error) {
      console.warn(error);
      return certificate;
    }
  }

  /** An answer that comes too late for the check-in still warns of a full session. */
  private async issueWalkIns(): Promise<void> {
    const reply = await uploadWalkIns(await openDatabase(), this.reader.uuid);
    this.fullSession = reply.kind === 'ok' ? reply.value : null;
    this.onChange();
  }

  /** Undoes an entry or exit made on this device. Returns false if the ticket has reached the undo limit. */
  async undo(event: string): Promise<boolean> {
    await runWithDatabase((db) => this.evaluator.unsavedScans.moveTo(db));
    if (await runWithDatabase((db) => exceedsUndoLimit(db, this.reader, event))) return false;
    await runWithDatabase((db) => recordUndo(db, this.reader, event));
    this.syncLoop.requestSync();
    this.notifyDatabaseChanged();
    return true;
  }

  /** Returns the walk-in that a scan checked in, if this page added it or has yet to upload it. */
  async findWalkIn(event: string): Promise<WalkInDetails | undefined> {
    const db = await openDatabase();
    const scan = await db.get('pointage', event);
    if (scan?.decision !== 'admitted' || scan.returning) return undefined;
    return this.addedWalkIns.get(scan.certificate_uuid) ?? db.get('walkIns', scan.certificate_uuid);
  }

  async cancelWalkIn(details: WalkInDetails): Promise<void> {
    await runWithDatabase((db) => recordCancellation(db, { ...details, reader: this.reader.uuid }));
    this.syncLoop.requestSync();
    this.notifyDatabaseChanged();
  }

  /** Marks a scan in the review list as resolved, which removes it from every reader's list. */
  async markResolved(scan: TallyRecord): Promise<void> {
    await recordResolve(await openDatabase(), this.reader, scan);
    this.syncLoop.requestSync();
    this.notifyDatabaseChanged();
  }

  /** Looks up a certificate by its short code. This requires the API. */
  async findByShortCode(code: string): Promise<StoredCertificate | ShortCodeProblem> {
    const reply = await fetchCertificateByShortCode(this.reader.uuid, code);
    if (reply.kind === 'ok') return { ...reply.value, campaign: this.reader.campaign.slug };
    if (reply.kind === 'refused') return this.handleLinkRejection(reply) ? 'no-answer' : 'not-found';
    if (reply.kind === 'unknown' && reply.isRateLimited) return 'limited';
    this.connectivity.recordResult(reply.kind);
    // If only this request was lost, the sync brings the phone back online.
    this.syncLoop.requestSync();
    return reply.kind === 'offline' ? 'offline' : 'no-answer';
  }

  async findByBarcode(barcode: string, immediate: boolean): Promise<StoredCertificate | BarcodeProblem> {
    if (this.isApiDown) return 'unsynced-barcode';
    const reply = await fetchCertificateByBarcode(this.reader.uuid, { barcode, immediate }, httpTimeoutMs);
    if (reply.kind === 'ok') return { ...reply.value, campaign: this.reader.campaign.slug };
    if (reply.kind === 'refused')
      return this.handleLinkRejection(reply) ? 'unsynced-barcode' : 'unknown-barcode';
    if (reply.kind === 'unknown' && reply.isRateLimited) return 'too-many-barcodes';
    this.connectivity.recordResult(reply.kind);
    return 'unsynced-barcode';
  }

  async findByQrCode(text: string): Promise<StoredCertificate | null> {
    if (this.isApiDown) return null;
    const reply = await fetchCertificateByQrCode(this.reader.uuid, text);
    return reply.kind === 'ok' ? { ...reply.value, campaign: this.reader.campaign.slug } : null;
  }

  /** Fetches a certificate's metadata. Returns null if the API is unreachable. */
  async fetchMetadata(certificate: string, scannedText: string): Promise<Record<string, string> | null> {
    const digest = new Uint8Array(
      await crypto.subtle.digest('SHA-256', new TextEncoder().encode(scannedText)),
    );
    const hash = toHex(digest);
    const reply = await fetchCertificateMetadata(
      this.reader.campaign.slug,
      this.reader.uuid,
      certificate,
      hash,
    );
    if (reply.kind === 'ok') return reply.value;
    return reply.kind === 'refused' ? {} : null;
  }

  async refreshConfiguration(): Promise<void> {
    const { snapshotKind } = this.reader;
    // Clear the flag first, so that a request during the download is not lost.
    this.needsConfigurationRefresh = false;
    const reply = await fetchAndStoreReader(this.reader.uuid).catch((error: unknown) => {
      this.needsConfigurationRefresh = true;
      throw error;
    });
    if (reply.kind !== 'ok') this.needsConfigurationRefresh = true;
    if (reply.kind === 'ok') {
      const wasRejected = this.readerRejection !== null;
      this.reader = chooseZone(reply.value, this.reader.zone);
      this.readerRejection = null;
      this.clock.recordMeasurement();
      // A link that opens again has lost its snapshot, and its next sync may be minutes away.
      if (wasRejected || this.reader.snapshotKind !== snapshotKind) this.syncLoop.requestSync();
    }
    if (reply.kind === 'refused') {
      // The sync removes the names of a reader that has ended.
      if (reply.code !== this.readerRejection?.code) this.syncLoop.requestSync();
      this.readerRejection = reply;
    }
    this.onChange();
  }

  /** Reloads the reader's configuration. Returns whether the campaign's signing keys have changed. */
  async refreshKeys(): Promise<boolean> {
    if (this.connectivity.isKnownToBeDown) return false;
    const getKeyIds = () => this.reader.keys.map(({ kid }) => kid).join();
    const before = getKeyIds();
    // A storage error must not stop the scan queue.
    await withTimeout(httpTimeoutMs, this.refreshConfiguration().catch(console.warn));
    return getKeyIds() !== before;
  }

  async refreshRulesAndCertificates(): Promise<void> {
    if (this.isApiDown) return;
    const downloads = Promise.allSettled([
      this.refreshConfiguration(),
      openDatabase().then((db) => syncCertificates(db, this.reader, { maxPages: 1, isForScan: true })),
    ]);
    if (!(await withTimeout(refreshTimeoutMs, downloads))) this.connectivity.recordResult('unknown');
  }

  /** Sends a question over the hub, falling back to HTTP. See `ReaderSessionView.ask`. */
  async ask(question: TallyRecord): Promise<EventReply | 'asked' | 'offline'> {
    if (this.isApiDown) return 'offline';
    const db = await openDatabase();
    // If other events are still unsent, skip SignalR and use HTTP. Only an HTTP request can include those of the
    // same ticket, and tell the API that older ones will follow (`more`).
    const hasOtherUnsent = (await countPending(db, this.reader.uuid)) > 1;
    const hubReply = hasOtherUnsent ? null : await this.askOverHub(question);
    if (hubReply) {
      this.connectivity.recordResult('ok');
      return hubReply;
    }
    const reply = await sendQuestion(db, this.reader, question, httpTimeoutMs);
    if (reply.kind === 'unknown') {
      this.connectivity.recordUnansweredQuestion();
      // If only this request was lost, the sync brings the phone back online.
      this.syncLoop.requestSync();
    } else if (reply.kind !== 'refused') {
      this.connectivity.recordResult(reply.kind);
    }
    if (reply.kind === 'ok' && reply.value.more) this.syncLoop.requestSync();
    // The API did not answer, perhaps because the Wi-Fi has no internet access. If every door's scans still
    // arrive phone to phone, this phone can detect duplicates itself, so treat the scan as offline.
    const canAnswerAlone = reply.kind === 'unknown' && this.doors?.areAllReachable === true;
    return reply.kind === 'offline' || canAnswerAlone ? 'offline' : 'asked';
  }

  private async askOverHub(question: TallyRecord): Promise<EventReply | null> {
    const request = { ...toUploadedEvent(question), protocol: protocolVersion, now: Date.now() / 1000 };
    const reply =
      this.hub.activeConnection?.invoke('Scan', request).then(parseEventReply, () => null) ?? null;
    return withTimeout(hubTimeoutMs, reply);
  }

  /** Returns whether the API rejected the scanner's link. The page then shows that instead of the scanner. */
  private handleLinkRejection(reply: ApiFailure): boolean {
    const isRejected = isLinkRejection(reply);
    if (isRejected) this.refreshConfiguration().catch(console.warn);
    return isRejected;
  }

  private async handleClockJump(jump: number): Promise<void> {
    const { clockOffset } = this.reader;
    this.reader = this.clock.applyJump(this.reader, jump);
    if (clockOffset !== this.reader.clockOffset)
      await saveClockOffset(await openDatabase(), this.reader).catch(ignoreFullStorage);
    this.onChange();
    await withTimeout(this.connectivity.isKnownToBeDown ? 0 : httpTimeoutMs, this.refreshConfiguration());
  }

  private get lastSeenStorageKey(): string {
    return `contacts-${this.reader.campaign.slug}`;
  }

  private async synchronise(): Promise<SyncResult> {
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
        this.needsConfigurationRefresh = true;
      }
      return result;
    } catch (error) {
      if (!isStorageFull(error)) throw error;
      this.isStorageFull = true;
      return this.uploadWithoutSaving();
    }
  }

  private async uploadWithoutSaving(): Promise<SyncResult> {
    const { tally } = this.reader;
    const reply = tally
      ? await this.evaluator.unsavedScans.upload(await openDatabase())
      : await fetchReaderConfiguration(this.reader.uuid);
    if (reply.kind !== 'ok') return reply;
    if (this.needsConfigurationRefresh) await this.refreshConfiguration();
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
      !isClockDoubt(this.clockState) &&
      performance.now() - this.prunedAt >= pruneIntervalMs
    ) {
      this.prunedAt = performance.now();
      await deleteOldData(await openDatabase(), this.now);
      await deletePastSessions(await openDatabase(), this.reader);
    }
    return result;
  }

  private async syncScansAndCertificates(): Promise<SyncResult> {
    await this.correctForClockJump();
    const db = await openDatabase();
    await this.evaluator.unsavedScans.moveTo(db);
    await this.evaluator.interruptedScan.undoIfStored(db);
    if (this.now >= (this.reader.linkEnd?.at ?? Infinity)) {
      // The end may have moved, so ask before the names are removed. A door that is still running uploads first,
      // because the API would reject its link without the scans that keep it open.
      const hasEnded = this.now >= ((await findLinkEnd(db, this.reader)) ?? Infinity);
      if (hasEnded && !this.isApiDown && !this.readerRejection) await this.refreshConfiguration();
      this.needsConfigurationRefresh = true;
    }
    // A full disk must not keep scans from being uploaded.
    await removeObsoleteNames(db, isClockDoubt(this.clockState)).catch(console.error);
    const result = await this.synchroniser.run(db, this.reader);
    const { snapshot } = await loadCursor(db, this.reader.uuid);
    // The snapshot may be newer than the configuration, if the notification of a change was lost.
    if (snapshot && snapshot.kind !== this.reader.snapshotKind) this.needsConfigurationRefresh = true;
    // The database may have lost changes to the rules and keys too.
    const { id: epoch } = await loadEpochState(db, this.reader.uuid);
    if (epoch !== undefined && epoch !== this.reader.epoch) this.needsConfigurationRefresh = true;
    if (Date.now() / 1000 - this.reader.openedAt > maxConfigurationAgeSeconds)
      this.needsConfigurationRefresh = true;
    // A reader that only verifies has no hub connection, so it polls for changes of the rules.
    if (result.kind === 'synced' && (this.needsConfigurationRefresh || !this.reader.tally)) {
      await this.refreshConfiguration();
    }
    return result;
  }

  private onSyncStateChanged(result: SyncResult | null): void {
    if (result?.kind === 'synced') this.connectivity.hasUnstoredScans = result.isUnstored === true;
    if (result) this.connectivity.recordResult(result.kind);
    if (result?.kind === 'refused') void this.refreshConfiguration();
    if (result?.kind === 'synced') broadcastDatabaseChange();
    this.onChange();
  }

  private async handleEventsMessage(message: unknown): Promise<void> {
    if (this.isStorageFull) return;
    if (!(await applyPush(await openDatabase(), this.reader, message))) this.syncLoop.requestSync();
    this.notifyDatabaseChanged();
  }

  private async handleCountersMessage(message: unknown): Promise<void> {
    if (this.isStorageFull) return;
    await yieldToScans();
    await saveCounters(await openDatabase(), this.reader, parseCounters(message));
    this.onChange();
  }

  private async handleConfigurationChange(): Promise<void> {
    this.synchroniser.requestCertificates();
    await this.refreshConfiguration();
    this.syncLoop.requestSync();
  }
}

/** Returns the result of `work`, or null on timeout. */
const withTimeout = <T>(timeoutMs: number, work: Promise<T> | null): Promise<T | null> =>
  Promise.race([work, new Promise<null>((resolve) => self.setTimeout(() => resolve(null), timeoutMs))]);

/** Fetches the reader's configuration, and stores it durably before returning unless the storage is full. */
export async function fetchAndStoreReader(uuid: string): Promise<ApiReply<StoredReader>> {
  let reply = await fetchReaderConfiguration(uuid);
  if (reply.kind === 'ok') reply = { ...reply, value: await withKnownSessions(reply.value) };
  if (reply.kind === 'ok' || reply.kind === 'refused')
    await runWithDatabase((db) => saveConfigurationReply(db, uuid, reply)).catch(ignoreFullStorage);
  return reply;
}

/** The API cannot list the sessions while its database is down, which is when walk-ins depend on them. */
async function withKnownSessions(reader: StoredReader): Promise<StoredReader> {
  if (!reader.rules.hasSessions || reader.rules.sessions) return reader;
  const previous = await runWithDatabase((db) => db.get('readers', reader.uuid));
  return { ...reader, rules: { ...reader.rules, sessions: previous?.rules.sessions } };
}
