import { estimateApiTime } from './clock';
import type { ActorsDb, PeerScan, StoredReader } from './database';
import { postRelay } from './reader-api';

const batchSize = 500;
const maxBatches = 400;
/**
 * If the API answers with one of these outcomes, the scan is uploaded again after this many seconds.
 * `reader_ended` means that the scan's reader is no longer valid. Staff may still restore it.
 */
const retrySecondsByOutcome = { reader_ended: 600, unconfirmed: 20 } as Readonly<Record<string, number>>;

const getDueScansKeyRange = (reader: StoredReader) =>
  IDBKeyRange.bound([reader.campaign.slug, 0], [reader.campaign.slug, estimateApiTime(reader)]);

/** Returns whether this phone holds scans from other phones that the API may lack. */
export const hasScansToRelay = async (db: ActorsDb, reader: StoredReader): Promise<boolean> =>
  (await db.getKeyFromIndex('peerScans', 'due', getDueScansKeyRange(reader))) !== undefined;

/**
 * Uploads the scans that other phones have shared with this one but not yet with the API.
 * @returns Whether any scans were uploaded.
 */
export async function relayScans(db: ActorsDb, reader: StoredReader): Promise<boolean> {
  let hasSent = false;
  for (let batch = 0; batch < maxBatches; batch++) {
    const rows = await db.getAllFromIndex('peerScans', 'due', getDueScansKeyRange(reader), batchSize);
    if (rows.length === 0) break;
    const tally = db.transaction('pointage').store;
    const records = await Promise.all(rows.map(({ event }) => tally.get(event)));
    const missingFromApi = rows.filter(
      (_, index) => records[index]?.outcome === undefined || records[index].sent === 0,
    );
    const outcomes = await uploadSignedScans(db, reader, missingFromApi);
    if (!outcomes) break;
    hasSent ||= missingFromApi.length > 0;
    const tx = db.transaction(['peerScans', 'pointage'], 'readwrite');
    const writes = rows.map(async (row) => {
      const outcome = outcomes[row.event] ?? '';
      const retryDelaySeconds = retrySecondsByOutcome[outcome];
      const due = retryDelaySeconds === undefined ? undefined : estimateApiTime(reader) + retryDelaySeconds;
      await tx.objectStore('peerScans').put({ ...row, due });
      // A scan that the API did not record must stop counting. It would keep the attendee out, and staff could
      // not undo it. If the API records it later, its row restores it.
      const isUnrecorded = outcome === '' || outcome === 'reader_ended';
      const record = isUnrecorded ? await tx.objectStore('pointage').get(row.event) : undefined;
      const isKnownOnlyFromPeer = record && !record.own && record.outcome === undefined;
      if (isKnownOnlyFromPeer) await tx.objectStore('pointage').delete(row.event);
    });
    await Promise.all([...writes, tx.done]);
  }
  return hasSent;
}

/** Uploads scans with their phones' passes. Returns the outcomes by event ID, or null on failure. */
async function uploadSignedScans(db: ActorsDb, reader: StoredReader, rows: readonly PeerScan[]) {
  if (rows.length === 0) return {};
  const phones = await Promise.all(
    [...new Set(rows.map(({ phone }) => phone))].map((id) => db.get('phones', id)),
  );
  const passes = phones.flatMap((phone) => phone?.pass ?? []);
  const reply = await postRelay(
    reader.uuid,
    passes,
    rows.map(({ signed }) => signed),
  );
  return reply.kind === 'ok' ? reply.value : null;
}
