import { estimateApiTime } from '../common/clock';
import type { ActorsDb, StoredReader } from './database';
import { listNewestScans } from './other-readers';

/**
 * Returns when a reader's link ends, in Unix seconds, or null if it has no end. An end that the API has computed moves
 * with the scans that this device has seen since, so that a door is not locked out while it scans offline.
 */
export async function findLinkEnd(db: ActorsDb, reader: StoredReader): Promise<number | null> {
  if (!reader.linkEnd) return reader.validityEnd;
  const { at, secondsAfterScan } = reader.linkEnd;
  const now = estimateApiTime(reader);
  if (now < at) return at;

  const ownScans = IDBKeyRange.bound([reader.uuid, -Infinity], [reader.uuid, Infinity]);
  const newest = await db.transaction('pointage').store.index('recent').openCursor(ownScans, 'prev');
  const end = Math.max(at, (newest?.value.time ?? -Infinity) + secondsAfterScan);
  if (now < end) return end;

  const atOtherDoors = (await listNewestScans(db, reader)).filter(({ staff }) => !staff);
  return Math.max(end, ...atOtherDoors.map(({ time }) => time + secondsAfterScan));
}
