import { isCurrentOrigin, estimateApiTime } from './clock';
import {
  isOwn,
  type ActorsDb,
  type Direction,
  type StoredCertificate,
  type StoredCursor,
  type StoredReader,
  type TallyRecord,
} from './database';
import { isScanProblem } from './outcomes';
import {
  isJsonObject,
  parseEvents,
  type CertificatePage,
  type Counters,
  type EventOutcome,
  type LoggedEvent,
  type SyncResponse,
} from './reader-api';

/** What this device knows of a certificate that is shown. */
type Verdict =
  | { readonly kind: 'new' }
  /** The first scan of this stay; mine when its operator was not answered yet: the same scan, not a second one. */
  | { readonly kind: 'mine' | 'seen'; readonly record: TallyRecord };

const receivedAt = ({ received, time }: TallyRecord): number => received ?? time;

/** The events of one certificate in order, without refused ones and those taken back. */
function effective(records: readonly TallyRecord[]): TallyRecord[] {
  const undos = records.filter(
    ({ type, refusal, outcome }) => type === 'undo' && !refusal && outcome !== 'unknown',
  );
  const undone = new Set(undos.map(({ related }) => related));
  // when the server takes an entry back nobody is inside, whatever duplicates it had received until then
  const emptiedAt = Math.max(...undos.filter(({ outcome }) => outcome === 'undone').map(receivedAt));
  const counting = records
    .filter(
      ({ refusal, outcome, event_uuid }) => !refusal && !isScanProblem(outcome) && !undone.has(event_uuid),
    )
    .filter((record) => record.outcome !== 'duplicate' || receivedAt(record) > emptiedAt);
  // ties by event uuid: every device orders scans alike
  return counting.sort((a, b) => a.time - b.time || (a.event_uuid < b.event_uuid ? -1 : 1));
}

/** The scans since the last exit of one certificate, in order. */
export function currentVisit(records: readonly TallyRecord[]): TallyRecord[] {
  const ordered = effective(records);
  const lastEnd = ordered.findLastIndex(({ type }) => type === 'exit');
  return ordered.slice(lastEnd + 1).filter(({ type }) => type === 'seen');
}

const isUnanswered = ({ own, answer }: TallyRecord): boolean =>
  own && (answer === undefined || answer === 'unconfirmed');

export function judgeLocally(records: readonly TallyRecord[], reader: string): Verdict {
  const [first] = currentVisit(records);
  if (!first) return { kind: 'new' };
  return { kind: first.reader === reader && isUnanswered(first) ? 'mine' : 'seen', record: first };
}

/** An exit of which the operator was not told the fate is the same exit when the code is shown again. */
function judgeExit(records: readonly TallyRecord[]): Verdict {
  const record = records.find((known) => known.type === 'exit' && known.sent === 0 && isUnanswered(known));
  return record ? { kind: 'mine', record } : { kind: 'new' };
}

/**
 * Only a new scan waits for the disk: what is learned from the server is asked for again when it gets lost, and
 * each wait would be one of the person at the door.
 */
const strict = { durability: 'strict' } as const;

/** Looks the certificate up and, when it is new here, stores the scan or exit; on disk before this returns. */
export async function recordScan(
  db: ActorsDb,
  reader: StoredReader,
  certificate: string,
  direction: Direction = 'entry',
): Promise<{ kind: Verdict['kind']; record: TallyRecord }> {
  const tx = db.transaction('pointage', 'readwrite', strict);
  const known = await tx.store.index('certificate_uuid').getAll(certificate);
  const verdict = direction === 'exit' ? judgeExit(known) : judgeLocally(known, reader.uuid);
  const type = direction === 'exit' ? 'exit' : 'seen';
  const returning = type === 'seen' && effective(known).some((event) => event.type === 'exit');
  const record =
    verdict.kind === 'new' ? { ...createRecord(reader, type, certificate), returning } : verdict.record;
  if (verdict.kind === 'new') await tx.store.add(withInsideChange(record, known));
  await tx.done;
  return { kind: verdict.kind, record };
}

/** Stores that an own scan or exit is taken back, once. */
export async function recordUndo(db: ActorsDb, reader: StoredReader, event: string): Promise<void> {
  const tx = db.transaction('pointage', 'readwrite', strict);
  const target = await tx.store.get(event);
  const others = target ? await tx.store.index('certificate_uuid').getAll(target.certificate_uuid) : [];
  if (target?.own && !others.some(({ type, related }) => type === 'undo' && related === event)) {
    const undo = { ...createRecord(reader, 'undo', target.certificate_uuid), related: event };
    await tx.store.add(withInsideChange(undo, others));
  }
  await tx.done;
}

/** Another door's earlier scan that was heard of while this one waited for its answer; this one is then taken back. */
export async function yieldToEarlier(
  db: ActorsDb,
  reader: StoredReader,
  scan: TallyRecord,
): Promise<TallyRecord | null> {
  const [first] = currentVisit(
    await db.getAllFromIndex('pointage', 'certificate_uuid', scan.certificate_uuid),
  );
  if (scan.type !== 'seen' || !first || first.own || first.time > scan.time) return null;
  await updateRecord(db, scan.event_uuid, { answer: 'seen' });
  await recordUndo(db, reader, scan.event_uuid);
  return first;
}

/** Stores that a person has dealt with a scan; one that the server never took was kept only until then. */
export async function recordResolve(db: ActorsDb, reader: StoredReader, scan: TallyRecord): Promise<void> {
  const { certificate_uuid: certificate, event_uuid: related } = scan;
  if (scan.refusal) await db.delete('pointage', related);
  else await db.add('pointage', { ...createRecord(reader, 'resolve', certificate), related });
}

/** Stores that a code was shown which this page refused; a forged one names no certificate. */
export async function recordRefused(
  db: ActorsDb,
  reader: StoredReader,
  certificate: string,
  reason: string,
): Promise<void> {
  await db.add('pointage', { ...createRecord(reader, 'refused', certificate), reason });
}

/** By how much an event changes the number inside, given the other events of its certificate. */
export function insideChange(record: TallyRecord, known: readonly TallyRecord[]): number {
  const inside = (records: readonly TallyRecord[]) => Math.sign(currentVisit(records).length);
  return inside([...known, record]) - inside(known);
}

const withInsideChange = (record: TallyRecord, known: readonly TallyRecord[]): TallyRecord => ({
  ...record,
  insideChange: insideChange(record, known),
});

/** What the server's number lacks of other doors: what only their phones have told. */
export async function peerInsideChange(db: ActorsDb, campaign: string): Promise<number> {
  const index = db.transaction('pointage').store.index('peerChange');
  const [entered, left] = await Promise.all([index.count([campaign, 1]), index.count([campaign, -1])]);
  return entered - left;
}

/** What the server's number lacks: whom this device let in or out by itself or left to another door, and what it took back. */
export const unsentInsideChange = (pending: readonly TallyRecord[]): number =>
  pending
    .filter(({ answer, type }) => answer === 'local' || answer === 'seen' || type === 'undo')
    .reduce((sum, { insideChange = 0 }) => sum + insideChange, 0);

function createRecord(reader: StoredReader, type: string, certificate: string): TallyRecord {
  const now = Date.now();
  const hex = now.toString(16).padStart(12, '0');
  return {
    // a uuid of version 7 (RFC 9562): ids that rise with the time are cheaper to store in order
    event_uuid: `${hex.slice(0, 8)}-${hex.slice(8)}-7${crypto.randomUUID().slice(15)}`,
    certificate_uuid: certificate,
    sent: 0,
    timestamp: now / 1000,
    time: now / 1000 + reader.clockOffset,
    clockOrigin: isCurrentOrigin(reader.clockOrigin) ? reader.clockOrigin : undefined,
    reader: reader.uuid,
    reader_name: reader.name,
    campaign: reader.campaign.slug,
    type,
    own: true,
    unshared: type === 'refused' ? undefined : reader.uuid,
  };
}

export async function updateRecord(db: ActorsDb, event: string, change: Partial<TallyRecord>): Promise<void> {
  const tx = db.transaction('pointage', 'readwrite');
  const record = await tx.store.get(event);
  if (record) await tx.store.put({ ...record, ...change });
  await tx.done;
}

/** The server corrects unsent scans by the device's clock at sending, so they move with that clock. */
export async function saveClockOffset(db: ActorsDb, reader: StoredReader): Promise<void> {
  const tx = db.transaction(['readers', 'pointage'], 'readwrite');
  await tx.objectStore('readers').put(reader);
  const tally = tx.objectStore('pointage');
  for (const record of await tally.index('outbox').getAll([reader.uuid, 0])) {
    await tally.put({ ...record, timestamp: record.time - reader.clockOffset });
  }
  await tx.done;
}

export const recordOutcome = (db: ActorsDb, event: string, outcome: EventOutcome): Promise<void> =>
  updateRecord(db, event, decided(outcome));

const decided = ({ outcome, first, returning = false }: EventOutcome) => ({
  sent: outcome === 'unconfirmed' ? (0 as const) : (1 as const),
  outcome,
  returning,
  ...(first ? { first } : {}),
});

export const pendingOf = (db: ActorsDb, reader: string, limit?: number): Promise<TallyRecord[]> =>
  db.getAllFromIndex('pointage', 'outbox', IDBKeyRange.only([reader, 0]), limit);

export const countPending = (db: ActorsDb, reader: string): Promise<number> =>
  db.countFromIndex('pointage', 'outbox', IDBKeyRange.only([reader, 0]));

export const loadCursor = async (db: ActorsDb, reader: string): Promise<StoredCursor> =>
  (await db.get('cursors', reader)) ?? emptyCursor(reader);

/** Whether this device lacks scans or revocations that the reader's answers depend on. */
export const isIncomplete = (reader: StoredReader, cursor: StoredCursor): boolean =>
  !cursor.hasAllCertificates || (reader.tally && !cursor.hasAllEvents);

/** Certificates are fetched once a minute, and so usually lag a little behind the log. */
const certificatesLagSeconds = 120;

/** When this device last had both scans and revocations; null while it lacks some. */
export function lastFullSync(reader: StoredReader, cursor: StoredCursor): number | null {
  const { lastSync, certificatesAt = 0 } = cursor;
  if (lastSync === null || isIncomplete(reader, cursor)) return null;
  return lastSync - certificatesAt > certificatesLagSeconds ? certificatesAt : lastSync;
}

const emptyCursor = (reader: string): StoredCursor => ({
  reader,
  events: null,
  certificates: null,
  lastSync: null,
  refusal: null,
});

export async function updateCursor(
  db: ActorsDb,
  reader: string,
  change: Partial<StoredCursor>,
): Promise<void> {
  const tx = db.transaction('cursors', 'readwrite');
  await tx.store.put({ ...((await tx.store.get(reader)) ?? emptyCursor(reader)), ...change });
  await tx.done;
}

/**
 * Integrates one answer to a synchronisation in one transaction. The cursor moves only from where the request
 * started, so that an answer that was overtaken cannot skip anything.
 */
export async function applySync(
  db: ActorsDb,
  reader: StoredReader,
  since: string | null,
  answer: SyncResponse,
): Promise<void> {
  // first, or they would replace newer ones that are pushed meanwhile
  await saveCounters(db, reader, answer.counters);
  const tx = db.transaction(['pointage', 'cursors'], 'readwrite');
  const tally = tx.objectStore('pointage');
  for (const [event, outcome] of answer.outcomes) {
    const record = await tally.get(event);
    if (record) await tally.put({ ...record, ...decided(outcome) });
  }
  await learn(tally, reader, answer.events);
  const cursors = tx.objectStore('cursors');
  const cursor = (await cursors.get(reader.uuid)) ?? emptyCursor(reader.uuid);
  const hasAllEvents = !answer.more && !answer.gap;
  const lastSync = hasAllEvents ? estimateApiTime(reader) : cursor.lastSync;
  const moved = cursor.events === since ? { events: answer.cursor, hasAllEvents, lastSync } : {};
  await cursors.put({ ...cursor, ...moved, refusal: null });
  await tx.done;
}

/**
 * Stores what the hub pushed; false when the server says that there was more, so that a synchronisation is due. Pushes may
 * overtake each other and get lost: only a synchronisation moves the cursor.
 */
export async function applyPush(db: ActorsDb, reader: StoredReader, message: unknown): Promise<boolean> {
  if (!isJsonObject(message)) return false;
  const tx = db.transaction('pointage', 'readwrite');
  await learn(tx.store, reader, parseEvents(message.events));
  await tx.done;
  return message.more !== true;
}

type Subject = Pick<TallyRecord, 'certificate_uuid' | 'type'>;

/** Phones hear the uuid of a scan before the server does: whoever uses it for another event must not make the scan vanish. */
export const isDisplacedBy = (known: Subject, other: Subject): boolean =>
  (known.type === 'seen' || known.type === 'exit') &&
  (known.certificate_uuid !== other.certificate_uuid || known.type !== other.type);

/** Whether a logged event is this very scan, refused for its reader's direction. */
export function isRefusalOf(
  reader: StoredReader,
  scan: Pick<TallyRecord, 'certificate_uuid' | 'reader' | 'outcome'>,
  logged: LoggedEvent,
): boolean {
  if (logged.outcome !== 'direction' || logged.certificate_uuid !== scan.certificate_uuid) return false;
  const areBothOwn = isOwn(reader, scan.reader) && isOwn(reader, logged.reader);
  return areBothOwn || scan.reader === logged.reader || scan.outcome === 'direction';
}

const withNewId = (record: TallyRecord): TallyRecord => ({
  ...record,
  event_uuid: crypto.randomUUID(),
  awaited: undefined,
  peerChange: undefined,
  ...(record.own ? { sent: 0, outcome: undefined } : {}),
});

/** Whether the server lacks an earlier event of this certificate at another door: an exit must not overtake its entry. */
export async function awaitsRelay(db: ActorsDb, { certificate_uuid, time }: TallyRecord): Promise<boolean> {
  const others = await db.getAllFromIndex('pointage', 'certificate_uuid', certificate_uuid);
  return others.some((other) => other.awaited && other.time < time);
}

interface TallyStore {
  get(event: string): Promise<TallyRecord | undefined>;
  put(record: TallyRecord): Promise<unknown>;
}

/** Of an event that this device knows, the server only corrects the time and says the outcome. */
async function learn(tally: TallyStore, reader: StoredReader, events: readonly LoggedEvent[]): Promise<void> {
  for (const event of events) {
    let known = await tally.get(event.event_uuid);
    if (known && isDisplacedBy(known, event) && !isRefusalOf(reader, known, event)) {
      await tally.put(withNewId(known));
      known = undefined;
    }
    const { time, received = known?.received, outcome } = event;
    await tally.put(
      known
        ? {
            ...known,
            time,
            received,
            offline: event.offline ?? false,
            peerChange: undefined,
            awaited: undefined,
            ...(outcome ? { outcome, sent: 1 } : {}),
          }
        : { ...event, campaign: reader.campaign.slug },
    );
  }
}

/** A reader that opens gets the scans of the last 24 hours: no device needs to know older ones. */
export const keptSeconds = 24 * 3600;
const pruneBatch = 500;

/** Forgets old scans that the server has; what it has not, or does not take, stays. Gives how many went. */
export async function pruneScans(db: ActorsDb, serverNowSeconds: number): Promise<number> {
  const old = IDBKeyRange.bound([1, 0], [1, serverNowSeconds - keptSeconds], false, true);
  const events = await db.getAllKeysFromIndex('pointage', 'settled', old);
  let pruned = 0;
  // in batches, so that a scan at the door never waits long for the store
  for (let start = 0; start < events.length; start += pruneBatch) {
    const tx = db.transaction('pointage', 'readwrite');
    for (const event of events.slice(start, start + pruneBatch)) {
      const record = await tx.store.get(event);
      if (!record || record.sent === 0 || record.refusal !== undefined) continue;
      await tx.store.delete(event);
      pruned++;
    }
    await tx.done;
  }
  return pruned;
}

/** Who is inside, and when this device heard it (server clock, seconds). */
export interface KnownCounters extends Counters {
  readonly heardAt: number;
}

export async function saveCounters(
  db: ActorsDb,
  reader: StoredReader,
  counters: Counters | null,
): Promise<void> {
  if (!counters) return;
  await db.put('meta', { ...counters, heardAt: estimateApiTime(reader) }, `counters-${reader.campaign.slug}`);
}

export const loadCounters = async (db: ActorsDb, campaign: string): Promise<KnownCounters | null> =>
  ((await db.get('meta', `counters-${campaign}`)) as KnownCounters | undefined) ?? null;

/** A page of the changes feed; the cursor moves only from where the request started. */
export async function applyCertificates(
  db: ActorsDb,
  reader: StoredReader,
  since: string | null,
  page: CertificatePage,
): Promise<void> {
  const tx = db.transaction(['certificates', 'cursors'], 'readwrite');
  const store = tx.objectStore('certificates');
  for (const status of page.certificates) {
    const entry = { ...status, campaign: reader.campaign.slug };
    await store.put(merge(await store.get(entry.certificate), entry));
  }
  const cursors = tx.objectStore('cursors');
  const cursor = (await cursors.get(reader.uuid)) ?? emptyCursor(reader.uuid);
  const moved = {
    certificates: page.cursor,
    hasAllCertificates: !page.more,
    certificatesAt: estimateApiTime(reader),
  };
  if (cursor.certificates === since) await cursors.put({ ...cursor, ...moved });
  await tx.done;
}

/** Keeps what a verified code or the server said, and gives the newest that is known of it. */
export async function rememberCertificate(
  db: ActorsDb,
  entry: StoredCertificate,
): Promise<StoredCertificate> {
  const known = await db.get('certificates', entry.certificate);
  const isKnown =
    known && known.version >= entry.version && known.dataVersion >= entry.dataVersion && !entry.revoked;
  if (isKnown) return known;
  const tx = db.transaction('certificates', 'readwrite');
  const merged = merge(await tx.store.get(entry.certificate), entry);
  await tx.store.put(merged);
  await tx.done;
  return merged;
}

/** Newest wins, a revocation is for good. */
function merge(known: StoredCertificate | undefined, entry: StoredCertificate): StoredCertificate {
  if (!known) return entry;
  const newest = entry.version >= known.version ? entry : known;
  const isNewerData = entry.data && (!known.data || entry.dataVersion >= known.dataVersion);
  const { data, dataVersion } = isNewerData ? entry : known;
  return { ...newest, revoked: known.revoked || entry.revoked, data, dataVersion };
}
