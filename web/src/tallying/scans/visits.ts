import { fold, getVisit, isUndoOf, type Visit } from '../admission/fold';
import { getHighestLimit, mainZone } from '../admission/rules';
import type { Direction, OccupancyChange, Store, StoredReader, TallyRecord } from '../storage/database';
import type { Snapshot, SnapshotHistory } from '../snapshot/snapshot';
import { isPassageRecord, toAdmissionEvents } from './records';

type ScanStore = Store<'pointage', 'readonly'> | Store<'pointage'>;

/** A certificate with fewer events than this is read in one request. Longer histories are read by index. */
const shortHistoryLength = 50;

/** A top-up can raise a card's limit at any time, so all its entries count. */
const isCardEntry = ({ zone = mainZone, terms }: TallyRecord): boolean =>
  zone === mainZone && terms?.policy === 'limited';

/**
 * Returns the events that the next answer for a certificate in a zone depends on, from the snapshot and the store.
 */
export async function readVisitRecords(
  store: ScanStore,
  reader: StoredReader,
  snapshot: Snapshot,
  certificate: string,
  zone: string,
): Promise<TallyRecord[]> {
  const history = snapshot.findHistory(certificate);
  return mergeHistories(history, await readStoredRecords(store, reader, history, certificate, zone));
}

/**
 * Combines a certificate's events in the snapshot with stored ones. The snapshot has the API's rows, so its copy of
 * an event counts, unless this device has yet to upload that event.
 */
export function mergeHistories(history: SnapshotHistory, stored: TallyRecord[]): TallyRecord[] {
  const { records } = history;
  if (records.length === 0) return stored;
  const merged = new Map(records.map((record) => [record.event_uuid, record]));
  for (const record of stored) {
    const row = merged.get(record.event_uuid);
    if (record.sent === 0) merged.set(record.event_uuid, record);
    else if (row) merged.set(record.event_uuid, withSnapshotRow(record, row));
    else if (!precedesShortenedHistory(record, history)) merged.set(record.event_uuid, record);
  }
  return [...merged.values()];
}

/** An own event keeps its reader's UUID. Under another link in this browser, an undo would otherwise miss its target. */
const withSnapshotRow = (record: TallyRecord, row: TallyRecord): TallyRecord => ({
  ...record,
  ...row,
  own: record.own,
  reader: record.own ? record.reader : row.reader,
  awaited: undefined,
});

/**
 * A passage from before a history with the most entries changes no answer. Without its neighbours, it could look like a
 * conflict.
 */
function precedesShortenedHistory(record: TallyRecord, history: SnapshotHistory): boolean {
  if (!history.isShortened || !isPassageRecord(record) || isCardEntry(record)) return false;
  const passages = history.records.filter((other) => isPassageRecord(other) && other.zone === record.zone);
  const entryCount = passages.filter(({ type }) => type !== 'exit').length;
  return entryCount >= history.maxEntries && passages.every(({ time }) => time > record.time);
}

/**
 * For a long history, reads only the newest exits and as many of the newest entries as the zone's policy counts, with
 * their undos.
 */
async function readStoredRecords(
  store: ScanStore,
  reader: StoredReader,
  history: SnapshotHistory,
  certificate: string,
  zone: string,
): Promise<TallyRecord[]> {
  const byCertificate = store.index('certificate_uuid');
  const oldest = await byCertificate.getAll(certificate, shortHistoryLength);
  if (oldest.length < shortHistoryLength) return oldest;

  const readNewest = async (direction: Direction, count: number): Promise<TallyRecord[]> => {
    const prefix = [certificate, zone, direction];
    const range = IDBKeyRange.bound([...prefix, -Infinity], [...prefix, Infinity]);
    const records: TallyRecord[] = [];
    let remaining = count;
    let cursor = await store.index('passages').openCursor(range, 'prev');
    while (cursor && remaining > 0) {
      const passage = cursor.value;
      const [related, next] = await Promise.all([
        store.index('related').getAll(passage.event_uuid),
        cursor.continue(),
      ]);
      const undos = related.filter((record) => record.certificate_uuid === certificate);
      records.push(passage, ...undos);
      const earlierUndos = history.records.filter(({ related }) => related === passage.event_uuid);
      if (!isUndone(reader, passage, [...undos, ...earlierUndos])) remaining--;
      cursor = next;
    }
    return records;
  };
  // One passage more than the policy needs gives the state before a new undo as well as after it.
  const entryLimit = Math.max(1, getHighestLimit(reader.rules, zone));
  const [entries, exits] = await Promise.all([readNewest('entry', entryLimit + 1), readNewest('exit', 2)]);
  if (entries.some(isCardEntry)) return byCertificate.getAll(certificate);
  // The undos of the snapshot's passages are not reached from any stored passage.
  const laterUndos = await Promise.all(
    history.records
      .filter(isPassageRecord)
      .map(({ event_uuid }) => store.index('related').getAll(event_uuid)),
  );
  return [...entries, ...exits, ...laterUndos.flat().filter((undo) => undo.certificate_uuid === certificate)];
}

export function isUndone(reader: StoredReader, passage: TallyRecord, undos: readonly TallyRecord[]): boolean {
  const [event] = toAdmissionEvents(reader, [passage]);
  return event !== undefined && toAdmissionEvents(reader, undos).some((undo) => isUndoOf(undo, event));
}

export const computeVisit = (reader: StoredReader, records: readonly TallyRecord[], zone: string): Visit =>
  getVisit(fold(toAdmissionEvents(reader, records)), zone);

export const hasConflicts = (reader: StoredReader, records: readonly TallyRecord[]): boolean =>
  fold(toAdmissionEvents(reader, records)).conflicts.length > 0;

/**
 * Records the effects of a new event that the API has not counted: how it changes the occupancy of its zone, and
 * whether its certificate needs review.
 * @param known The result of `readVisitRecords` for the event's certificate and zone.
 */
export function withEffects(
  reader: StoredReader,
  record: TallyRecord,
  known: readonly TallyRecord[],
  zone: string,
): TallyRecord {
  const state = fold(toAdmissionEvents(reader, [...known, record]));
  const marked = state.conflicts.length > 0 ? { ...record, reviewIn: record.campaign } : record;
  const before = computeVisit(reader, known, zone).last;
  const after = getVisit(state, zone).last;
  if (before?.id === after?.id) return marked;
  const occupancyChanges: OccupancyChange[] = [];
  if (before?.type === 'seen')
    occupancyChanges.push([record.campaign, zone, -1, before.terms?.until ?? Infinity]);
  if (after?.type === 'seen')
    occupancyChanges.push([record.campaign, zone, 1, after.terms?.until ?? Infinity]);
  return { ...marked, occupancyChanges };
}
