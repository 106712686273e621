import type { Answer } from '../admission/answers';
import { mainZone } from '../admission/rules';
import type { EventReply, LoggedEvent, SyncResponse, PushedEvents } from '../api/scan-format';
import { estimateApiTime } from '../common/clock';
import { processInSteps, type Priority } from '../common/scan-priority';
import { isOpenQuestion } from '../scans/questions';
import { isPassageRecord, isSameEvent, isScan, withIndexKeys } from '../scans/records';
import { hasConflicts, readVisitRecords } from '../scans/visits';
import type { Snapshot } from '../snapshot/snapshot';
import { loadSnapshot, markSnapshotOutdated } from '../snapshot/storage';
import { mergeCertificate } from '../storage/certificates';
import { saveCounters } from '../storage/counters';
import { createEmptyCursor } from '../storage/cursors';
import type { ActorsDb, Store, StoredReader, TallyRecord } from '../storage/database';

/**
 * Stores a sync response. The cursor advances only if it is still at `since`, so that a delayed response cannot
 * move it backwards.
 */
export async function applySync(
  db: ActorsDb,
  reader: StoredReader,
  since: string | undefined,
  response: SyncResponse,
  priority?: Priority,
): Promise<void> {
  // Store the counters first. Otherwise, they could replace newer ones that are pushed in the meantime.
  await saveCounters(db, reader, response.counters);
  await processInSteps([...response.replies], (replies) => recordReplies(db, reader, replies), priority);
  await storeLoggedEvents(db, reader, response.events, priority);

  const tx = db.transaction('cursors', 'readwrite');
  const cursors = tx.store;
  const cursor = (await cursors.get(reader.uuid)) ?? createEmptyCursor(reader.uuid);
  const hasAllEvents = !response.more && !response.gap;
  const lastSync = hasAllEvents ? estimateApiTime(reader) : cursor.lastSync;
  const progress =
    cursor.logPosition === since ? { logPosition: response.cursor, hasAllEvents, lastSync } : {};
  await cursors.put({ ...cursor, ...progress, refusal: null });
  await tx.done;
}

/**
 * Stores the events that the hub pushed. Pushes can be lost or reordered, so they do not move the cursor.
 * @returns False if a sync is needed to get the remaining events.
 */
export async function applyPush(db: ActorsDb, reader: StoredReader, pushed: PushedEvents): Promise<boolean> {
  await storeLoggedEvents(db, reader, pushed.events);
  return !pushed.more;
}

/** Stores the API's replies to uploaded events. */
export async function recordReplies(
  db: ActorsDb,
  reader: StoredReader,
  replies: readonly (readonly [event: string, reply: EventReply])[],
): Promise<void> {
  const snapshot = await loadSnapshot(db, reader);
  const tx = db.transaction(['pointage', 'certificates'], 'readwrite');
  for (const [event, reply] of replies) {
    await storeReply(tx.objectStore('pointage'), tx.objectStore('certificates'), snapshot, event, reply);
  }
  await tx.done;
}

async function storeReply(
  tally: Store<'pointage'>,
  certificates: Store<'certificates'>,
  snapshot: Snapshot,
  event: string,
  reply: EventReply,
): Promise<void> {
  const record = await tally.get(event);
  if (!record?.own || reply.status === 'unconfirmed') return;
  if (isDoorPassage(record)) {
    // A random ID is not taken twice. One attempt keeps a faulty reply from causing endless uploads.
    const needsNewId = reply.status === 'id-taken' && !record.hasNewId;
    if (needsNewId || contradictsDoor(record, reply.answer)) return moveToNewId(tally, record);
  }
  if (reply.ticket) {
    const { certificate_uuid: certificate, campaign } = record;
    await mergeCertificate(certificates, snapshot, { ...reply.ticket, certificate, campaign });
  }
  await tally.put(withReply(record, reply));
}

/** Returns an own event as the API has confirmed it. */
export function withReply(record: TallyRecord, reply: EventReply): TallyRecord {
  const stored =
    reply.time === undefined ? {} : { time: reply.time, terms: reply.terms, override: reply.override };
  return withIndexKeys({
    ...record,
    ...stored,
    occupancyChanges: undefined,
    sent: 1,
    doorDecision: record.doorDecision ?? getDoorDecision(record),
    zone: reply.zone ?? record.zone,
    decision: getAnswerAfterReply(record, reply),
    first: reply.first ?? record.first,
    returning: reply.returning,
  });
}

/** Returns whether this device let the attendee through without the API. */
const isDoorPassage = (record: TallyRecord): boolean =>
  record.own && record.offline === true && isPassageRecord(record);

/** Returns whether the API found a scan invalid. Only then does it replace the answer of a door. */
const isInvalidScan = (answer: Answer): boolean => ['unknown', 'foreign', 'direction'].includes(answer);

/** Returns whether a stored answer cannot belong to a door's passage, so that another event must have its ID. */
function contradictsDoor(record: TallyRecord, stored: Answer | undefined): boolean {
  if (!isDoorPassage(record) || stored === undefined || isInvalidScan(stored)) return false;
  return record.type === 'exit' ? stored !== 'left' && stored !== 'absent' : stored !== 'admitted';
}

function getDoorDecision(record: TallyRecord): TallyRecord['doorDecision'] {
  if (!isDoorPassage(record)) return undefined;
  const { decision, time, zone, terms, override } = record;
  return { decision, time, zone, terms, override };
}

/** An entry or exit whose ID stays taken does not count. A refusal keeps its reason. */
function getAnswerAfterReply(record: TallyRecord, { status, answer }: EventReply): Answer | undefined {
  if (!isScan(record)) return undefined;
  if (status === 'id-taken' && record.type !== 'refused') return 'unknown';
  return answer ?? record.decision;
}

/** Stores rows of the scan log. A row replaces this device's copy, so that all devices fold the same events. */
async function storeLoggedEvents(
  db: ActorsDb,
  reader: StoredReader,
  events: readonly LoggedEvent[],
  priority?: Priority,
): Promise<void> {
  // The API shows a reader its own UUID. The other readers in this browser know it only by its public ID.
  const rows = events.map((event) => ({
    ...event,
    campaign: reader.campaign.slug,
    reader: event.reader === reader.uuid ? reader.id : event.reader,
  }));
  await processInSteps(rows, (batch) => storeRows(db, reader, batch), priority);
}

async function storeRows(db: ActorsDb, reader: StoredReader, rows: readonly TallyRecord[]): Promise<void> {
  const snapshot = await loadSnapshot(db, reader);
  const tx = db.transaction('pointage', 'readwrite');
  const written = await Promise.all(rows.map((row) => storeRow(tx.store, reader, row)));
  const checks = written
    .filter((record) => record !== null)
    .filter((record) => isPassageRecord(record) || record.type === 'undo')
    .map((record) => checkHistory(tx.store, reader, snapshot, record));
  const [results] = await Promise.all([Promise.all(checks), tx.done]);
  if (results.includes('snapshot-outdated')) await markSnapshotOutdated(db, reader.uuid);
}

/** Returns the stored record, or null if the row had already been stored. */
async function storeRow(
  tally: Store<'pointage'>,
  reader: StoredReader,
  row: TallyRecord,
): Promise<TallyRecord | null> {
  const known = await tally.get(row.event_uuid);
  // Most rows arrive twice: as a push, and again with the next sync. The log has only one row for an ID.
  if (known?.own === false && known.received !== undefined && known.received === row.received) return null;
  const isKnown = known && isSameEvent(reader, known, row) && !contradictsDoor(known, row.decision);
  if (known && !isKnown && known.type !== 'refused') await moveToNewId(tally, known);
  const record = withIndexKeys(isKnown ? replaceWithRow(known, row) : row);
  await tally.put(record);
  return record;
}

/** Marks a new row for review if its certificate has a conflict, and checks that the snapshot still suffices. */
async function checkHistory(
  tally: Store<'pointage'>,
  reader: StoredReader,
  snapshot: Snapshot,
  record: TallyRecord,
): Promise<'ok' | 'snapshot-outdated'> {
  const { certificate_uuid: certificate, zone = mainZone } = record;
  const known = await readVisitRecords(tally, reader, snapshot, certificate, zone);
  if (hasConflicts(reader, known)) await tally.put({ ...record, reviewIn: record.campaign });
  if (record.type !== 'undo') return 'ok';

  // Each undo of a passage in a shortened history brings an older passage, which may be missing, closer to the top.
  const { records, isShortened } = snapshot.findHistory(certificate);
  const passages = new Set(records.filter(isPassageRecord).map(({ event_uuid }) => event_uuid));
  const undoCount = known.filter(({ type, related = '' }) => type === 'undo' && passages.has(related)).length;
  return isShortened && undoCount >= (snapshot.header?.spare ?? 0) ? 'snapshot-outdated' : 'ok';
}

function replaceWithRow(known: TallyRecord, row: TallyRecord): TallyRecord {
  return {
    ...known,
    ...row,
    occupancyChanges: undefined,
    own: known.own,
    reader: known.reader,
    sent: isOpenQuestion(known) ? known.sent : 1,
    awaited: undefined,
    doorDecision: undefined,
  };
}

/**
 * Keeps an event whose ID another reader has used. An own event is uploaded again under the new ID, as the door
 * decided it, and so is its undo.
 */
async function moveToNewId(tally: Store<'pointage'>, record: TallyRecord): Promise<void> {
  const moved = withNewId(record);
  await tally.delete(record.event_uuid);
  await tally.put(moved);
  if (!record.own) return;
  for (const undo of await tally.index('related').getAll(record.event_uuid)) {
    if (undo.type !== 'undo' || !undo.own) continue;
    await tally.delete(undo.event_uuid);
    await tally.put({ ...withNewId(undo), related: moved.event_uuid });
  }
}

function withNewId(record: TallyRecord): TallyRecord {
  const renamed = { ...record, occupancyChanges: undefined, event_uuid: crypto.randomUUID() };
  if (!record.own) return renamed;
  return withIndexKeys({
    ...renamed,
    ...record.doorDecision,
    doorDecision: undefined,
    hasNewId: true,
    sent: 0,
    received: undefined,
  });
}
