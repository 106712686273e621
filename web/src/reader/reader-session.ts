import { broadcastDatabaseChange, onDatabaseChanged } from '../shared/worker-bridge';
import { ClockJumpDetector, estimateOffsetAfterJump, estimateApiTime } from '../shared/clock';
import {
  openDatabase,
  type Direction,
  type StoredCertificate,
  type StoredReader,
  type TallyRecord,
} from '../shared/database';
import { ReconnectingHub } from '../shared/hub';
import { hasScansToRelay } from '../shared/relay';
import { listOtherReaders, listReviewItems, type OtherReader, type ReviewItem } from '../shared/review';
import {
  fetchCertificateByShortCode,
  fetchReaderConfiguration,
  fetchReadersLastSeen,
  fetchCertificateMetadata,
  parseCounters,
  parseOutcome,
  protocolVersion,
  toUploadedEvent,
  type EventOutcome,
  type ApiFailure,
  type ReaderLastSeen,
  type ApiReply,
} from '../shared/reader-api';
import {
  getBackoffMs,
  syncWithoutLock,
  syncCertificates,
  sendQuestion,
  syncReader,
  type SyncResult,
} from '../shared/sync';
import { loadOccupancy, saveCounters } from '../shared/tally/counters';
import { loadCursor } from '../shared/tally/cursors';
import { countPending, saveClockOffset } from '../shared/tally/outbox';
import { countOpenQuestions } from '../shared/tally/questions';
import { isOwn } from '../shared/tally/readers';
import { deleteOldData } from '../shared/tally/retention';
import { applyPush, recordOutcome } from '../shared/tally/scan-log';
import { recordResolve, recordUndo } from '../shared/tally/scans';
import { ConnectivityTracker } from './connectivity-tracker';
import { ScanEvaluator } from './scan-evaluator';
import { isInMemory } from './storage';
import { SyncLoop } from './sync-loop';

export type SessionSnapshot = Awaited<ReturnType<ReaderSession['loadSnapshot']>>;

export type ShortCodeProblem = 'invalid' | 'not-found' | 'offline' | 'limited';

// How long to wait for SignalR's response before sending a scan again over HTTP. The wait is short, because a
// dead connection gives no error. Sending twice is safe: both requests have the same event ID.
const hubTimeoutMs = 800;
const httpTimeoutMs = 2_000;
/** How long a refusal waits for the newest rules and certificates. */
const refreshTimeoutMs = 1_500;
const certificateSyncIntervalMs = 60_000;
const pruneIntervalMs = 3_600_000;

/**
 * Holds the state of an open reader: its storage, API connection and scan evaluation. Does not access the
 * DOM.
 */
export class ReaderSession {
  readonly evaluator = new ScanEvaluator(this);
  readonly connectivity: ConnectivityTracker;
  readonly syncLoop: SyncLoop;
  /** The direction that the operator selected. Used only if the reader scans both entries and exits. */
  selectedDirection: Direction = 'entry';
  /** The error with which the API last rejected this reader, or null if the API accepts the reader. */
  readerRejection: Extract<ApiFailure, { kind: 'refused' }> | null = null;
  /** The links to other phones, or null until `DoorsView`, which is loaded lazily, sets this field. */
  doors: { readonly areAllReachable: boolean } | null = null;
  private readonly hub: ReconnectingHub;
  private readonly clockJumpDetector = new ClockJumpDetector();
  /**
   * Forward jumps of the device clock that were treated as the phone waking from sleep, in seconds. Cleared
   * each time the API supplies the real time.
   */
  private ignoredJumps: number[] = [];
  private pendingClockCorrection: Promise<unknown> = Promise.resolve();
  private needsConfigurationRefresh = false;
  private isHubConnected = false;
  private certificatesSyncedAt = Number.NEGATIVE_INFINITY;
  private prunedAt = Number.NEGATIVE_INFINITY;

  constructor(
    public reader: StoredReader,
    private readonly onChange: () => void,
  ) {
    this.connectivity = new ConnectivityTracker(onChange);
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
        // A change of the rules is announced only over the hub, and may now be missed.
        if (!connected) this.needsConfigurationRefresh = true;
        if (connected !== this.isHubConnected) this.syncLoop.requestSync();
        this.isHubConnected = connected;
      },
      { getRetryDelayMs: getBackoffMs },
    );
    onDatabaseChanged(onChange);
  }

  /** The direction of the next scan. */
  get direction(): Direction {
    const { direction = 'entry' } = this.reader;
    return direction === 'both' ? this.selectedDirection : direction;
  }

  /** The estimated API time, in Unix seconds. */
  get now(): number {
    return estimateApiTime(this.reader);
  }

  get isApiDown(): boolean {
    return this.connectivity.isKnownToBeDown;
  }

  /** Detects a jump of the device clock and waits until `now` has been corrected for it. */
  async correctForClockJump(): Promise<void> {
    const jump = this.clockJumpDetector.takeJumpSeconds();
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
   * that have not reached the API yet.
   */
  async loadSnapshot() {
    const db = await openDatabase();
    const [cursor, pending, openQuestions, occupancy] = await Promise.all([
      loadCursor(db, this.reader.uuid),
      countPending(db, this.reader.uuid),
      countOpenQuestions(db, this.reader.uuid),
      loadOccupancy(db, this.reader, this.now),
    ]);
    return { cursor, pending, openQuestions, occupancy };
  }

  /** Returns whether there are unsent events or open questions. */
  async hasUnfinishedScans(): Promise<boolean> {
    const db = await openDatabase();
    return (await countPending(db, this.reader.uuid)) + (await countOpenQuestions(db, this.reader.uuid)) > 0;
  }

  /**
   * Returns the scans that need review. Reads all of the campaign's scans, so do not call it on every change.
   */
  async listReviewItems(): Promise<ReviewItem[]> {
    return listReviewItems(this.reader, await this.loadCampaignScans());
  }

  /** Returns the other readers. Reads all of the campaign's scans, so do not call it on every change. */
  async listOtherReaders(): Promise<OtherReader[]> {
    return listOtherReaders(await this.loadCampaignScans(), await this.loadReadersLastSeen(), (id) =>
      isOwn(this.reader, id),
    );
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
    await (await openDatabase()).put('meta', reply.value, this.lastSeenStorageKey);
    return true;
  }

  async listCertificates(): Promise<StoredCertificate[]> {
    return (await openDatabase()).getAllFromIndex('certificates', 'campaign', this.reader.campaign.slug);
  }

  /** Undoes an entry or exit made on this device. */
  async undo(event: string): Promise<void> {
    await recordUndo(await openDatabase(), this.reader, event);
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
    if (reply.kind === 'refused') return 'not-found';
    return reply.kind === 'offline' || reply.retryAfterSeconds === null ? 'offline' : 'limited';
  }

  /** Fetches a certificate's metadata. Returns null if the API is unreachable. */
  async fetchMetadata(certificate: string): Promise<Record<string, string> | null> {
    if (this.reader.readableMetadata.length === 0) return {};
    const reply = await fetchCertificateMetadata(this.reader.campaign.slug, this.reader.uuid, certificate);
    if (reply.kind === 'ok') return reply.value;
    return reply.kind === 'refused' ? {} : null;
  }

  async refreshConfiguration(): Promise<void> {
    const reply = await fetchAndStoreReader(this.reader.uuid);
    this.needsConfigurationRefresh = reply.kind !== 'ok';
    if (reply.kind === 'ok') {
      this.reader = reply.value;
      this.readerRejection = null;
      this.ignoredJumps = [];
    }
    if (reply.kind === 'refused') this.readerRejection = reply;
    this.onChange();
  }

  /** Reloads the reader's configuration. Returns whether the campaign's signing keys have changed. */
  async refreshKeys(): Promise<boolean> {
    if (this.connectivity.isKnownToBeDown) return false;
    const getKeyIds = () => this.reader.keys.map(({ kid }) => kid).join();
    const before = getKeyIds();
    await this.refreshConfiguration();
    return getKeyIds() !== before;
  }

  async refreshRulesAndCertificates(): Promise<void> {
    if (this.isApiDown) return;
    const downloads = Promise.allSettled([
      this.refreshConfiguration(),
      openDatabase().then((db) => syncCertificates(db, this.reader)),
    ]);
    if (!(await withTimeout(refreshTimeoutMs, downloads))) this.connectivity.recordResult('unknown');
  }

  /** Sends a question over the hub, falling back to HTTP, and stores the API's reply. */
  async ask(question: TallyRecord): Promise<'asked' | 'offline'> {
    if (this.isApiDown) return 'offline';
    const db = await openDatabase();
    // If other events are still unsent, skip SignalR and use HTTP. Only an HTTP request can include those of the
    // same ticket, and tell the API that older ones will follow (`more`).
    const hasOtherUnsent = (await countPending(db, this.reader.uuid)) > 1;
    const decision = hasOtherUnsent ? null : await this.askOverHub(question);
    if (decision) {
      await recordOutcome(db, question.event_uuid, decision);
      this.connectivity.recordResult('ok');
      broadcastDatabaseChange();
      return 'asked';
    }
    const reply = await sendQuestion(db, this.reader, question, httpTimeoutMs);
    broadcastDatabaseChange();
    if (reply.kind !== 'refused') this.connectivity.recordResult(reply.kind);
    if (reply.kind === 'ok' && reply.value.more) this.syncLoop.requestSync();
    // The API did not answer, perhaps because the Wi-Fi has no internet access. If every door's scans still
    // arrive phone to phone, this phone can detect duplicates itself, so treat the scan as offline.
    const canAnswerAlone = reply.kind === 'unknown' && this.doors?.areAllReachable === true;
    return reply.kind === 'offline' || canAnswerAlone ? 'offline' : 'asked';
  }

  private async askOverHub(question: TallyRecord): Promise<EventOutcome | null> {
    const request = { ...toUploadedEvent(question), protocol: protocolVersion, now: Date.now() / 1000 };
    const decision =
      this.hub.activeConnection?.invoke('Scan', request).then(parseOutcome, () => null) ?? null;
    return withTimeout(hubTimeoutMs, decision);
  }

  private async handleClockJump(jump: number): Promise<void> {
    const clockOffset = estimateOffsetAfterJump(this.reader.clockOffset, jump, this.ignoredJumps);
    if (jump > 0 && clockOffset === this.reader.clockOffset) this.ignoredJumps.push(jump);
    if (clockOffset !== this.reader.clockOffset) {
      this.reader = { ...this.reader, clockOffset };
      await saveClockOffset(await openDatabase(), this.reader);
    }
    await withTimeout(this.connectivity.isKnownToBeDown ? 0 : httpTimeoutMs, this.refreshConfiguration());
  }

  private get lastSeenStorageKey(): string {
    return `contacts-${this.reader.campaign.slug}`;
  }

  private async loadCampaignScans(): Promise<TallyRecord[]> {
    return (await openDatabase()).getAllFromIndex('pointage', 'campaign', this.reader.campaign.slug);
  }

  private async synchronise(): Promise<SyncResult> {
    const result = await this.syncScansAndCertificates();
    // Delete data only while the API is reachable, which is when it can be downloaded again if needed.
    const isApiReachable = result.kind === 'synced' || result.kind === 'refused';
    if (isApiReachable && performance.now() - this.prunedAt >= pruneIntervalMs) {
      this.prunedAt = performance.now();
      await deleteOldData(await openDatabase(), this.now);
    }
    return result;
  }

  private async syncScansAndCertificates(): Promise<SyncResult> {
    await this.correctForClockJump();
    const db = await openDatabase();
    const { tally } = this.reader;
    // Web Locks are unavailable when storage is blocked.
    const sync = isInMemory ? syncWithoutLock : syncReader;
    const result: SyncResult = tally ? await sync(db, this.reader) : { kind: 'synced', unconfirmedCount: 0 };
    if (result.kind !== 'synced') return result;
    if (this.needsConfigurationRefresh) await this.refreshConfiguration();
    if (performance.now() - this.certificatesSyncedAt < certificateSyncIntervalMs) return result;
    const reply = await syncCertificates(db, this.reader);
    if (reply.kind === 'offline' || reply.kind === 'unknown') return tally ? result : reply;
    this.certificatesSyncedAt = performance.now();
    // A reader that only verifies has no hub connection, so it polls for changes of the rules.
    if (!tally) this.needsConfigurationRefresh = true;
    return result;
  }

  private onSyncStateChanged(result: SyncResult | null): void {
    if (result) this.connectivity.recordResult(result.kind);
    if (result?.kind === 'refused') void this.refreshConfiguration();
    if (result?.kind === 'synced') broadcastDatabaseChange();
    this.onChange();
  }

  private async handleEventsMessage(message: unknown): Promise<void> {
    if (!(await applyPush(await openDatabase(), this.reader, message))) this.syncLoop.requestSync();
    this.notifyDatabaseChanged();
  }

  private async handleCountersMessage(message: unknown): Promise<void> {
    await saveCounters(await openDatabase(), this.reader, parseCounters(message));
    this.onChange();
  }

  private async handleConfigurationChange(): Promise<void> {
    this.certificatesSyncedAt = Number.NEGATIVE_INFINITY;
    await this.refreshConfiguration();
    this.syncLoop.requestSync();
  }
}

/** Returns the result of `work`, or null on timeout. */
const withTimeout = <T>(timeoutMs: number, work: Promise<T> | null): Promise<T | null> =>
  Promise.race([work, new Promise<null>((resolve) => self.setTimeout(() => resolve(null), timeoutMs))]);

/** Fetches the reader's configuration and stores it durably before returning. */
export async function fetchAndStoreReader(uuid: string): Promise<ApiReply<StoredReader>> {
  const reply = await fetchReaderConfiguration(uuid);
  if (reply.kind !== 'ok') return reply;
  const tx = (await openDatabase()).transaction('readers', 'readwrite', { durability: 'strict' });
  await tx.store.put(reply.value);
  await tx.done;
  return reply;
}
