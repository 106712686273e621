import { unwrap } from 'idb';
import { mainZone } from '../admission/rules';
import type { Store, StoredReader, TallyRecord } from '../storage/database';
import type { Snapshot } from '../snapshot/snapshot';
import { isSameEvent, withIndexKeys } from '../scans/records';
import { readVisitRecords, withEffects } from '../scans/visits';

/** A scan that interrupts the transaction still waits for the requests that have been sent. */
const maxConcurrentRequests = 25;

/**
 * Stores the records of other phones' scans, except those that are known. All reads of a round come before its writes,
 * because a read that follows a write is slow in Chromium.
 */
export async function addPeerRecords(
  tally: Store<'pointage'>,
  reader: StoredReader,
  snapshot: Snapshot,
  records: readonly TallyRecord[],
): Promise<void> {
  const find = async (certificate: string, event: string) =>
    snapshot.findHistory(certificate).records.find(({ event_uuid }) => event_uuid === event) ??
    (await tally.get(event));

  const prepare = async (record: TallyRecord) => {
    const { certificate_uuid: certificate, event_uuid: event, related } = record;
    const target = related === undefined ? undefined : await find(certificate, related);
    const zone = target?.zone ?? record.zone ?? mainZone;
    const known = await readVisitRecords(tally, reader, snapshot, certificate, zone);
    const isKnown = known.some(({ event_uuid }) => event_uuid === event);
    return { record, newRecord: isKnown ? null : withIndexKeys(withEffects(reader, record, known, zone)) };
  };

  const store = async ({ record, newRecord }: Awaited<ReturnType<typeof prepare>>) => {
    // Nearly every record is new. Trying to add it saves the request that would look for its ID first.
    if (newRecord && (await tryAdd(tally, newRecord))) return;
    // If another reader has used the same ID, keep both events.
    const existing = await find(record.certificate_uuid, record.event_uuid);
    if (existing && !isSameEvent(reader, existing, record))
      await tally.add(withIndexKeys({ ...record, event_uuid: crypto.randomUUID() }));
  };

  for (const round of splitIntoRounds(records)) await mapInSteps(await mapInSteps(round, prepare), store);
}

/** Puts each certificate's first record in the first round, and so on. A record's effects depend on the earlier ones. */
function splitIntoRounds(records: readonly TallyRecord[]): TallyRecord[][] {
  const rounds: TallyRecord[][] = [];
  const counts = new Map<string, number>();
  for (const record of records) {
    const count = counts.get(record.certificate_uuid) ?? 0;
    counts.set(record.certificate_uuid, count + 1);
    (rounds[count] ??= []).push(record);
  }
  return rounds;
}

async function mapInSteps<Item, Result>(
  items: readonly Item[],
  request: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let start = 0; start < items.length; start += maxConcurrentRequests) {
    results.push(...(await Promise.all(items.slice(start, start + maxConcurrentRequests).map(request))));
  }
  return results;
}

/** Returns false if the record's ID is taken. The transaction then continues. */
function tryAdd(tally: Store<'pointage'>, record: TallyRecord): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const request = unwrap(tally).add(record);
    request.onsuccess = () => resolve(true);
    request.onerror = (event) => {
      if (request.error?.name !== 'ConstraintError') return reject(request.error!);
      event.preventDefault();
      event.stopPropagation();
      resolve(false);
    };
  });
}
