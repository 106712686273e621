/**
 * Follows the epoch of the API's database. A new epoch means that the database may have lost its newest
 * changes. The phone then sends its recent events again (`resend.ts`) and replaces its copy of the campaign.
 */
import type { ActorsDb, StoredReader } from '../storage/database';
import { processInSteps } from '../common/scan-priority';
import { createEmptyCursor, loadCursor, updateCursor } from '../storage/cursors';

/** How far the events have been sent again. They are sent in descending order of their IDs, which begin with the time. */
export interface ResendProgress {
  /** The ID of the last event that is done. Missing at the start. */
  readonly before?: string;
  readonly doneCount: number;
}

/** It is stored apart from the cursor, because it must survive the deletion of a snapshot. */
export interface EpochState {
  /** The epoch that the API last named. */
  readonly id?: string;
  /** The API's signed statement that an event is in its log. With it, the API notices a restore by another tool. */
  readonly receipt?: string | undefined;
  /** Set until the recent events have been sent again. */
  readonly resend?: ResendProgress | undefined;
  /** The snapshot from before the epoch, or an empty text for none. Set until the copy has been replaced. */
  readonly staleSnapshot?: string | undefined;
}

const getStateKey = (reader: string): string => `epoch-${reader}`;

export const loadEpochState = async (db: ActorsDb, reader: string): Promise<EpochState> =>
  (await db.get('meta', getStateKey(reader))) ?? {};

/** Changes the state, unless another epoch has begun in the meantime. */
export async function updateEpochState(
  db: ActorsDb,
  reader: string,
  epoch: string | undefined,
  change: EpochState,
): Promise<void> {
  const tx = db.transaction('meta', 'readwrite');
  const state = (await tx.store.get(getStateKey(reader))) as EpochState | undefined;
  if (state?.id === epoch) await tx.store.put({ ...state, ...change }, getStateKey(reader));
  await tx.done;
}

/** Stores the epoch and receipt of a response. If the epoch is new, the same transaction schedules the recovery. */
export async function observeEpoch(
  db: ActorsDb,
  reader: StoredReader,
  { epoch, receipt }: { readonly epoch?: string | undefined; readonly receipt?: string | undefined },
): Promise<void> {
  if (epoch === undefined) return;
  const known = await loadEpochState(db, reader.uuid);
  if (known.id === epoch) {
    if (receipt !== undefined) await updateEpochState(db, reader.uuid, epoch, { receipt });
    return;
  }

  if (known.id === undefined) {
    await db.put('meta', { id: epoch, receipt } satisfies EpochState, getStateKey(reader.uuid));
    return;
  }

  const tx = db.transaction(['meta', 'cursors'], 'readwrite');
  const cursor = (await tx.objectStore('cursors').get(reader.uuid)) ?? createEmptyCursor(reader.uuid);
  // The old snapshot answers scans until a new one is complete, which also replaces both positions.
  const reset = cursor.snapshot
    ? { ...cursor, snapshot: { ...cursor.snapshot, isOutdated: true } }
    : createEmptyCursor(reader.uuid);
  await tx.objectStore('cursors').put(reset);
  const staleSnapshot = cursor.snapshot?.id ?? '';
  const state: EpochState = { id: epoch, receipt, resend: { doneCount: 0 }, staleSnapshot };
  await Promise.all([tx.objectStore('meta').put(state, getStateKey(reader.uuid)), tx.done]);
}

/**
 * Deletes the stored changes to certificates, once the first snapshot of a new epoch is current. The database may have
 * lost those changes and will use their revision numbers again, so they would hide later ones.
 * @returns Whether the certificates feed must be read again.
 */
export async function discardStaleCertificates(db: ActorsDb, reader: StoredReader): Promise<boolean> {
  const { id, staleSnapshot } = await loadEpochState(db, reader.uuid);
  const { snapshot } = await loadCursor(db, reader.uuid);
  if (staleSnapshot === undefined || !snapshot || snapshot.id === staleSnapshot) return false;

  const { slug } = reader.campaign;
  await processInSteps(await db.getAllKeysFromIndex('certificates', 'campaign', slug), async (batch) => {
    const tx = db.transaction('certificates', 'readwrite');
    for (const certificate of batch) {
      const stored = await tx.store.get(certificate);
      // An erasure stays in force on this device, even if the database has lost it.
      if (stored?.erased) await tx.store.put({ ...stored, revision: 0, version: 0, aliases: undefined });
      else if (!stored?.isAwaitingIssue && !stored?.walkInError) await tx.store.delete(certificate);
    }
    await tx.done;
  });
  // The campaign's readers in this browser share the store, which may also have had changes of the new epoch.
  for (const { uuid, campaign } of await db.getAll('readers')) {
    if (campaign.slug === slug && uuid !== reader.uuid) await rewindFeed(db, uuid);
  }
  await rewindFeed(db, reader.uuid);
  await updateEpochState(db, reader.uuid, id, { staleSnapshot: undefined });
  return true;
}

async function rewindFeed(db: ActorsDb, reader: string): Promise<void> {
  const header = await db.get('snapshotHeaders', reader);
  await updateCursor(db, reader, { feedPosition: header?.feedCursor, hasAllCertificates: false });
}
