import {
  openDatabase,
  type ActorsDb,
  type FormerZone,
  type PeerScan,
  type Signed,
  type StoredPhone,
  type StoredReader,
  type TallyRecord,
} from '../storage/database';
import type { JsonObject } from '../common/json';
import { createScanBatches, isInSnapshot, readScansAfter } from './peer-scans';
import type { PeersResponse } from '../api/peer-requests';
import {
  processInSteps,
  recordsPerStep,
  runInterruptibly,
  yieldThread,
  type Priority,
} from '../common/scan-priority';
import { loadSnapshot } from '../snapshot/storage';
import { isPassageRecord, isScan } from '../scans/records';
import { listUnissuedCertificates } from '../scans/walk-ins';
import { addPeerRecords } from './peer-records';
import {
  createSharedScan,
  listZones,
  maxScanTextLength,
  parseSharedScan,
  toPeerRecord,
  type PeerCredential,
  type SharedScan,
} from './shared-scans';
import { createKeyPair, importPublicKey, signMessage, verifyMessage } from './signatures';

/** The local copy of one phone's signed scans, which are numbered from 1. */
export interface PhoneLog {
  pass: PeerCredential;
  signedPass: Signed;
  /** The zones of an earlier pass, if the phone's reader has lost one. */
  formerZone?: FormerZone | undefined;
  readonly key: CryptoKey;
  /** The sequence number of the newest scan stored here. */
  count: number;
  /** The time of the newest scan stored here, in Unix seconds. */
  last: number;
  /** This copy has every scan that the phone made up to this time, in Unix seconds. */
  knownAt: number;
  /** The phone's latest signed scan count, meaning "I had made `count` scans by `time`". */
  head: { readonly signed: Signed; readonly count: number; readonly time: number } | null;
}

/** This phone's key pair and ID. The optional fields are missing until the API has issued the first pass. */
interface PhoneIdentity {
  readonly privateKey: CryptoKey;
  readonly publicKey: string;
  /** The ID of this phone. */
  readonly phone?: string;
  /** The public key that verifies the API's signature on passes and revocation lists. */
  readonly passKey?: string;
  readonly revocations?: Signed;
}

export interface ReaderContext {
  readonly reader: StoredReader;
  /** The estimated API time, in Unix seconds. */
  readonly now: number;
}

export const maxPhones = 500;
/**
 * The maximum number of phones stored per reader. Without this limit, anyone who has one reader's URL could
 * register enough phones to reach `maxPhones` and lock out the other readers.
 */
const maxPhonesPerReader = 50;
/** How long a signed scan is kept for forwarding once it has reached the API. */
const keptSeconds = 24 * 3600;
/**
 * Scans older than this may be missing from what a peer forwards, because phones delete signed scans after
 * 24 hours. The value is 23 hours, to allow for differences between clocks.
 */
const minGapAgeSeconds = keptSeconds - 3600;
/**
 * A scan that a peer made online should already have reached the API. If it is still missing from the scan
 * log at this age, this phone uploads it.
 */
const relayAfterSeconds = 120;
/** A head (signed scan count) may be dated up to this far ahead, because phones' clocks differ. */
const maxClockSkewSeconds = 300;
/** How long a scan is kept if it may not have reached the API. */
const undeliveredRetentionSeconds = 30 * 86_400;
/**
 * This phone switches to a new pass once its current one has less than 98% of its lifetime left. The API
 * offers a new pass at every poll, but each switch must be sent to all the other phones.
 */
const passRenewalFraction = 0.98;

/**
 * Stores the campaign's phones and the scans that they have signed. Accepts only data with a valid signature.
 */
export class Ledger {
  readonly logs = new Map<string, PhoneLog>();
  revocations: { signed: Signed; readers: ReadonlySet<string>; issued: number } | null = null;
  private passKey: CryptoKey | null = null;
  private changeQueue: Promise<unknown> = Promise.resolve();

  private constructor(
    private readonly context: ReaderContext,
    private readonly getDatabase: () => Promise<ActorsDb>,
    private identity: PhoneIdentity,
  ) {}

  /** Loads the ledger from the database. Creates a key pair if this phone has none yet. */
  static async open(context: ReaderContext, database = openDatabase): Promise<Ledger> {
    const db = await database();
    const stored = (await db.get('meta', `identity-${context.reader.uuid}`)) as PhoneIdentity | undefined;
    const ledger = new Ledger(context, database, stored ?? (await createKeyPair()));
    if (!stored?.passKey) return ledger;
    ledger.passKey = await importPublicKey(stored.passKey);
    for (const { pass: signedPass, formerZone, count, last, knownAt } of await db.getAllFromIndex(
      'phones',
      'campaign',
      ledger.campaignSlug,
    )) {
      const pass = JSON.parse(signedPass.text) as PeerCredential;
      ledger.logs.set(pass.phone, {
        pass,
        signedPass,
        formerZone,
        key: await importPublicKey(pass.key),
        count,
        last,
        knownAt,
        head: null,
      });
    }
    await ledger.acceptRevocations(stored.revocations);
    return ledger;
  }

  get publicKey(): string {
    return this.identity.publicKey;
  }

  /** This phone's log, or null until the API has issued a pass. */
  get ownLog(): PhoneLog | null {
    return this.logs.get(this.identity.phone ?? '') ?? null;
  }

  /** The number of scans that have arrived from other phones. */
  get peerScanCount(): number {
    const { ownLog } = this;
    return [...this.logs.values()].reduce((total, log) => (log === ownLog ? total : total + log.count), 0);
  }

  isRevoked = (reader: string): boolean => this.revocations?.readers.has(reader) ?? false;

  hasValidPass = (log: PhoneLog | null): boolean =>
    log !== null && log.pass.expires > this.context.now && !this.isRevoked(log.pass.reader);

  sign = (kind: string, fields: object): Promise<Signed> =>
    signMessage(this.identity.privateKey, kind, fields);

  async acceptPollResponse({ pass, passKey, revocations }: PeersResponse): Promise<void> {
    const newPass = JSON.parse(pass.text) as PeerCredential;
    if (this.identity.phone !== newPass.phone || this.identity.passKey !== passKey) {
      await this.saveIdentity({ phone: newPass.phone, passKey });
      this.passKey = await importPublicKey(passKey);
    }
    const currentPass = this.ownLog?.pass;
    const remainingFraction = currentPass
      ? (currentPass.expires - newPass.issued) / (newPass.expires - newPass.issued)
      : 0;
    const settings = ['name', 'direction', 'zone', 'zones', 'supervisor'] as const;
    const hasChanged = settings.some(
      (setting) => String(currentPass?.[setting]) !== String(newPass[setting]),
    );
    if (remainingFraction < passRenewalFraction || remainingFraction > 1 || hasChanged)
      await this.acceptPass(pass);
    await this.acceptRevocations(revocations);
  }

  /**
   * Verifies and stores a phone's pass, and returns that phone's log. A new phone of a revoked reader gets an
   * empty log that is not stored.
   * @returns Null if the signature is invalid, the pass expired over 24 hours ago, or there is no room for
   * another phone.
   */
  acceptPass(value: unknown): Promise<PhoneLog | null> {
    return this.enqueue(async () => {
      const verified = this.passKey && (await verifyMessage(this.passKey, 'pass', value));
      if (!verified) return null;
      const pass = verified.payload as JsonObject & PeerCredential;
      const known = this.logs.get(pass.phone);
      if (known && known.pass.issued >= pass.issued) return known;
      if (pass.expires < this.context.now - keptSeconds || (!known && !this.isWithinPhoneLimits(pass)))
        return null;
      if (known && listZones(known.pass).some((zone) => !listZones(pass).includes(zone)))
        known.formerZone = { zone: known.pass.zone, zones: known.pass.zones, until: pass.issued };
      const passes = { pass, signedPass: verified.signed };
      const log = known
        ? Object.assign(known, passes)
        : { ...passes, key: await importPublicKey(pass.key), count: 0, last: 0, knownAt: 0, head: null };
      if (!known && this.isRevoked(pass.reader) && pass.phone !== this.identity.phone) return log;
      this.logs.set(pass.phone, log);
      await this.savePhone(log);
      return log;
    });
  }

  async acceptRevocations(value: unknown): Promise<void> {
    const verified = this.passKey && (await verifyMessage(this.passKey, 'revocations', value));
    if (!verified) return;
    const { readers, issued } = verified.payload as { readers: string[]; issued: number };
    const known = this.revocations;
    if (known && known.issued >= issued) return;
    this.revocations = { signed: verified.signed, readers: new Set(readers), issued };
    if (readers.join() !== [...(known?.readers ?? [])].join())
      await this.saveIdentity({ revocations: verified.signed });
  }

  /**
   * Gives each of this phone's new scans a sequence number and a signature. The signed scans are stored
   * before they are sent to peers, so that no number is reused after a crash.
   * @returns Whether any scans were signed.
   */
  signNewScans(): Promise<boolean> {
    return this.enqueue(async () => {
      const { ownLog } = this;
      if (!ownLog) return false;
      const db = await this.getDatabase();
      const { reader } = this.context;
      // Peers ignore a scan in a zone that the pass does not name. Scans in a zone that the reader has just been
      // given therefore wait for the new pass.
      const newZones = listZones(reader).filter((zone) => !listZones(ownLog.pass).includes(zone));
      const awaitsNewPass = (record: TallyRecord) => newZones.some((zone) => zone === record.zone);
      const unshared = await db.getAllFromIndex('pointage', 'unshared', reader.uuid);
      const unissued = await listUnissuedCertificates(db);
      const ready = unshared
        .filter((record) => !awaitsNewPass(record) && !unissued.has(record.certificate_uuid))
        .sort((a, b) => a.time - b.time);
      if (ready.length === 0) return false;
      // Refusals are not shared, because no other door's answer depends on them.
      const shared = ready.filter((record) => !isScan(record) || isPassageRecord(record));
      const scans = shared.map((record, index) =>
        createSharedScan(record, {
          phone: ownLog.pass.phone,
          number: ownLog.count + index + 1,
          after: Math.min(shared[index - 1]?.time ?? ownLog.last, record.time),
        }),
      );
      const rows = await Promise.all(
        scans.map(async (scan) => this.toPeerScan(scan, await this.sign('scan', scan))),
      );
      const batches = createScanBatches(ownLog.pass.phone, this.campaignSlug, rows);
      const tx = db.transaction(['pointage', 'peerScans', 'phones'], 'readwrite', { durability: 'strict' });
      const tally = tx.objectStore('pointage');
      const clearUnshared = async ({ event_uuid }: TallyRecord) => {
        const record = await tally.get(event_uuid);
        if (record) await tally.put({ ...record, unshared: undefined });
      };
      const next = { ...ownLog, count: ownLog.count + rows.length, last: shared.at(-1)?.time ?? ownLog.last };
      await Promise.all([
        ...batches.map((batch) => tx.objectStore('peerScans').add(batch)),
        ...ready.map(clearUnshared),
        this.putPhone(tx.objectStore('phones'), next),
        tx.done,
      ]);
      Object.assign(ownLog, next);
      return rows.length > 0;
    });
  }

  /**
   * Signs this phone's head, a statement such as "I had made 42 scans by 10:15". A peer that holds all 42
   * then knows that it is up to date as of 10:15.
   */
  async signHead(): Promise<void> {
    const { ownLog } = this;
    if (!ownLog) return;
    const head = { count: ownLog.count, time: this.context.now };
    ownLog.head = { ...head, signed: await this.sign('head', { phone: ownLog.pass.phone, ...head }) };
  }

  acceptHead(log: PhoneLog, value: unknown): Promise<void> {
    return this.enqueue(async () => {
      const verified = this.canAcceptDataFrom(log) && (await verifyMessage(log.key, 'head', value));
      if (!verified) return;
      const { phone, count, time } = verified.payload;
      if (phone !== log.pass.phone || typeof count !== 'number' || typeof time !== 'number') return;
      if (time <= (log.head?.time ?? 0) || time > this.context.now + maxClockSkewSeconds) return;
      log.head = { signed: verified.signed, count, time };
      log.knownAt = this.getUpToDateTime(log);
      await this.savePhone(log);
    });
  }

  /**
   * Verifies scans from a peer and appends the new ones to a phone's log, stopping at the first invalid scan.
   * Returns the number appended.
   * @param first The sequence number of the first scan in `values`.
   */
  acceptScans(log: PhoneLog, first: number, values: readonly unknown[]): Promise<number> {
    return this.enqueue(async () => {
      if (!this.canAcceptDataFrom(log)) return 0;
      const newValues = values.slice(Math.max(0, log.count - first + 1));
      const next = { ...log };
      const scans: { scan: SharedScan; signed: Signed }[] = [];
      // A few scans are news from another door, and the scan that is being answered may depend on them.
      const priority = { isForScan: newValues.length <= recordsPerStep };
      for (const verified of await verifyScans(log.key, newValues, priority)) {
        const scan =
          verified && verified.signed.text.length <= maxScanTextLength && parseSharedScan(verified.payload);
        if (!scan || scan.phone !== log.pass.phone) break;
        if (scan.number <= next.count) continue;
        // A gap in the numbers, such as scan 7 right after scan 4, could mean that the peer is hiding scans.
        // Allow the gap only if the missing scans are old enough to have been deleted.
        if (scan.number > next.count + 1 && scan.after > this.context.now - minGapAgeSeconds) break;
        scans.push({ scan, signed: verified.signed });
        Object.assign(next, { count: scan.number, last: Math.min(scan.timestamp, this.context.now) });
      }
      if (scans.length === 0) return 0;
      next.knownAt = this.getUpToDateTime(next);
      await this.storeScans(next, scans, priority);
      Object.assign(log, next);
      return scans.length;
    });
  }

  /** Returns up to `limit` of a phone's scans whose sequence numbers are greater than `after`. */
  async readScans(log: PhoneLog, after: number, limit: number): Promise<PeerScan[]> {
    return readScansAfter(await this.getDatabase(), log.pass.phone, after, limit);
  }

  /**
   * Deletes scans after 24 hours, or after 30 days if they may not have reached the API. Also deletes a phone
   * once it has no scans left and its pass has been expired for 24 hours.
   */
  deleteOldData(): Promise<void> {
    return this.enqueue(async () => {
      const { now } = this.context;
      const tx = (await this.getDatabase()).transaction(['peerScans', 'phones'], 'readwrite');
      const scans = tx.objectStore('peerScans');
      const old = await scans.index('time').getAll(IDBKeyRange.upperBound(now - keptSeconds));
      const deletable = old.filter(
        ({ due, time }) => due === undefined || time < now - undeliveredRetentionSeconds,
      );
      await Promise.all(deletable.map(({ phone, number }) => scans.delete([phone, number])));
      for (const [phone, log] of this.logs) {
        if (log === this.ownLog || log.pass.expires >= now - keptSeconds) continue;
        if ((await scans.count(IDBKeyRange.bound([phone, 0], [phone, Infinity]))) > 0) continue;
        await tx.objectStore('phones').delete(phone);
        this.logs.delete(phone);
      }
      await tx.done;
    });
  }

  private get campaignSlug(): string {
    return this.context.reader.campaign.slug;
  }

  private isWithinPhoneLimits({ phone, reader }: PeerCredential): boolean {
    const readerPhoneCount = [...this.logs.values()].filter(({ pass }) => pass.reader === reader).length;
    return (
      phone === this.identity.phone || (this.logs.size < maxPhones && readerPhoneCount < maxPhonesPerReader)
    );
  }

  private canAcceptDataFrom = (log: PhoneLog): boolean =>
    log !== this.ownLog && !this.isRevoked(log.pass.reader);

  /** Returns how recent a log is, in Unix seconds: it has every scan that its phone made until then. */
  private getUpToDateTime({ knownAt, last, count, head }: PhoneLog): number {
    const headTime = head && head.count <= count ? head.time : 0;
    return Math.min(this.context.now, Math.max(knownAt, last, headTime));
  }

  /**
   * Stores each scan twice: as a `TallyRecord` for duplicate checks, and in its signed form for forwarding.
   */
  private async storeScans(
    log: PhoneLog,
    scans: readonly { scan: SharedScan; signed: Signed }[],
    { isForScan }: Priority,
  ): Promise<void> {
    const { reader, now } = this.context;
    const db = await this.getDatabase();
    const snapshot = await loadSnapshot(db, reader);
    const records: TallyRecord[] = [];
    const rows: PeerScan[] = [];
    for (const { scan, signed } of scans) {
      // A scan that the pass does not allow is not counted. It is still forwarded and uploaded, because the
      // reader's settings may have changed since the scan.
      const record = toPeerRecord(scan, log, reader, now);
      const isLogged = record !== null && isInSnapshot(reader, snapshot, record);
      if (record && !isLogged) records.push(record);
      const row = this.toPeerScan(scan, signed);
      rows.push(isLogged ? { ...row, due: undefined } : row);
    }
    const batches = createScanBatches(log.pass.phone, this.campaignSlug, rows);
    const begin = () => db.transaction(['pointage', 'peerScans', 'phones'], 'readwrite');
    const write = (tx: ReturnType<typeof begin>) =>
      Promise.all([
        addPeerRecords(tx.objectStore('pointage'), reader, snapshot, records),
        ...batches.map((batch) => tx.objectStore('peerScans').put(batch)),
        this.putPhone(tx.objectStore('phones'), log),
        tx.done,
      ]);
    if (isForScan) await write(begin());
    else await runInterruptibly(begin, write);
  }

  private toPeerScan({ phone, number, event, timestamp, offline }: SharedScan, signed: Signed): PeerScan {
    const time = Math.min(timestamp, this.context.now);
    // `due` is when this phone should upload the scan to the API:
    // - Another phone's offline scan: at once.
    // - Another phone's online scan: after two minutes, in case it never reached the API.
    // - This phone's scan: never, because the normal sync uploads it.
    const delay = offline ? 0 : relayAfterSeconds;
    const due = phone === this.identity.phone ? undefined : time + delay;
    return { number, event, time, signed, due };
  }

  private async savePhone(log: PhoneLog): Promise<void> {
    const tx = (await this.getDatabase()).transaction('phones', 'readwrite');
    await Promise.all([this.putPhone(tx.store, log), tx.done]);
  }

  /**
   * Saves a phone's pass and scan count. Never lowers the stored count, which another reader page in this
   * browser may have raised.
   */
  private async putPhone(
    phones: { get(phone: string): Promise<StoredPhone | undefined>; put(row: StoredPhone): Promise<unknown> },
    { pass: { phone }, signedPass: pass, formerZone, count, last, knownAt }: PhoneLog,
  ): Promise<void> {
    const stored = await phones.get(phone);
    const progress = stored && stored.count > count ? stored : { count, last, knownAt };
    await phones.put({ ...progress, phone, campaign: this.campaignSlug, pass, formerZone });
  }

  private async saveIdentity(change: Partial<PhoneIdentity>): Promise<void> {
    this.identity = { ...this.identity, ...change };
    await (await this.getDatabase()).put('meta', this.identity, `identity-${this.context.reader.uuid}`);
  }

  /** Runs changes one at a time, because several links may deliver the same data concurrently. */
  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.changeQueue.then(work);
    this.changeQueue = result.catch(() => {});
    return result;
  }
}

/** Verifies a few signatures at a time, because Chromium does so on the page's thread. */
async function verifyScans(key: CryptoKey, values: readonly unknown[], priority: Priority) {
  const results: Awaited<ReturnType<typeof verifyMessage>>[] = [];
  const verifyStep = async (step: readonly unknown[]) => {
    results.push(...(await Promise.all(step.map((value) => verifyMessage(key, 'scan', value)))));
    if (results.length < values.length) await yieldThread();
  };
  await processInSteps(values, verifyStep, priority);
  return results;
}
