import { rewrite, type UpgradeTransaction } from './step';

/** A database has some of these, depending on the release that created it. Every index slows down every write. */
const unusedIndexes = [
  ['pointage', 'reader'],
  ['pointage', 'peerChange'],
  ['certificates', 'code'],
] as const;

/** Leads to the database of Actors 3.0. It adds the times that only later pages of version 7 stored. */
export async function addMissingTimes(tx: UpgradeTransaction): Promise<void> {
  for (const [storeName, index] of unusedIndexes) {
    const store = tx.objectStore(storeName);
    if (store.indexNames.contains(index)) store.deleteIndex(index);
  }

  await rewrite(tx, 'readers', (reader: { readonly openedAt: number; readonly clockOffset: number }) => ({
    configuredAt: reader.openedAt + reader.clockOffset,
    ...reader,
  }));
  // A snapshot of unknown age counts as old.
  await rewrite(tx, 'cursors', (cursor: { readonly snapshot?: object }) =>
    cursor.snapshot ? { ...cursor, snapshot: { storedAt: 0, ...cursor.snapshot } } : undefined,
  );
  await dateWalkIns(tx);
}

/** Dates a walk-in by its check-in. The API would otherwise issue its ticket for the day of the upload. */
async function dateWalkIns(tx: UpgradeTransaction): Promise<void> {
  const walkIns = tx.objectStore('walkIns');
  const byCertificate = tx.objectStore('pointage').index('certificate_uuid');
  for (const walkIn of (await walkIns.getAll()) as { readonly certificate: string }[]) {
    const events = (await byCertificate.getAll(walkIn.certificate)) as { readonly timestamp: number }[];
    if (events.length === 0) continue;
    await walkIns.put({ timestamp: Math.min(...events.map(({ timestamp }) => timestamp)), ...walkIn });
  }
}
