import type { Counters } from '../../api/counter-format';
import { ReaderHub } from '../../api/reader-hub';
import type { PushedEvents } from '../../api/scan-format';
import { estimateApiTime } from '../../common/clock';
import { yieldToScans } from '../../common/scan-priority';
import { broadcastDatabaseChange, onDatabaseChanged } from '../../common/worker-bridge';
import { hasScansToRelay } from '../../peers/relay';
import { countOpenQuestions } from '../../scans/questions';
import { loadSnapshot } from '../../snapshot/storage';
import { loadOccupancy, saveCounters } from '../../storage/counters';
import { isIncomplete, loadCursor } from '../../storage/cursors';
import { openDatabase, runWithDatabase, type Direction, type StoredReader } from '../../storage/database';
import { findLinkEnd } from '../../storage/link-end';
import { countPending } from '../../sync/outbox';
import { applyPush } from '../../sync/scan-log';
import { getBackoffMs, type SyncResult } from '../../sync/sync';
import { SyncLoop } from '../../sync/sync-loop';
import { Synchroniser } from '../../sync/synchroniser';
import { AttendeeSearch } from '../desk/attendee-search';
import { isInMemory } from '../device/storage';
import { ScanEvaluator } from '../evaluation/scan-evaluator';
import { ConnectivityTracker } from './connectivity-tracker';
import { DeviceClock, isClockDoubt, type ClockState } from './device-clock';
import { EarlierLinks } from './earlier-links';
import { QuestionSender } from './question-sender';
import { ReaderConfiguration } from './reader-configuration';
import { ReaderDirectory } from './reader-directory';
import { ScanHistory } from './scan-history';
import type { SessionContext } from './session-context';
import { SyncRound } from './sync-round';
import { throttle } from './throttle';
import { TicketLookup } from './ticket-lookup';
import { WalkInDesk } from './walk-in-desk';

export type SessionStatus = Awaited<ReturnType<ReaderSession['loadStatus']>>;

const newTicketsIntervalMs = 4_000;

/** Holds the state of an open reader, and connects the parts that work on it. Does not access the DOM. */
export class ReaderSession implements SessionContext {
  readonly configuration: ReaderConfiguration;
  readonly connectivity: ConnectivityTracker;
  readonly syncLoop: SyncLoop;
  readonly tickets: TicketLookup;
  readonly questions: QuestionSender;
  readonly walkIns: WalkInDesk;
  readonly evaluator = new ScanEvaluator(this);
  readonly search = new AttendeeSearch(this);
  readonly history = new ScanHistory(this);
  readonly readers = new ReaderDirectory(this);
  /** Downloads new tickets ahead of the regular sync, so that the search finds another door's walk-in. */
  readonly requestNewTickets = throttle(newTicketsIntervalMs, () => {
    // Leave a failing API to the sync loop's backoff.
    if (this.connectivity.status !== 'online' || this.configuration.rejection) return;
    this.synchroniser.requestCertificates();
    this.syncLoop.requestSync();
  });
  /** The direction that the operator selected. Used only if the reader scans both entries and exits. */
  selectedDirection: Direction = 'entry';
  /** The links to other phones, or null until `DoorsView`, which is loaded lazily, sets this field. */
  doors: { readonly areAllReachable: boolean } | null = null;
  private readonly hub: ReaderHub;
  private readonly synchroniser: Synchroniser;
  private readonly syncRound: SyncRound;
  private readonly clock: DeviceClock;
  private readonly earlierLinks = new EarlierLinks(() => this.reader);
  private pendingClockCorrection: Promise<unknown> = Promise.resolve();
  private isHubConnected = false;

  constructor(
    reader: StoredReader,
    readonly onChange: () => void,
    onDownloadProgress: () => void = onChange,
  ) {
    this.clock = new DeviceClock(reader);
    this.configuration = new ReaderConfiguration(this, this.clock, reader);
    this.connectivity = new ConnectivityTracker(onChange);
    // Web Locks are unavailable when storage is blocked.
    this.synchroniser = new Synchroniser(!isInMemory, onDownloadProgress);
    this.syncRound = new SyncRound(this, this.configuration, this.synchroniser, this.earlierLinks);
    this.syncLoop = new SyncLoop(
      () => this.syncRound.run(),
      (result) => this.onSyncStateChanged(result),
    );
    this.hub = new ReaderHub(
      reader.uuid,
      {
        onEvents: (pushed) => this.storePushedEvents(pushed),
        onCounters: (counters) => this.storePushedCounters(counters),
        onConflict: () => this.syncLoop.requestSync(),
        onConfigurationChange: () => this.handleConfigurationChange(),
        onConnectionChange: (connected) => this.handleHubConnectionChange(connected),
      },
      getBackoffMs,
    );
    this.questions = new QuestionSender(this, this.hub);
    this.tickets = new TicketLookup(this, this.configuration);
    this.walkIns = new WalkInDesk(this, this.tickets);
    onDatabaseChanged(onChange);
  }

  get reader(): StoredReader {
    return this.configuration.reader;
  }

  get isStorageFull(): boolean {
    return this.syncRound.isStorageFull;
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
    this.syncRound.isStorageFull = true;
    this.onChange();
  }

  /** Loads the snapshot into memory, so that the first scan does not have to wait for it. */
  async preloadSnapshot(): Promise<void> {
    await loadSnapshot(await openDatabase(), this.reader);
  }

  /** Detects a jump of the device clock and waits until `now` has been corrected for it. */
  async correctForClockJump(): Promise<void> {
    const jump = this.clock.jumps.takeJumpSeconds();
    if (jump !== 0)
      this.pendingClockCorrection = this.configuration.applyClockJump(jump).catch(console.error);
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

  /** Starts a sync if there are scans from other phones to relay to the API. */
  async syncIfRelayNeeded(): Promise<void> {
    if (await hasScansToRelay(await openDatabase(), this.reader)) this.syncLoop.requestSync();
  }

  /** Notifies this page and other tabs that the database has changed. */
  notifyDatabaseChanged(): void {
    broadcastDatabaseChange();
    this.onChange();
  }

  private onSyncStateChanged(result: SyncResult | null): void {
    if (result?.kind === 'synced') this.connectivity.hasUnstoredScans = result.isUnstored === true;
    if (result) this.connectivity.recordResult(result.kind);
    if (result?.kind === 'refused') void this.configuration.refresh();
    if (result?.kind === 'synced') broadcastDatabaseChange();
    this.onChange();
  }

  /** Hub messages are lost while disconnected, so sync whenever the connection state changes. */
  private handleHubConnectionChange(connected: boolean): void {
    if (connected) this.connectivity.recordResult('ok');
    // A change of the rules is announced only over the hub, so it is missed until the connection is up.
    this.configuration.needsRefresh = true;
    if (connected !== this.isHubConnected) this.syncLoop.requestSync();
    this.isHubConnected = connected;
  }

  private async storePushedEvents(pushed: PushedEvents): Promise<void> {
    if (this.isStorageFull) return;
    if (!(await applyPush(await openDatabase(), this.reader, pushed))) this.syncLoop.requestSync();
    this.notifyDatabaseChanged();
  }

  private async storePushedCounters(counters: Counters | null): Promise<void> {
    if (this.isStorageFull) return;
    await yieldToScans();
    await saveCounters(await openDatabase(), this.reader, counters);
    this.onChange();
  }

  private async handleConfigurationChange(): Promise<void> {
    this.synchroniser.requestCertificates();
    await this.configuration.refresh();
    this.syncLoop.requestSync();
  }
}
