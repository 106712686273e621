import { announceChange, onChangeAnnounced } from '../shared/bridge';
import { ClockWatch, offsetAfterJump, serverNow } from '../shared/clock';
import {
  isOwn,
  openDatabase,
  type ActorsDb,
  type Direction,
  type StoredCertificate,
  type StoredReader,
  type TallyRecord,
} from '../shared/database';
import { ReconnectingHub } from '../shared/hub';
import { hasScansToRelay } from '../shared/relay';
import { otherReaders, review, type OtherReader, type ReviewItem } from '../shared/review';
import {
  fetchByCode,
  fetchConfiguration,
  fetchContacts,
  fetchMetadata,
  parseCounters,
  parseOutcome,
  type EventOutcome,
  type Failure,
  type ReaderContact,
  type Reply,
} from '../shared/server';
import {
  backoffMs,
  exchangeAll,
  syncCertificates,
  syncOne,
  syncReader,
  type SyncResult,
} from '../shared/sync';
import {
  applyPush,
  awaitsRelay,
  countPending,
  loadCounters,
  loadCursor,
  peerInsideChange,
  pendingOf,
  pruneScans,
  recordOutcome,
  recordRefused,
  recordResolve,
  recordUndo,
  saveClockOffset,
  saveCounters,
  unsentInsideChange,
} from '../shared/tally';
import { Judge, knownOutcome, type Submission } from './judge';
import { LinkState, SyncLoop } from './live';
import { isInMemory } from './storage';

export type Snapshot = Awaited<ReturnType<Session['snapshot']>>;

export type CodeProblem = 'invalid' | 'not-found' | 'offline' | 'limited';

// The timeout for a scan sent over SignalR, after which the scan is sent again over HTTP. It is short,
// because the connection may be dead. The API ignores the duplicate, which has the same event ID.
const hubTimeoutMs = 800;
const httpTimeoutMs = 2_000;
/** The longest time to wait for the API's response to a scan before sending the scan to peers. */
const shareAfterMs = 250;
const certificatesEveryMs = 60_000;
const pruneEveryMs = 3_600_000;

/** Holds the state of an open reader: its storage, API connection and scan evaluation. Does not access the DOM. */
export class Session {
  readonly judge = new Judge(this);
  readonly link: LinkState;
  readonly loop: SyncLoop;
  /** The direction that the operator selected. Used only if the reader scans both entries and exits. */
  chosen: Direction = 'entry';
  /** The error with which the API last rejected this reader, or null if the API accepts the reader. */
  problem: Extract<Failure, { kind: 'refused' }> | null = null;
  /** The links to other phones, or null until that module has loaded. */
  doors: { share(): void; readonly areAllReachable: boolean } | null = null;
  private readonly hub: ReconnectingHub;
  private readonly clock = new ClockWatch();
  /**
   * The forward jumps of the device clock, in seconds, that were assumed to be the phone waking from sleep.
   * The list is cleared whenever the time is fetched from the API.
   */
  private ignoredJumps: number[] = [];
  private clockChecked: Promise<unknown> = Promise.resolve();
  private isConfigurationDue = false;
  private isLive = false;
  private certificatesAt = Number.NEGATIVE_INFINITY;
  private prunedAt = Number.NEGATIVE_INFINITY;

  constructor(
    public reader: StoredReader,
    private readonly onChange: () => void,
  ) {
    this.link = new LinkState(onChange);
    this.loop = new SyncLoop(
      () => this.synchronise(),
      (result) => this.synchronised(result),
    );
    // Hub messages are lost while disconnected, so sync whenever the connection state changes.
    this.hub = new ReconnectingHub(
      `/hubs/readers?reader=${reader.uuid}`,
      {
        Events: (message) => this.receive(message),
        Counters: (message) => this.count(message),
        Conflict: () => this.loop.request(),
        Configuration: () => this.configurationChanged(),
      },
      (connected) => {
        if (connected) this.link.record('ok');
        if (connected !== this.isLive) this.loop.request();
        this.isLive = connected;
      },
      { delayMs: backoffMs },
    );
    onChangeAnnounced(onChange);
  }

  /** The direction of the next scan. */
  get direction(): Direction {
    const { direction = 'entry' } = this.reader;
    return direction === 'both' ? this.chosen : direction;
  }

  /** The estimated API time, in Unix seconds. */
  get now(): number {
    return serverNow(this.reader);
  }

  /** Detects a jump of the device clock and waits until `now` has been corrected for it. */
  async checkClock(): Promise<void> {
    const jump = this.clock.takeJump();
    if (jump !== 0) this.clockChecked = this.followClock(jump).catch(console.error);
    await this.clockChecked;
  }

  start(): void {
    if (this.reader.tally) void this.hub.start();
    this.loop.request();
  }

  /** Reconnects and syncs. Called when the network may have returned. */
  wake(): void {
    this.link.networkChanged();
    this.start();
  }

  /**
   * Returns the sync state, the number of unsent scans and the occupancy. The occupancy also counts the scans
   * that have not reached the API yet.
   */
  async snapshot() {
    const db = await openDatabase();
    const [cursor, pending, counters, heard] = await Promise.all([
      loadCursor(db, this.reader.uuid),
      pendingOf(db, this.reader.uuid),
      loadCounters(db, this.reader.campaign.slug),
      peerInsideChange(db, this.reader.campaign.slug),
    ]);
    const inside = Math.max(0, (counters?.inside ?? 0) + unsentInsideChange(pending) + heard);
    return { cursor, pending: pending.length, counters: counters && { ...counters, inside } };
  }

  /**
   * Returns the scans that need review. Reads all of the campaign's scans, so do not call it on every change.
   */
  async review(): Promise<ReviewItem[]> {
    return review(await this.records());
  }

  /** Returns the other readers. Reads all of the campaign's scans, so do not call it on every change. */
  async otherReaders(): Promise<OtherReader[]> {
    return otherReaders(await this.records(), await this.contacts(), (id) => isOwn(this.reader, id));
  }

  /** Returns when each reader was last online, from the local cache. */
  async contacts(): Promise<readonly ReaderContact[]> {
    return ((await (await openDatabase()).get('meta', this.contactsKey)) ?? []) as readonly ReaderContact[];
  }

  /** Starts a sync if there are scans from other phones to relay to the API. */
  async relay(): Promise<void> {
    if (await hasScansToRelay(await openDatabase(), this.reader)) this.loop.request();
  }

  /** Notifies this page and other tabs that the database has changed. */
  changed(): void {
    announceChange();
    this.onChange();
  }

  /** Fetches and caches when each reader was last online. Returns false on failure. */
  async refreshContacts(): Promise<boolean> {
    const reply = this.link.isKnownToBeDown ? null : await fetchContacts(this.reader.uuid);
    if (reply?.kind !== 'ok') return false;
    await (await openDatabase()).put('meta', reply.value, this.contactsKey);
    return true;
  }

  async certificates(): Promise<StoredCertificate[]> {
    return (await openDatabase()).getAllFromIndex('certificates', 'campaign', this.reader.campaign.slug);
  }

  /** Undoes an entry or exit made on this device. */
  async undo(event: string): Promise<void> {
    await recordUndo(await openDatabase(), this.reader, event);
    this.loop.request();
    this.changed();
  }

  /** Marks a scan in the review list as dealt with, which removes it from every reader's list. */
  async resolve(scan: TallyRecord): Promise<void> {
    await recordResolve(await openDatabase(), this.reader, scan);
    this.loop.request();
    this.changed();
  }

  /** Records that this device rejected a scanned code, and queues that event for the API. */
  async refused(certificate: string, reason: string): Promise<void> {
    if (!this.reader.tally) return;
    await recordRefused(await openDatabase(), this.reader, certificate, reason);
    this.loop.request();
  }

  /** Looks up a certificate by its short code. This requires the API. */
  async byCode(code: string): Promise<StoredCertificate | CodeProblem> {
    const reply = await fetchByCode(this.reader.uuid, code);
    if (reply.kind === 'ok') return { ...reply.value, campaign: this.reader.campaign.slug };
    if (reply.kind === 'refused') return 'not-found';
    return reply.kind === 'offline' || reply.retryAfterSeconds === null ? 'offline' : 'limited';
  }

  /** Fetches a certificate's metadata. Returns null if the API is unreachable. */
  async metadata(certificate: string): Promise<Record<string, string> | null> {
    if (this.reader.readableMetadata.length === 0) return {};
    const reply = await fetchMetadata(this.reader.campaign.slug, this.reader.uuid, certificate);
    if (reply.kind === 'ok') return reply.value;
    return reply.kind === 'refused' ? {} : null;
  }

  async refreshConfiguration(): Promise<void> {
    const reply = await openReader(this.reader.uuid);
    this.isConfigurationDue = reply.kind !== 'ok';
    if (reply.kind === 'ok') {
      this.reader = reply.value;
      this.problem = null;
      this.ignoredJumps = [];
    }
    if (reply.kind === 'refused') this.problem = reply;
    this.onChange();
  }

  /** Reloads the configuration and returns whether the signing keys changed. */
  async refreshKeys(): Promise<boolean> {
    if (this.link.isKnownToBeDown) return false;
    const kids = () => this.reader.keys.map(({ kid }) => kid).join();
    const before = kids();
    await this.refreshConfiguration();
    return kids() !== before;
  }

  /** Submits a scan over the hub, falling back to HTTP, and stores the API's decision. */
  async submit(record: TallyRecord): Promise<Submission> {
    const db = await openDatabase();
    const slow = self.setTimeout(() => this.doors?.share(), shareAfterMs);
    const submission = await this.sendScan(db, record).finally(() => self.clearTimeout(slow));
    announceChange();
    if (submission.kind === 'decided') return submission;
    // A background sync may have received the API's decision in the meantime, so check the database.
    const stored = await db.get('pointage', record.event_uuid);
    return (stored && knownOutcome(stored)) ?? submission;
  }

  private async sendScan(db: ActorsDb, record: TallyRecord): Promise<Submission> {
    if (this.link.isKnownToBeDown || (await awaitsRelay(db, record))) return { kind: 'offline' };
    // Use HTTP instead of SignalR if older scans are still unsent. Only the HTTP request can tell the API
    // that they will follow.
    const overtakes = (await countPending(db, this.reader.uuid)) > 1;
    const answer = overtakes ? null : await this.sendScanOverHub(record);
    if (answer) {
      await recordOutcome(db, record.event_uuid, answer);
      this.link.record('ok');
      return { kind: 'decided', outcome: answer };
    }
    const reply = await syncOne(db, this.reader, record, httpTimeoutMs);
    if (reply.kind !== 'refused') this.link.record(reply.kind);
    if (reply.kind === 'offline') return reply;
    if (reply.kind === 'ok' && reply.value.more) this.loop.request();
    // The request got no usable response, perhaps because the Wi-Fi has no internet access. If this phone
    // receives every door's scans from peers, it can safely decide as if it were offline.
    if (reply.kind === 'unknown' && this.doors?.areAllReachable) return { kind: 'offline' };
    const outcome = reply.kind === 'ok' ? reply.value.outcomes.get(record.event_uuid) : undefined;
    return outcome ? { kind: 'decided', outcome } : { kind: 'unknown' };
  }

  private async sendScanOverHub(record: TallyRecord): Promise<EventOutcome | null> {
    const request = {
      certificate: record.certificate_uuid,
      event: record.event_uuid,
      timestamp: record.timestamp,
      type: record.type,
      now: Date.now() / 1000,
    };
    const answer = this.hub.open?.invoke('Scan', request).then(parseOutcome, () => null) ?? null;
    return withTimeout(hubTimeoutMs, answer);
  }

  private async followClock(jump: number): Promise<void> {
    const clockOffset = offsetAfterJump(this.reader.clockOffset, jump, this.ignoredJumps);
    if (jump > 0 && clockOffset === this.reader.clockOffset) this.ignoredJumps.push(jump);
    if (clockOffset !== this.reader.clockOffset) {
      this.reader = { ...this.reader, clockOffset };
      await saveClockOffset(await openDatabase(), this.reader);
    }
    await withTimeout(this.link.isKnownToBeDown ? 0 : httpTimeoutMs, this.refreshConfiguration());
  }

  private get contactsKey(): string {
    return `contacts-${this.reader.campaign.slug}`;
  }

  private async records(): Promise<TallyRecord[]> {
    return (await openDatabase()).getAllFromIndex('pointage', 'campaign', this.reader.campaign.slug);
  }

  private async synchronise(): Promise<SyncResult> {
    await this.checkClock();
    const db = await openDatabase();
    const { tally } = this.reader;
    // Web Locks are unavailable when storage is blocked.
    const sync = isInMemory ? exchangeAll : syncReader;
    const result: SyncResult = tally ? await sync(db, this.reader) : { kind: 'synced', unconfirmed: 0 };
    if (result.kind !== 'synced') return result;
    if (this.isConfigurationDue) await this.refreshConfiguration();
    // Delete old scans only after a successful sync. While offline, they are the only way to detect
    // duplicates.
    if (performance.now() - this.prunedAt >= pruneEveryMs) {
      this.prunedAt = performance.now();
      await pruneScans(db, this.now);
    }
    if (performance.now() - this.certificatesAt < certificatesEveryMs) return result;
    const reply = await syncCertificates(db, this.reader);
    if (reply.kind === 'offline' || reply.kind === 'unknown') return tally ? result : reply;
    this.certificatesAt = performance.now();
    return result;
  }

  private synchronised(result: SyncResult | null): void {
    if (result) this.link.record(result.kind);
    if (result?.kind === 'refused') void this.refreshConfiguration();
    if (result?.kind === 'synced') announceChange();
    this.onChange();
  }

  private async receive(message: unknown): Promise<void> {
    if (!(await applyPush(await openDatabase(), this.reader, message))) this.loop.request();
    this.changed();
  }

  private async count(message: unknown): Promise<void> {
    await saveCounters(await openDatabase(), this.reader, parseCounters(message));
    this.onChange();
  }

  private async configurationChanged(): Promise<void> {
    this.certificatesAt = Number.NEGATIVE_INFINITY;
    await this.refreshConfiguration();
    this.loop.request();
  }
}

/** Returns the result of `work`, or null on timeout. */
const withTimeout = <T>(timeoutMs: number, work: Promise<T> | null): Promise<T | null> =>
  Promise.race([work, new Promise<null>((resolve) => self.setTimeout(() => resolve(null), timeoutMs))]);

/** Fetches the reader's configuration and stores it durably before returning. */
export async function openReader(uuid: string): Promise<Reply<StoredReader>> {
  const reply = await fetchConfiguration(uuid);
  if (reply.kind !== 'ok') return reply;
  const tx = (await openDatabase()).transaction('readers', 'readwrite', { durability: 'strict' });
  await tx.store.put(reply.value);
  await tx.done;
  return reply;
}
