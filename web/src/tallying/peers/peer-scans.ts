/** Stores and reads the signed scans that phones forward to each other and to the API. */
import type { ActorsDb, PeerScan, PeerScanBatch, StoredReader, TallyRecord } from '../storage/database';
import type { Snapshot } from '../snapshot/snapshot';
import { isSameEvent } from '../scans/records';

const maxScansPerBatch = 200;

/** Groups a phone's scans, which must be in the order of their numbers. */
export function createScanBatches(
  phone: string,
  campaign: string,
  scans: readonly PeerScan[],
): PeerScanBatch[] {
  const batches: PeerScanBatch[] = [];
  for (let start = 0; start < scans.length; start += maxScansPerBatch) {
    batches.push(createScanBatch(phone, campaign, scans.slice(start, start + maxScansPerBatch)));
  }
  return batches;
}

export function createScanBatch(phone: string, campaign: string, scans: readonly PeerScan[]): PeerScanBatch {
  const dueTimes = scans.flatMap(({ due }) => due ?? []);
  return {
    phone,
    campaign,
    number: scans.at(-1)!.number,
    time: Math.max(...scans.map(({ time }) => time)),
    due: dueTimes.length > 0 ? Math.min(...dueTimes) : undefined,
    scans,
  };
}

/** Returns the first of a phone's scans whose numbers are greater than `after`, at most `limit` of them. */
export async function readScansAfter(
  db: ActorsDb,
  phone: string,
  after: number,
  limit: number,
): Promise<PeerScan[]> {
  const { store } = db.transaction('peerScans');
  const [withinLimit, next] = await Promise.all([
    store.getAll(IDBKeyRange.bound([phone, after + 1], [phone, after + limit])),
    store.getAll(IDBKeyRange.bound([phone, after + limit], [phone, Infinity], true), 1),
  ]);
  // Batches overlap if two reader pages in this browser have received the same scans.
  const stored = [...withinLimit, ...next].flatMap(({ scans }) => scans);
  const byNumber = new Map(stored.map((scan) => [scan.number, scan]));
  return [...byNumber.values()]
    .filter(({ number }) => number > after)
    .sort((a, b) => a.number - b.number)
    .slice(0, limit);
}

/** Returns whether the snapshot has this event, which proves that the API has recorded it. */
export const isInSnapshot = (reader: StoredReader, snapshot: Snapshot, record: TallyRecord): boolean =>
  snapshot
    .findHistory(record.certificate_uuid)
    .records.some((row) => row.event_uuid === record.event_uuid && isSameEvent(reader, row, record));
