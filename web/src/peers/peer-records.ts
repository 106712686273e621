import { mainZone } from '../shared/admission/rules';
import type { Store, StoredReader, TallyRecord } from '../shared/database';
import type { Snapshot } from '../shared/snapshot/snapshot';
import { isSameEvent, withIndexKeys } from '../shared/tally/records';
import { readVisitRecords, withEffects } from '../shared/tally/visits';

/** A scan that interrupts the transaction still waits for the requests that have been sent. */
const maxConcurrentRecords = 20;

/**
 * Stores the records of other phones' scans, except those that are known. They are added concurrently, except that
 * each waits for the previous one with the same certificate or ID.
 */
export async function addPeerRecords(
  tally: Store<'pointage'>,
  reader: StoredReader,
  snapshot: Snapshot,
  records: readonly TallyRecord[],
): Promise<void> {
  const lastWrites = new Map<string, Promise<void>>();
  const writes: Promise<void>[] = [];
  for (const record of records) {
    const keys = [record.certificate_uuid, record.event_uuid];
    const previous = [...keys.map((key) => lastWrites.get(key)), writes.at(-maxConcurrentRecords)];
    const write = Promise.all(previous.filter((other) => other !== undefined)).then(() =>
      addPeerRecord(tally, reader, snapshot, record),
    );
    for (const key of keys) lastWrites.set(key, write);
    writes.push(write);
  }
  await Promise.all(writes);
}

async function addPeerRecord(
  tally: Store<'pointage'>,
  reader: StoredReader,
  snapshot: Snapshot,
  record: TallyRecord,
): Promise<void> {
  const logged = snapshot.findHistory(record.certificate_uuid).records;
  const find = async (event: string) =>
    logged.find(({ event_uuid }) => event_uuid === event) ?? (await tally.get(event));
  const existing = await find(record.event_uuid);
  if (existing) {
    // If another reader has used the same ID, keep both events.
    if (!isSameEvent(reader, existing, record))
      await tally.add(withIndexKeys({ ...record, event_uuid: crypto.randomUUID() }));
    return;
  }
  const target = record.related === undefined ? undefined : await find(record.related);
  const zone = target?.zone ?? record.zone ?? mainZone;
  const known = await readVisitRecords(tally, reader, snapshot, record.certificate_uuid, zone);
  await tally.add(withIndexKeys(withEffects(reader, record, known, zone)));
}
