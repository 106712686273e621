import { estimateApiTime } from '../common/clock';
import type { ActorsDb, StoredReader, TallyRecord } from '../storage/database';
import { loadSnapshot } from '../snapshot/storage';
import { isPassageRecord } from './records';

// The API enforces the same limit in grains/Tallying/Ticketing/Scans/ScanRowBuilder.cs.
const maxEntryReaderUndos = 2;
const undoPeriodSeconds = 24 * 3_600;

/**
 * Returns whether the API would reject the undo of `event`, judging by the undos that this device knows. The directions
 * of other readers are unknown, so every undo of an entry counts unless staff made it.
 */
export async function exceedsUndoLimit(db: ActorsDb, reader: StoredReader, event: string): Promise<boolean> {
  const scan = await db.get('pointage', event);
  if (reader.direction !== 'entry' || !scan) return false;

  const snapshot = await loadSnapshot(db, reader);
  const history = [
    ...snapshot.findHistory(scan.certificate_uuid).records,
    ...(await db.getAllFromIndex('pointage', 'certificate_uuid', scan.certificate_uuid)),
  ];
  const recordsById = new Map(history.map((record) => [record.event_uuid, record]));
  const since = estimateApiTime(reader) - undoPeriodSeconds;
  const undos = [...recordsById.values()]
    .filter((record) => isReaderUndoOfEntry(record, recordsById) && record.related !== event)
    // The API counts an undo from its arrival.
    .filter(({ sent, received, time }) => sent === 0 || (received ?? time) > since);
  return undos.length >= maxEntryReaderUndos;
}

function isReaderUndoOfEntry(record: TallyRecord, recordsById: ReadonlyMap<string, TallyRecord>): boolean {
  if (record.type !== 'undo' || record.staff || !record.related) return false;
  const target = recordsById.get(record.related);
  // A snapshot leaves out the passages that were undone.
  if (!target) return !record.isTargetUnknown;
  return target.type === 'seen' && isPassageRecord(target);
}
