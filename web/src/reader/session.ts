import { announceChange, onAnnounced } from '../shared/bridge';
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
import { Live } from '../shared/hub';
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
import { Judge, knownOutcome, type Asked } from './judge';
import { LinkState, SyncLoop } from './live';
import { isInMemory } from './storage';

export type Snapshot = Awaited<ReturnType<Session['snapshot']>>;

export type CodeProblem = 'invalid' | 'not-found' | 'offline' | 'limited';

// a connection that died unnoticed must not cost much: the same event by HTTP is the same scan
const hubTimeoutMs = 800;
const httpTimeoutMs = 2_000;
/** Other doors hear of a scan with its answer, or after so long without one. */
const shareAfterMs = 250;
const certificatesEveryMs = 60_000;
const pruneEveryMs = 3_600_000;

/** One reader at work: its storage, its way to the server, its answers. Knows no element of the page. */
export class Session {
  readonly judge = new Judge(this);
  readonly link: LinkState;
  readonly loop: SyncLoop;
  /** What the operator of a reader for both directions chose. */
  chosen: Direction = 'entry';
  /** Why the server does not let this reader work, since it last said so. */
  problem: Extract<Failure, { kind: 'refused' }> | null = null;
  /** Its links with other phones, once they are loaded. */
  doors: { share(): void; readonly areAllHeard: boolean } | null = null;
  private readonly hub: Live;
  private readonly clock = new ClockWatch();
  /** Jumps forward that were taken for sleep since the server last gave its time. */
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
    // pushes are lost while it is down: the page synchronises whenever it comes or goes
    this.hub = new Live(
      `/hubs/readers?reader=${reader.uuid}`,
      {
        Events: (message) => this.receive(message),
        Counters: (message) => this.count(message),
        Conflict: () => this.loop.request(),
        Configuration: () => this.configurationChanged(),
      },
      (connected) => {
        if (connected) this.link.note('ok');
        if (connected !== this.isLive) this.loop.request();
        this.isLive = connected;
      },
      { delayMs: backoffMs },
    );
    onAnnounced(onChange);
  }

  /** What the next scan is. */
  get direction(): Direction {
    const { direction = 'entry' } = this.reader;
    return direction === 'both' ? this.chosen : direction;
  }

  /** The server's clock as last known, seconds. */
  get now(): number {
    return serverNow(this.reader);
  }

  /** Resolves when `now` can be used: at once, unless the device's clock was just set. */
  async checkClock(): Promise<void> {
    const jump = this.clock.takeJump();
    if (jump !== 0) this.clockChecked = this.followClock(jump).catch(console.error);
    await this.clockChecked;
  }

  start(): void {
    if (this.reader.tally) void this.hub.start();
    this.loop.request();
  }

  /** A moment at which the network may be back. */
  wake(): void {
    this.link.networkChanged();
    this.start();
  }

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

  /** Reads every scan of the campaign: not for each change. */
  async review(): Promise<ReviewItem[]> {
    return review(await this.records());
  }

  /** Reads every scan of the campaign: not for each change. */
  async otherReaders(): Promise<OtherReader[]> {
    return otherReaders(await this.records(), await this.contacts(), (id) => isOwn(this.reader, id));
  }

  /** When the server last heard of each reader, as it last said. */
  async contacts(): Promise<readonly ReaderContact[]> {
    return ((await (await openDatabase()).get('meta', this.contactsKey)) ?? []) as readonly ReaderContact[];
  }

  /** Brings the server what other phones could not. */
  async relay(): Promise<void> {
    if (await hasScansToRelay(await openDatabase(), this.reader)) this.loop.request();
  }

  /** The database changed: this page and others look again. */
  changed(): void {
    announceChange();
    this.onChange();
  }

  /** Asks the server when it last heard of the other readers; false when it does not say now. */
  async refreshContacts(): Promise<boolean> {
    const reply = this.link.isKnownToBeDown ? null : await fetchContacts(this.reader.uuid);
    if (reply?.kind !== 'ok') return false;
    await (await openDatabase()).put('meta', reply.value, this.contactsKey);
    return true;
  }

  async certificates(): Promise<StoredCertificate[]> {
    return (await openDatabase()).getAllFromIndex('certificates', 'campaign', this.reader.campaign.slug);
  }

  /** Takes an own scan or exit back. */
  async undo(event: string): Promise<void> {
    await recordUndo(await openDatabase(), this.reader, event);
    this.loop.request();
    this.changed();
  }

  /** Marks a scan as dealt with, for all readers. */
  async resolve(scan: TallyRecord): Promise<void> {
    await recordResolve(await openDatabase(), this.reader, scan);
    this.loop.request();
    this.changed();
  }

  /** A code was shown that this page refused: the campaign's log shall know. */
  async refused(certificate: string, reason: string): Promise<void> {
    if (!this.reader.tally) return;
    await recordRefused(await openDatabase(), this.reader, certificate, reason);
    this.loop.request();
  }

  /** Only the server can tell whose code it is. */
  async byCode(code: string): Promise<StoredCertificate | CodeProblem> {
    const reply = await fetchByCode(this.reader.uuid, code);
    if (reply.kind === 'ok') return { ...reply.value, campaign: this.reader.campaign.slug };
    if (reply.kind === 'refused') return 'not-found';
    return reply.kind === 'offline' || reply.retryAfterSeconds === null ? 'offline' : 'limited';
  }

  /** Null when it cannot be had now. */
  async metadata(certificate: string): Promise<Record<string, string> | null> {
    if (this.reader.readableMetadata.length === 0) return {};
    const reply = await fetchMetadata(this.reader.campaign.slug, this.reader.uuid, certificate);
    return reply.kind === 'ok' ? reply.value : reply.kind === 'refused' ? {} : null;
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

  /** Fetches the configuration again; true when the keys changed. */
  async refreshKeys(): Promise<boolean> {
    if (this.link.isKnownToBeDown) return false;
    const kids = () => this.reader.keys.map(({ kid }) => kid).join();
    const before = kids();
    await this.refreshConfiguration();
    return kids() !== before;
  }

  /** The decision on one scan, stored: by the live connection, else by HTTP, else not now. */
  async ask(record: TallyRecord): Promise<Asked> {
    const db = await openDatabase();
    const slow = self.setTimeout(() => this.doors?.share(), shareAfterMs);
    const asked = await this.askServer(db, record).finally(() => self.clearTimeout(slow));
    announceChange();
    if (asked.kind === 'decided') return asked;
    // a synchronisation beside the question may have brought the answer
    const stored = await db.get('pointage', record.event_uuid);
    return (stored && knownOutcome(stored)) ?? asked;
  }

  private async askServer(db: ActorsDb, record: TallyRecord): Promise<Asked> {
    if (this.link.isKnownToBeDown || (await awaitsRelay(db, record))) return { kind: 'offline' };
    // a scan that overtakes older ones must say that they follow, and only HTTP can
    const overtakes = (await countPending(db, this.reader.uuid)) > 1;
    const answer = overtakes ? null : await this.askHub(record);
    if (answer) {
      await recordOutcome(db, record.event_uuid, answer);
      this.link.note('ok');
      return { kind: 'decided', outcome: answer };
    }
    const reply = await syncOne(db, this.reader, record, httpTimeoutMs);
    if (reply.kind !== 'refused') this.link.note(reply.kind);
    if (reply.kind === 'offline') return reply;
    if (reply.kind === 'ok' && reply.value.more) this.loop.request();
    // a router without its uplink: what the server could have said of other doors, their phones have said
    if (reply.kind === 'unknown' && this.doors?.areAllHeard) return { kind: 'offline' };
    const outcome = reply.kind === 'ok' ? reply.value.outcomes.get(record.event_uuid) : undefined;
    return outcome ? { kind: 'decided', outcome } : { kind: 'unknown' };
  }

  private async askHub(record: TallyRecord): Promise<EventOutcome | null> {
    const request = {
      certificate: record.certificate_uuid,
      event: record.event_uuid,
      timestamp: record.timestamp,
      type: record.type,
      now: Date.now() / 1000,
    };
    const answer = this.hub.open?.invoke('Scan', request).then(parseOutcome, () => null) ?? null;
    return within(hubTimeoutMs, answer);
  }

  private async followClock(jump: number): Promise<void> {
    const clockOffset = offsetAfterJump(this.reader.clockOffset, jump, this.ignoredJumps);
    if (jump > 0 && clockOffset === this.reader.clockOffset) this.ignoredJumps.push(jump);
    if (clockOffset !== this.reader.clockOffset) {
      this.reader = { ...this.reader, clockOffset };
      await saveClockOffset(await openDatabase(), this.reader);
    }
    await within(this.link.isKnownToBeDown ? 0 : httpTimeoutMs, this.refreshConfiguration());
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
    // Web Locks are blocked together with storage
    const sync = isInMemory ? exchangeAll : syncReader;
    const result: SyncResult = tally ? await sync(db, this.reader) : { kind: 'synced', unconfirmed: 0 };
    if (result.kind !== 'synced') return result;
    if (this.isConfigurationDue) await this.refreshConfiguration();
    // only while the server answers: offline this device is all there is to recognise a certificate by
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
    if (result) this.link.note(result.kind);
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

/** Null when it takes longer. */
const within = <T>(timeoutMs: number, work: Promise<T> | null): Promise<T | null> =>
  Promise.race([work, new Promise<null>((resolve) => self.setTimeout(() => resolve(null), timeoutMs))]);

/** Fetches the reader's configuration and stores it, on disk before this returns. */
export async function openReader(uuid: string): Promise<Reply<StoredReader>> {
  const reply = await fetchConfiguration(uuid);
  if (reply.kind !== 'ok') return reply;
  const tx = (await openDatabase()).transaction('readers', 'readwrite', { durability: 'strict' });
  await tx.store.put(reply.value);
  await tx.done;
  return reply;
}
