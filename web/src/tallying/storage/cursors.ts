import type { ActorsDb, StoredCursor, StoredReader } from './database';

/** Certificates are fetched once a minute, so they usually lag a little behind the scan log. */
const certificatesLagSeconds = 120;

export const createEmptyCursor = (reader: string): StoredCursor => ({
  reader,
  lastSync: null,
  refusal: null,
});

export const loadCursor = async (db: ActorsDb, reader: string): Promise<StoredCursor> =>
  (await db.get('cursors', reader)) ?? createEmptyCursor(reader);

export async function updateCursor(
  db: ActorsDb,
  reader: string,
  change: Partial<StoredCursor>,
): Promise<void> {
  const tx = db.transaction('cursors', 'readwrite');
  const cursor = (await tx.store.get(reader)) ?? createEmptyCursor(reader);
  await tx.store.put({ ...cursor, ...change });
  await tx.done;
}

/** Returns the highest number of entries that a zone or a ticket type counts. */
export const getEntryLimit = (reader: StoredReader): number =>
  Math.max(1, ...[...reader.rules.zones.values(), ...reader.rules.types.values()].map(({ max }) => max ?? 1));

/** Returns whether the reader has a snapshot that may no longer give the right answers. */
export function isSnapshotOutdated(reader: StoredReader, { snapshot }: StoredCursor): boolean {
  if (!snapshot) return false;
  const hasOtherKind = reader.snapshotKind !== snapshot.kind;
  return snapshot.isOutdated === true || hasOtherKind || getEntryLimit(reader) > snapshot.entryLimit;
}

/** Returns whether this device lacks scans or certificate changes that the reader's answers depend on. */
export const isIncomplete = (reader: StoredReader, cursor: StoredCursor): boolean =>
  !cursor.hasAllCertificates || (reader.tally && !cursor.hasAllEvents) || isSnapshotOutdated(reader, cursor);

/** Returns when this device last had all scans and certificate changes, or null while it lacks some. */
export function getLastFullSync(reader: StoredReader, cursor: StoredCursor): number | null {
  const { lastSync, certificatesAt = 0 } = cursor;
  if (lastSync === null || isIncomplete(reader, cursor)) return null;
  return lastSync - certificatesAt > certificatesLagSeconds ? certificatesAt : lastSync;
}
