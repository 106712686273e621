import type { ActorsDb, StoredReader, TallyRecord } from './database';
import type { ReaderLastSeen } from '../api/last-seen-requests';
import { isScan } from '../scans/records';

const maxNewestScans = 200;

/** Another reader of the campaign. Times are Unix seconds (API clock). */
export interface OtherReader {
  readonly reader: string;
  readonly name: string;
  /** When the API received the reader's newest scan that this device knows, or null if there is none. */
  readonly scan: number | null;
  /** When the reader last connected, synced or scanned. */
  readonly at: number;
}

/** Lists the other readers that this device knows, starting with the one that has been silent the longest. */
export function listOtherReaders(
  records: readonly TallyRecord[],
  contacts: readonly ReaderLastSeen[],
  isOwn: (reader: string) => boolean,
): OtherReader[] {
  const readers = new Map<string, OtherReader>();
  const scans = records.filter((record) => isScan(record) && !record.staff);
  for (const { reader, reader_name: name, received, time } of scans) {
    const at = received ?? time;
    if (at > (readers.get(reader)?.at ?? -Infinity)) readers.set(reader, { reader, name, scan: at, at });
  }
  for (const { reader, name, contact } of contacts) {
    const scan = readers.get(reader)?.scan ?? null;
    readers.set(reader, { reader, name, scan, at: Math.max(contact, scan ?? 0) });
  }
  return [...readers.values()].filter(({ reader }) => !isOwn(reader)).sort((a, b) => a.at - b.at);
}

/** Returns the campaign's newest scans that have reached the API or came from a linked phone. */
export async function listNewestScans(db: ActorsDb, { campaign }: StoredReader): Promise<TallyRecord[]> {
  const records: TallyRecord[] = [];
  const sent = IDBKeyRange.bound([1, -Infinity], [1, Infinity]);
  let cursor = await db.transaction('pointage').store.index('settled').openCursor(sent, 'prev');
  while (cursor && records.length < maxNewestScans) {
    records.push(cursor.value);
    cursor = await cursor.continue();
  }
  return records.filter((record) => isScan(record) && record.campaign === campaign.slug);
}
