import {
  isOwn,
  openDatabase,
  type ActorsDb,
  type PeerScan,
  type Signed,
  type StoredPhone,
  type StoredReader,
  type TallyRecord,
} from '../shared/database';
import type { Json, PeerNews } from '../shared/server';
import { insideChange, isDisplacedBy, isRefusalOf, keptSeconds } from '../shared/tally';
import { createKey, importKey, sign, verify } from './signed';

/** The server's word that a phone scans for a reader of this campaign. Times are seconds of true time. */
export interface Pass {
  readonly phone: string;
  /** The reader's public id. */
  readonly reader: string;
  readonly name: string;
  readonly key: string;
  readonly issued: number;
  readonly expires: number;
  readonly direction?: StoredReader['direction'];
  /** When the reader was created: no scan counts earlier. */
  readonly notBefore?: number | null;
}

/** One phone's scans, numbered from 1 and signed by it, as far as this phone has them. */
export interface Log {
  pass: Pass;
  signedPass: Signed;
  readonly key: CryptoKey;
  /** The number of the newest that is here. */
  count: number;
  /** When that one was made. */
  last: number;
  /** Until when all its scans are here. */
  knownAt: number;
  /** The newest time at which its phone said how many it had made. */
  head: { readonly signed: Signed; readonly count: number; readonly time: number } | null;
}

/** All that crosses of a scan. */
interface SharedScan {
  readonly phone: string;
  readonly number: number;
  /** When the one before it was made. */
  readonly after: number;
  readonly event: string;
  readonly certificate: string;
  readonly timestamp: number;
  readonly type: string;
  readonly related?: string | undefined;
  /** The server had not decided it. */
  readonly offline: boolean;
}

interface Identity {
  readonly privateKey: CryptoKey;
  readonly publicKey: string;
  /** The rest comes from the server. */
  readonly phone?: string;
  readonly passKey?: string;
  readonly revocations?: Signed;
}

export interface Context {
  readonly reader: StoredReader;
  /** The server's clock as last known, seconds. */
  readonly now: number;
}

export const maxPhones = 500;
/** The server gives a pass for any key: one reader must not take all the room. */
const maxPhonesOfReader = 50;
const maxScanLength = 500;
/** Other doors must not wait as long as a silent server lets this one wait; a little less than the session's timer. */
const answerSeconds = 0.2;
/** A little less than scans are kept, since clocks differ. */
const gapSeconds = keptSeconds - 3600;
const confirmSeconds = 120;
/** Clocks that the server has corrected differ by less. */
const skewSeconds = 300;
const undeliveredSeconds = 30 * 86_400;
/** A new pass has to go to every phone: the old one stays until so little of it is left. */
const renewAtShare = 0.98;

/** What this phone knows of the campaign's phones and their scans. It takes nothing without a signature that holds. */
export class Ledger {
  readonly logs = new Map<string, Log>();
  revocations: { signed: Signed; readers: ReadonlySet<string>; issued: number } | null = null;
  private passKey: CryptoKey | null = null;
  private turn: Promise<unknown> = Promise.resolve();

  private constructor(
    private readonly context: Context,
    private readonly database: () => Promise<ActorsDb>,
    private identity: Identity,
  ) {}

  /** A new database makes a new key, and so a new phone with its own numbers. */
  static async open(context: Context, database = openDatabase): Promise<Ledger> {
    const db = await database();
    const stored = (await db.get('meta', `identity-${context.reader.uuid}`)) as Identity | undefined;
    const ledger = new Ledger(context, database, stored ?? (await createKey()));
    if (!stored?.passKey) return ledger;
    ledger.passKey = await importKey(stored.passKey);
    for (const { pass: signedPass, count, last, knownAt } of await db.getAllFromIndex(
      'phones',
      'campaign',
      ledger.campaign,
    )) {
      const pass = JSON.parse(signedPass.text) as Pass;
      ledger.logs.set(pass.phone, {
        pass,
        signedPass,
        key: await importKey(pass.key),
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

  /** Null until the server has given a pass. */
  get own(): Log | null {
    return this.logs.get(this.identity.phone ?? '') ?? null;
  }

  isRevoked = (reader: string): boolean => this.revocations?.readers.has(reader) ?? false;

  mayLink = (log: Log | null): boolean =>
    log !== null && log.pass.expires > this.context.now && !this.isRevoked(log.pass.reader);

  sign = (kind: string, members: object): Promise<Signed> => sign(this.identity.privateKey, kind, members);

  async acceptNews({ pass, passKey, revocations }: PeerNews): Promise<void> {
    const fresh = JSON.parse(pass.text) as Pass;
    if (this.identity.phone !== fresh.phone || this.identity.passKey !== passKey) {
      await this.saveIdentity({ phone: fresh.phone, passKey });
      this.passKey = await importKey(passKey);
    }
    const held = this.own?.pass;
    const share = held ? (held.expires - fresh.issued) / (fresh.expires - fresh.issued) : 0;
    const hasChanged = held?.name !== fresh.name || held.direction !== fresh.direction;
    if (share < renewAtShare || share > 1 || hasChanged) await this.acceptPass(pass);
    await this.acceptRevocations(revocations);
  }

  /** The log of a pass's phone; null for what is no pass of this campaign, or ran out longer ago than scans are kept. A revoked one is not kept. */
  acceptPass(value: unknown): Promise<Log | null> {
    return this.inTurn(async () => {
      const read = this.passKey && (await verify(this.passKey, 'pass', value));
      if (!read) return null;
      const pass = read.said as Json & Pass;
      const known = this.logs.get(pass.phone);
      if (known && known.pass.issued >= pass.issued) return known;
      if (pass.expires < this.context.now - keptSeconds || (!known && !this.hasRoomFor(pass))) return null;
      const passes = { pass, signedPass: read.signed };
      const log = known
        ? Object.assign(known, passes)
        : { ...passes, key: await importKey(pass.key), count: 0, last: 0, knownAt: 0, head: null };
      if (!known && this.isRevoked(pass.reader) && pass.phone !== this.identity.phone) return log;
      this.logs.set(pass.phone, log);
      await this.save(log);
      return log;
    });
  }

  async acceptRevocations(value: unknown): Promise<void> {
    const read = this.passKey && (await verify(this.passKey, 'revocations', value));
    if (!read) return;
    const { readers, issued } = read.said as { readers: string[]; issued: number };
    const known = this.revocations;
    if (known && known.issued >= issued) return;
    this.revocations = { signed: read.signed, readers: new Set(readers), issued };
    if (readers.join() !== [...(known?.readers ?? [])].join())
      await this.saveIdentity({ revocations: read.signed });
  }

  /** Numbers and signs what was scanned here since; on disk before anybody hears of it, so that no number is used twice. */
  seal(): Promise<boolean> {
    return this.inTurn(async () => {
      const { own } = this;
      const db = await this.database();
      const { reader, now } = this.context;
      const ready = (await db.getAllFromIndex('pointage', 'unshared', reader.uuid))
        .filter(({ answer, related, time }) => answer ?? related ?? time < now - answerSeconds)
        .sort((a, b) => a.time - b.time);
      if (!own || ready.length === 0) return false;
      // who was turned away is nothing that other doors need to know
      const shared = ready.filter(({ answer }) => answer !== 'seen' && answer !== 'refused');
      const scans = shared.map((record, index) => ({
        phone: own.pass.phone,
        number: own.count + index + 1,
        after: Math.min(shared[index - 1]?.time ?? own.last, record.time),
        event: record.event_uuid,
        certificate: record.certificate_uuid,
        timestamp: record.time,
        type: record.type,
        related: record.related,
        offline: record.answer !== 'confirmed',
      }));
      const rows = await Promise.all(
        scans.map(async (scan) => this.rowOf(scan, await this.sign('scan', scan))),
      );
      const tx = db.transaction(['pointage', 'peerScans', 'phones'], 'readwrite', { durability: 'strict' });
      const tally = tx.objectStore('pointage');
      const unmark = async ({ event_uuid }: TallyRecord) => {
        const record = await tally.get(event_uuid);
        if (record) await tally.put({ ...record, unshared: undefined });
      };
      const next = { ...own, count: own.count + rows.length, last: shared.at(-1)?.time ?? own.last };
      await Promise.all([
        ...rows.map((row) => tx.objectStore('peerScans').add(row)),
        ...ready.map(unmark),
        this.keep(tx.objectStore('phones'), next),
        tx.done,
      ]);
      Object.assign(own, next);
      return rows.length > 0;
    });
  }

  /** Says how many scans this phone has made until now: so others know how old their knowledge of this door is. */
  async signHead(): Promise<void> {
    const { own } = this;
    if (!own) return;
    const head = { count: own.count, time: this.context.now };
    own.head = { ...head, signed: await this.sign('head', { phone: own.pass.phone, ...head }) };
  }

  acceptHead(log: Log, value: unknown): Promise<void> {
    return this.inTurn(async () => {
      const read = this.isHeeded(log) && (await verify(log.key, 'head', value));
      if (!read) return;
      const { phone, count, time } = read.said;
      if (phone !== log.pass.phone || typeof count !== 'number' || typeof time !== 'number') return;
      if (time <= (log.head?.time ?? 0) || time > this.context.now + skewSeconds) return;
      log.head = { signed: read.signed, count, time };
      log.knownAt = this.knownAt(log);
      await this.save(log);
    });
  }

  /** Takes those that go on from what is here, up to the first that does not hold; gives how many were new. */
  acceptScans(log: Log, first: number, values: readonly unknown[]): Promise<number> {
    return this.inTurn(async () => {
      if (!this.isHeeded(log)) return 0;
      const unknown = values.slice(Math.max(0, log.count - first + 1));
      const next = { ...log };
      const scans: { scan: SharedScan; signed: Signed }[] = [];
      for (const read of await Promise.all(unknown.map((value) => verify(log.key, 'scan', value)))) {
        const scan = read && read.signed.text.length <= maxScanLength && parseScan(read.said);
        if (!scan || scan.phone !== log.pass.phone) break;
        if (scan.number <= next.count) continue;
        // only what every phone has forgotten may be missing: else a phone in between could hide scans for good
        if (scan.number > next.count + 1 && scan.after > this.context.now - gapSeconds) break;
        scans.push({ scan, signed: read.signed });
        Object.assign(next, { count: scan.number, last: Math.min(scan.timestamp, this.context.now) });
      }
      if (scans.length === 0) return 0;
      next.knownAt = this.knownAt(next);
      await this.store(next, scans);
      Object.assign(log, next);
      return scans.length;
    });
  }

  async read(log: Log, after: number, limit: number): Promise<PeerScan[]> {
    const { phone } = log.pass;
    return (await this.database()).getAll(
      'peerScans',
      IDBKeyRange.bound([phone, after + 1], [phone, Infinity]),
      limit,
    );
  }

  /** Forgets old scans, except those that the server may still lack, and phones of which nothing is left. */
  prune(): Promise<void> {
    return this.inTurn(async () => {
      const { now } = this.context;
      const tx = (await this.database()).transaction(['peerScans', 'phones'], 'readwrite');
      const scans = tx.objectStore('peerScans');
      const old = await scans.index('time').getAll(IDBKeyRange.upperBound(now - keptSeconds));
      const spent = old.filter(({ due, time }) => due === undefined || time < now - undeliveredSeconds);
      await Promise.all(spent.map(({ phone, number }) => scans.delete([phone, number])));
      for (const [phone, log] of this.logs) {
        if (log === this.own || log.pass.expires >= now - keptSeconds) continue;
        if ((await scans.count(IDBKeyRange.bound([phone, 0], [phone, Infinity]))) > 0) continue;
        await tx.objectStore('phones').delete(phone);
        this.logs.delete(phone);
      }
      await tx.done;
    });
  }

  private get campaign(): string {
    return this.context.reader.campaign.slug;
  }

  private hasRoomFor({ phone, reader }: Pass): boolean {
    const ofReader = [...this.logs.values()].filter(({ pass }) => pass.reader === reader).length;
    return phone === this.identity.phone || (this.logs.size < maxPhones && ofReader < maxPhonesOfReader);
  }

  private isHeeded = (log: Log): boolean => log !== this.own && !this.isRevoked(log.pass.reader);

  private knownAt({ knownAt, last, count, head }: Log): number {
    const told = head && head.count <= count ? head.time : 0;
    return Math.min(this.context.now, Math.max(knownAt, last, told));
  }

  /** As scans of the campaign, where the door looks them up, and as they came, to be passed on. */
  private async store(log: Log, scans: readonly { scan: SharedScan; signed: Signed }[]): Promise<void> {
    const { reader, now } = this.context;
    const tx = (await this.database()).transaction(['pointage', 'peerScans', 'phones'], 'readwrite');
    const tally = tx.objectStore('pointage');
    const certificates = [...new Set(scans.map(({ scan }) => scan.certificate))];
    const [taken, lists] = await Promise.all([
      Promise.all(scans.map(({ scan }) => tally.get(scan.event))),
      Promise.all(certificates.map((certificate) => tally.index('certificate_uuid').getAll(certificate))),
    ]);
    const events = new Map(taken.flatMap((record) => (record ? [[record.event_uuid, record] as const] : [])));
    const byCertificate = new Map(certificates.map((certificate, index) => [certificate, lists[index]!]));
    const writes: Promise<unknown>[] = [this.keep(tx.objectStore('phones'), log), tx.done];
    for (const { scan, signed } of scans) {
      writes.push(tx.objectStore('peerScans').put(this.rowOf(scan, signed)));
      // it is still relayed: the server knows the direction at the time of the scan, and its log has the last word
      if (!allows(log.pass, scan.type)) continue;
      const known = byCertificate.get(scan.certificate)!;
      const isItsOwn = ({ event_uuid, reader: by }: TallyRecord) =>
        event_uuid === scan.related && (isOwn(reader, by) ? reader.id : by) === log.pass.reader;
      // as at the server, a reader takes back only what it scanned itself
      if (scan.type === 'undo' && !known.some(isItsOwn)) continue;
      const same = events.get(scan.event);
      const subject = { certificate_uuid: scan.certificate, reader: log.pass.reader };
      if (same && isRefusalOf(reader, subject, same)) continue;
      if (same && !isDisplacedBy({ type: scan.type, certificate_uuid: scan.certificate }, same)) continue;
      const time = Math.min(Math.max(scan.timestamp, log.pass.notBefore ?? 0), now);
      const record: TallyRecord = {
        event_uuid: same ? crypto.randomUUID() : scan.event,
        certificate_uuid: scan.certificate,
        sent: 1,
        timestamp: time,
        time,
        offline: scan.offline,
        reader: log.pass.reader,
        reader_name: log.pass.name,
        campaign: this.campaign,
        type: scan.type,
        own: false,
        related: scan.related,
      };
      const marks = same ? {} : { peerChange: insideChange(record, known), awaited: scan.offline };
      writes.push(tally.add({ ...record, ...marks }));
      events.set(record.event_uuid, record);
      known.push(record);
    }
    await Promise.all(writes);
  }

  private rowOf({ phone, number, event, timestamp, offline }: SharedScan, signed: Signed): PeerScan {
    const time = Math.min(timestamp, this.context.now);
    // what another phone says that the server has, the log must show: nothing counts at the doors that the staff cannot see
    const due = offline ? time : phone === this.identity.phone ? undefined : time + confirmSeconds;
    return { phone, number, campaign: this.campaign, event, time, signed, due };
  }

  private async save(log: Log): Promise<void> {
    const tx = (await this.database()).transaction('phones', 'readwrite');
    await Promise.all([this.keep(tx.store, log), tx.done]);
  }

  /** Another reader of this browser writes the same rows, and may know less. */
  private async keep(
    phones: { get(phone: string): Promise<StoredPhone | undefined>; put(row: StoredPhone): Promise<unknown> },
    { pass: { phone }, signedPass: pass, count, last, knownAt }: Log,
  ): Promise<void> {
    const stored = await phones.get(phone);
    const progress = stored && stored.count > count ? stored : { count, last, knownAt };
    await phones.put({ ...progress, phone, campaign: this.campaign, pass });
  }

  private async saveIdentity(change: Partial<Identity>): Promise<void> {
    this.identity = { ...this.identity, ...change };
    await (await this.database()).put('meta', this.identity, `identity-${this.context.reader.uuid}`);
  }

  /** One change at a time, however many links bring the same. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.turn.then(work);
    this.turn = result.catch(() => {});
    return result;
  }
}

function allows({ direction }: Pass, type: string): boolean {
  if (type === 'exit') return direction !== 'entry';
  return type !== 'seen' || direction !== 'exit';
}

const isUuid = (value: unknown): boolean =>
  typeof value === 'string' && /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(value);

function parseScan(said: Json): SharedScan | null {
  const { number, after, event, certificate, timestamp, type, related, offline } = said;
  const isWhole =
    Number.isSafeInteger(number) &&
    [after, timestamp].every((time) => typeof time === 'number' && time >= 0) &&
    [event, certificate].every(isUuid) &&
    typeof offline === 'boolean' &&
    (type === 'undo' || type === 'resolve'
      ? isUuid(related)
      : (type === 'seen' || type === 'exit') && related === undefined);
  return isWhole ? (said as Json & SharedScan) : null;
}
