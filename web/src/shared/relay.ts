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

/** Returns the database keys of the scans to upload now. `own` lists only this phone's scans. */
async function listScansDueForRelay(db: ActorsDb, reader: StoredReader) {
  const own = (await db.get('meta', `identity-${reader.uuid}`)) as { phone?: string } | undefined;
  const due = await db.getAllKeysFromIndex('peerScans', 'due', getDueScansKeyRange(reader));
  return { all: due, own: due.filter(([phone]) => phone === own?.phone) };
}

/** Returns whether this phone holds scans from other phones that the API may lack. */
export async function hasScansToRelay(db: ActorsDb, reader: StoredReader): Promise<boolean> {
  const { all, own } = await listScansDueForRelay(db, reader);
  return all.length > own.length;
}

/**
 * Clears `due` on this phone's own scans that a normal sync has already sent to the API, so that `relayScans`
 * does not pick them up.
 */
export async function dequeueDeliveredScans(db: ActorsDb, reader: StoredReader): Promise<void> {
  const { own } = await listScansDueForRelay(db, reader);
  if (own.length === 0) return;
  const tx = db.transaction(['peerScans', 'pointage'], 'readwrite');
  const dequeueIfDelivered = async (key: [string, number]) => {
    const row = await tx.objectStore('peerScans').get(key);
    if (row && (await tx.objectStore('pointage').get(row.event))?.sent !== 0)
      await tx.objectStore('peerScans').put({ ...row, due: undefined });
  };
  await Promise.all([...own.map(dequeueIfDelivered), tx.done]);
}

/**
 * Uploads the scans that phones have shared with each other but not yet with the API, oldest first. This
 * phone's own scans are included to keep the order. Otherwise, an exit at another door could reach the API
 * before the entry at this one.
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
      // A peer's scan normally stays pending until it appears in the scan log. If the API did not record it,
      // that will not happen, so clear its pending fields here. Otherwise, `peerChange` would keep affecting
      // the occupancy, and `awaited` would hold back later scans of the same ticket.
      const record =
        outcome === '' || outcome === 'reader_ended' ? await tx.objectStore('pointage').get(row.event) : null;
      if (record?.peerChange !== undefined)
        await tx.objectStore('pointage').put({ ...record, awaited: undefined, peerChange: undefined });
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
