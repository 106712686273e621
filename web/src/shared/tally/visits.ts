import { fold, getVisit, isUndoOf, type Visit } from '../admission/fold';
import { getZone } from '../admission/rules';
import type { Direction, OccupancyChange, Store, StoredReader, TallyRecord } from '../database';
import { getRules } from './readers';
import { isPassageRecord, toAdmissionEvents } from './records';

type ScanStore = Store<'pointage', 'readonly'> | Store<'pointage'>;

/** A certificate with fewer events than this is read in one request. Longer histories are read by index. */
const shortHistoryLength = 50;

/**
 * Reads the events that the next answer for a certificate in a zone depends on. For a long history, these are
 * the newest exits and as many of the newest entries as the zone's policy counts, with their undos.
 */
export async function readVisitRecords(
  store: ScanStore,
  reader: StoredReader,
  certificate: string,
  zone: string,
): Promise<TallyRecord[]> {
  const byCertificate = store.index('certificate_uuid');
  const oldest = await byCertificate.getAll(certificate, shortHistoryLength);
  if (oldest.length < shortHistoryLength) return oldest;
  // Passages that version 0.1.0 stored are missing from the index until the log has been downloaded again.
  if (oldest.some((record) => isPassageRecord(record) && !record.passage)) {
    return byCertificate.getAll(certificate);
  }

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
      if (!isUndone(reader, passage, undos)) remaining--;
      cursor = next;
    }
    return records;
  };
  // One passage more than the policy needs gives the state before a new undo as well as after it.
  const entryLimit = getZone(getRules(reader), zone).max ?? 1;
  const [entries, exits] = await Promise.all([readNewest('entry', entryLimit + 1), readNewest('exit', 2)]);
  return [...entries, ...exits];
}

function isUndone(reader: StoredReader, passage: TallyRecord, undos: readonly TallyRecord[]): boolean {
  const [event] = toAdmissionEvents(reader, [passage]);
  return event !== undefined && toAdmissionEvents(reader, undos).some((undo) => isUndoOf(undo, event));
}

export const computeVisit = (reader: StoredReader, records: readonly TallyRecord[], zone: string): Visit =>
  getVisit(fold(toAdmissionEvents(reader, records)), zone);

/**
 * Marks a new event as missing from the API's counters, and stores how it changes the occupancy of its zone.
 * @param known The result of `readVisitRecords` for the event's certificate and zone.
 */
export function withOccupancyChanges(
  reader: StoredReader,
  record: TallyRecord,
  known: readonly TallyRecord[],
  zone: string,
): TallyRecord {
  const before = computeVisit(reader, known, zone).last;
  const after = computeVisit(reader, [...known, record], zone).last;
  if (before?.id === after?.id) return record;
  const occupancyChanges: OccupancyChange[] = [];
  if (before?.type === 'seen') occupancyChanges.push({ zone, count: -1, until: before.terms?.until ?? null });
  if (after?.type === 'seen') occupancyChanges.push({ zone, count: 1, until: after.terms?.until ?? null });
  return { ...record, occupancyChanges, uncountedIn: record.campaign };
}
