import type { ActorsDb, StoredReader, TallyRecord } from '../storage/database';

/** Returns a reader's unsent events, oldest first. */
export const listPending = (db: ActorsDb, reader: string, limit?: number): Promise<TallyRecord[]> =>
  db.getAllFromIndex('pointage', 'outbox', IDBKeyRange.only([reader, 0]), limit);

export const countPending = (db: ActorsDb, reader: string): Promise<number> =>
  db.countFromIndex('pointage', 'outbox', IDBKeyRange.only([reader, 0]));

/**
 * Stores a reader with a new clock offset. The API corrects timestamps by the device clock at the upload, so
 * the timestamps of unsent events are moved to the new clock.
 */
export async function saveClockOffset(db: ActorsDb, reader: StoredReader): Promise<void> {
  const tx = db.transaction(['readers', 'pointage'], 'readwrite');
  await tx.objectStore('readers').put(reader);
  const tally = tx.objectStore('pointage');
  for (const record of await tally.index('outbox').getAll([reader.uuid, 0])) {
    await tally.put({ ...record, timestamp: record.time - reader.clockOffset });
  }
  await tx.done;
}
