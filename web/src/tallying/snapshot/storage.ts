/**
 * Stores a reader's snapshot as a few hundred pages, because the cost of IndexedDB is per request. A new snapshot is
 * written beside the current one under its own ID. One write to the reader's cursor then makes it current.
 */
import { estimateApiTime } from '../common/clock';
import type { ActorsDb, SnapshotHeader, SnapshotPage, StoredCursor, StoredReader } from '../storage/database';
import { yieldToScans } from '../common/scan-priority';
import { createEmptyCursor, loadCursor } from '../storage/cursors';
import { Snapshot } from './snapshot';

/** The last snapshot that this page or worker loaded for each reader. */
const loaded = new Map<string, { readonly version: string; readonly snapshot: Promise<Snapshot> }>();

/** Sorts after every snapshot ID and page number, because IndexedDB sorts arrays last. */
const afterAll: never[] = [];

/** Returns a text that changes when the reader's snapshot is replaced, or personal data is removed. */
export const getDataVersion = ({ snapshot, redactionCount = 0 }: StoredCursor): string =>
  `${snapshot?.id} ${redactionCount}`;

/** Returns the reader's current snapshot, or the empty one. Reads its pages only if it has changed. */
export async function loadSnapshot(db: ActorsDb, reader: StoredReader): Promise<Snapshot> {
  return loadSnapshotAt(db, reader, await loadCursor(db, reader.uuid));
}

/** Like `loadSnapshot`, for a caller that has just read the reader's cursor. */
export async function loadSnapshotAt(
  db: ActorsDb,
  reader: StoredReader,
  cursor: StoredCursor,
): Promise<Snapshot> {
  if (!cursor.snapshot) return Snapshot.empty;
  const version = getDataVersion(cursor);
  const cached = loaded.get(reader.uuid);
  if (cached?.version === version) return cached.snapshot;
  const snapshot = readSnapshot(db, reader);
  loaded.set(reader.uuid, { version, snapshot });
  snapshot.catch(() => loaded.delete(reader.uuid));
  return snapshot;
}

async function readSnapshot(db: ActorsDb, reader: StoredReader): Promise<Snapshot> {
  // Read the cursor again in this transaction, because another tab may just have replaced the snapshot.
  const tx = db.transaction(['cursors', 'snapshotHeaders', 'snapshotPages']);
  const id = (await tx.objectStore('cursors').get(reader.uuid))?.snapshot?.id;
  if (id === undefined) return Snapshot.empty;
  const [header, pages] = await Promise.all([
    tx.objectStore('snapshotHeaders').get(reader.uuid),
    tx.objectStore('snapshotPages').getAll(IDBKeyRange.bound([reader.uuid, id], [reader.uuid, id, afterAll])),
  ]);
  if (header?.pageCount === pages.length) return new Snapshot(reader.campaign.slug, header, pages);
  // The browser has lost pages. Without the cursor, the phone reports its data as incomplete and downloads it again.
  await deleteSnapshot(db, reader.uuid);
  return Snapshot.empty;
}

/** Stores consecutive pages of a snapshot that is not current yet. */
export async function savePages(
  db: ActorsDb,
  reader: string,
  id: string,
  firstNumber: number,
  pages: readonly SnapshotPage[],
): Promise<void> {
  await yieldToScans();
  const tx = db.transaction('snapshotPages', 'readwrite');
  const writes = pages.map((page, index) => tx.store.put(page, [reader, id, firstNumber + index]));
  await Promise.all([...writes, tx.done]);
}

/**
 * Makes a completely stored snapshot current, and continues both downloads from its cursors. Scans are not touched,
 * so no unsent scan can be lost.
 */
export async function activateSnapshot(
  db: ActorsDb,
  reader: StoredReader,
  id: string,
  header: SnapshotHeader,
  pages: readonly SnapshotPage[],
): Promise<Snapshot> {
  await yieldToScans();
  const tx = db.transaction(['cursors', 'snapshotHeaders'], 'readwrite');
  const cursors = tx.objectStore('cursors');
  const cursor = (await cursors.get(reader.uuid)) ?? createEmptyCursor(reader.uuid);
  const { kind, entryLimit } = header;
  const progress = {
    // The snapshot of a reader that only verifies has no scans, so the log must not be skipped.
    logPosition: reader.tally ? header.logCursor : undefined,
    feedPosition: header.feedCursor,
    // A shared snapshot can be some minutes old.
    hasAllEvents: false,
    hasAllCertificates: false,
  };
  const activated = {
    ...cursor,
    ...progress,
    snapshot: { id, kind, entryLimit, storedAt: estimateApiTime(reader) },
  };
  await Promise.all([
    cursors.put(activated),
    tx.objectStore('snapshotHeaders').put(header, reader.uuid),
    tx.done,
  ]);
  const snapshot = new Snapshot(reader.campaign.slug, header, pages);
  loaded.set(reader.uuid, { version: getDataVersion(activated), snapshot: Promise.resolve(snapshot) });
  return snapshot;
}

/**
 * Removes personal data from some pages of the reader's current snapshot. This page's copy in memory is patched, and
 * other tabs read the snapshot again.
 */
export async function rewritePages(
  db: ActorsDb,
  reader: string,
  numbers: Iterable<number>,
  rewrite: (page: SnapshotPage) => SnapshotPage,
): Promise<void> {
  const tx = db.transaction(['cursors', 'snapshotPages'], 'readwrite');
  const cursor = (await tx.objectStore('cursors').get(reader)) ?? createEmptyCursor(reader);
  const pages = tx.objectStore('snapshotPages');
  const changed = new Map<number, SnapshotPage>();
  for (const number of numbers) {
    const key: [string, string, number] = [reader, cursor.snapshot?.id ?? '', number];
    const page = await pages.get(key);
    if (!page) continue;
    const rewritten = rewrite(page);
    changed.set(number, rewritten);
    await pages.put(rewritten, key);
  }
  const next = { ...cursor, redactionCount: (cursor.redactionCount ?? 0) + 1 };
  await Promise.all([tx.objectStore('cursors').put(next), tx.done]);

  const cached = loaded.get(reader);
  loaded.delete(reader);
  if (cached?.version !== getDataVersion(cursor)) return;
  const snapshot = cached.snapshot.then((previous) => previous.withPages(changed));
  loaded.set(reader, { version: getDataVersion(next), snapshot });
  snapshot.catch(() => loaded.delete(reader));
}

/** Deletes the pages of replaced snapshots and of interrupted downloads. Do not call it during a download. */
export async function deleteUnusedPages(db: ActorsDb, reader: string): Promise<void> {
  const id = (await loadCursor(db, reader)).snapshot?.id ?? '';
  const tx = db.transaction('snapshotPages', 'readwrite');
  await Promise.all([
    tx.store.delete(IDBKeyRange.bound([reader], [reader, id])),
    tx.store.delete(IDBKeyRange.bound([reader, id, afterAll], [reader, afterAll])),
    tx.done,
  ]);
}

/** Deletes a reader's snapshot, and resets its downloads so that they start again. */
export async function deleteSnapshot(db: ActorsDb, reader: string): Promise<void> {
  const tx = db.transaction(['cursors', 'snapshotHeaders', 'snapshotPages'], 'readwrite');
  const cursors = tx.objectStore('cursors');
  const refusal = (await cursors.get(reader))?.refusal ?? null;
  await Promise.all([
    cursors.put({ ...createEmptyCursor(reader), refusal }),
    tx.objectStore('snapshotHeaders').delete(reader),
    tx.objectStore('snapshotPages').delete(IDBKeyRange.bound([reader], [reader, afterAll])),
    tx.done,
  ]);
  loaded.delete(reader);
}

/** Requests a new snapshot at the next sync. */
export async function markSnapshotOutdated(db: ActorsDb, reader: string): Promise<void> {
  const tx = db.transaction('cursors', 'readwrite');
  const cursor = await tx.store.get(reader);
  if (cursor?.snapshot) await tx.store.put({ ...cursor, snapshot: { ...cursor.snapshot, isOutdated: true } });
  await tx.done;
}
