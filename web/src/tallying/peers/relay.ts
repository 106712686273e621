import { estimateApiTime } from '../common/clock';
import type { ActorsDb, PeerScan, PeerScanBatch, StoredReader, TallyRecord } from '../storage/database';
import { createScanBatch, isInSnapshot } from './peer-scans';
import { postRelay } from '../api/peer-requests';
import type { RelayStatus } from '../api/scan-format';
import { processInSteps } from '../common/scan-priority';
import { loadSnapshot } from '../snapshot/storage';

const maxScansPerRequest = 500;
const maxRequests = 400;
/** The delays after which a scan that was not stored is uploaded again. Staff may still restore an ended reader. */
const retrySecondsByStatus = { 'reader-ended': 600, unconfirmed: 20 };
/** An uploaded scan is looked at again by the first sync after this delay. Its row has usually arrived by then. */
const recheckSeconds = 1;

/** A scan whose time has come, with the record that this phone counts for it. */
interface DueScan {
  readonly phone: string;
  readonly scan: PeerScan;
  readonly record: TallyRecord | undefined;
}

const getDueRange = ({ campaign }: StoredReader, now: number) =>
  IDBKeyRange.bound([campaign.slug, 0], [campaign.slug, now]);

/** Returns whether this phone holds scans from other phones that the API may lack. */
export const hasScansToRelay = async (db: ActorsDb, reader: StoredReader): Promise<boolean> =>
  (await db.getKeyFromIndex('peerScans', 'due', getDueRange(reader, estimateApiTime(reader)))) !== undefined;

/**
 * Uploads the scans that other phones have shared with this one but not yet with the API. Call it right after the
 * scan log has been read to its end, so that the stored counters include every scan that the API is known to have.
 * @returns Whether any scans were uploaded.
 */
export async function relayScans(db: ActorsDb, reader: StoredReader): Promise<boolean> {
  const startedAt = estimateApiTime(reader);
  let hasSent = false;
  for (let request = 0; request < maxRequests; request++) {
    const batches = await readDueBatches(db, reader, startedAt);
    if (batches.length === 0) break;
    const dueScans = await loadDueScans(db, batches, startedAt);
    const snapshot = await loadSnapshot(db, reader);
    const isRecorded = ({ scan, record }: DueScan) =>
      scan.isUploaded === true ||
      (record?.sent === 1 && (record.received !== undefined || isInSnapshot(reader, snapshot, record)));
    const recorded = dueScans.filter(isRecorded);
    await markAsCounted(db, recorded);

    const missingFromApi = dueScans.filter((due) => !isRecorded(due));
    const statuses = await uploadSignedScans(db, reader, missingFromApi);
    if (!statuses) break;
    hasSent ||= missingFromApi.length > 0;
    const isRefused = ({ scan }: DueScan) => (statuses.get(scan.event) ?? 'reader-ended') === 'reader-ended';
    await deleteRecords(db, missingFromApi.filter(isRefused));

    const now = Math.max(startedAt, estimateApiTime(reader));
    const updates = new Map<PeerScan, PeerScan>();
    for (const { scan } of recorded) updates.set(scan, { ...scan, due: undefined });
    for (const { scan } of missingFromApi) updates.set(scan, withStatus(scan, statuses.get(scan.event), now));
    await saveBatches(db, batches, updates);
  }
  return hasSent;
}

/** Returns as many of the due batches as fit in one request. */
async function readDueBatches(db: ActorsDb, reader: StoredReader, now: number): Promise<PeerScanBatch[]> {
  const batches: PeerScanBatch[] = [];
  let scanCount = 0;
  let cursor = await db.transaction('peerScans').store.index('due').openCursor(getDueRange(reader, now));
  while (cursor) {
    scanCount += cursor.value.scans.length;
    if (scanCount > maxScansPerRequest) break;
    batches.push(cursor.value);
    cursor = await cursor.continue();
  }
  return batches;
}

async function loadDueScans(
  db: ActorsDb,
  batches: readonly PeerScanBatch[],
  now: number,
): Promise<DueScan[]> {
  const all = batches.flatMap((batch) => batch.scans.map((scan) => ({ phone: batch.phone, scan })));
  const due = all.filter(({ scan }) => scan.due !== undefined && scan.due <= now);
  const loaded: DueScan[] = [];
  await processInSteps(due, async (step) => {
    const { store } = db.transaction('pointage');
    const reads = step.map(async (item) => ({ ...item, record: await store.get(item.scan.event) }));
    loaded.push(...(await Promise.all(reads)));
  });
  return loaded;
}

function withStatus(scan: PeerScan, status: RelayStatus | undefined, now: number): PeerScan {
  if (status === undefined) return { ...scan, due: undefined };
  if (status === 'stored') return { ...scan, isUploaded: true, due: now + recheckSeconds };
  return { ...scan, due: now + retrySecondsByStatus[status] };
}

async function saveBatches(
  db: ActorsDb,
  batches: readonly PeerScanBatch[],
  updates: ReadonlyMap<PeerScan, PeerScan>,
): Promise<void> {
  const tx = db.transaction('peerScans', 'readwrite');
  const writes = batches.map((batch) => {
    const scans = batch.scans.map((scan) => updates.get(scan) ?? scan);
    return tx.store.put(createScanBatch(batch.phone, batch.campaign, scans));
  });
  await Promise.all([...writes, tx.done]);
}

/**
 * Stops waiting for the rows of scans that the API has recorded. A row from before the snapshot never arrives, so its
 * scan would otherwise be added to the API's occupancy forever.
 */
const markAsCounted = (db: ActorsDb, scans: readonly DueScan[]): Promise<void> =>
  changeRecordsWithoutRow(db, scans, (record) => ({
    ...record,
    awaited: undefined,
    occupancyChanges: undefined,
  }));

/**
 * Deletes the records of scans that the API did not record. They would keep the attendee out, and staff could not
 * undo them. If the API records such a scan later, its row restores it.
 */
const deleteRecords = (db: ActorsDb, scans: readonly DueScan[]): Promise<void> =>
  changeRecordsWithoutRow(db, scans, () => null);

/** Changes the records that are known only from a peer. `change` returns null to delete one. */
async function changeRecordsWithoutRow(
  db: ActorsDb,
  scans: readonly DueScan[],
  change: (record: TallyRecord) => TallyRecord | null,
): Promise<void> {
  const candidates = scans.filter(({ record }) => isKnownOnlyFromPeer(record));
  await processInSteps(candidates, async (step) => {
    const tx = db.transaction('pointage', 'readwrite');
    const writes = step.map(async ({ scan }) => {
      // Read the record again, because its row may have arrived in the meantime.
      const record = await tx.store.get(scan.event);
      if (!record || !isKnownOnlyFromPeer(record)) return;
      const changed = change(record);
      if (changed) await tx.store.put(changed);
      else await tx.store.delete(scan.event);
    });
    await Promise.all([...writes, tx.done]);
  });
}

const isKnownOnlyFromPeer = (record: TallyRecord | undefined): boolean =>
  record !== undefined && !record.own && record.received === undefined;

/** Uploads scans with their phones' passes. Returns the statuses by event ID, or null on failure. */
async function uploadSignedScans(db: ActorsDb, reader: StoredReader, scans: readonly DueScan[]) {
  if (scans.length === 0) return new Map<string, RelayStatus>();
  const phones = await Promise.all(
    [...new Set(scans.map(({ phone }) => phone))].map((id) => db.get('phones', id)),
  );
  const passes = phones.flatMap((phone) => phone?.pass ?? []);
  const reply = await postRelay(
    reader.uuid,
    passes,
    scans.map(({ scan }) => scan.signed),
  );
  return reply.kind === 'ok' ? reply.value : null;
}
