/**
 * Removes the names that a reader may no longer hold. A single erased attendee is handled by `applyCertificates`.
 *
 * Scans contain no names and are never touched here, nor are unsent walk-ins. Names can therefore be removed at once,
 * even if an ended reader can never upload its last scans.
 */
import { estimateApiTime } from '../common/clock';
import type { ActorsDb, StoredCertificate, StoredReader } from './database';
import type { ApiReply } from '../api/request';
import { processInSteps, yieldToScans } from '../common/scan-priority';
import { redactPage } from '../snapshot/redaction';
import {
  deleteSnapshot,
  deleteUnusedPages,
  loadSnapshot,
  markSnapshotOutdated,
  rewritePages,
} from '../snapshot/storage';
import { hasPersonalData, readStoredCertificates, withoutNames, withoutPersonalData } from './certificates';
import { loadCursor, updateCursor } from './cursors';
import { findLinkEnd } from './link-end';
import { listUnissuedCertificates } from '../scans/walk-ins';

/** Why a reader's names must be removed. It is stored, so that an interrupted removal is repeated. */
interface NameState {
  /** Whether the API has said that the reader has ended or does not exist. */
  readonly isRejected?: boolean;
  /** Whether the reader has lost the right to names, or its campaign was anonymised. */
  readonly isOutdated?: boolean;
  /** Whether the names were removed after the reader ended. */
  readonly isCleared?: boolean;
}

const endedCodes = ['reader_unknown', 'reader_expired', 'campaign_unknown'];
const pagesPerTransaction = 4;

const getStateKey = (reader: string): string => `names-${reader}`;

/** Stores a reader's new configuration durably, and notes whether the reply makes its names obsolete. */
export async function saveConfigurationReply(
  db: ActorsDb,
  uuid: string,
  reply: ApiReply<StoredReader>,
): Promise<void> {
  const isRejected = reply.kind === 'refused' && endedCodes.includes(reply.code);
  if (reply.kind !== 'ok' && !isRejected) return;
  const tx = db.transaction(['readers', 'meta'], 'readwrite', { durability: 'strict' });
  const save = async () => {
    const previous = await tx.objectStore('readers').get(uuid);
    if (reply.kind === 'ok') await tx.objectStore('readers').put(reply.value);
    if (!previous) return;
    const state = (await tx.objectStore('meta').get(getStateKey(uuid))) as NameState | undefined;
    const isOutdated = state?.isOutdated || (reply.kind === 'ok' && outdatesNames(previous, reply.value));
    await tx.objectStore('meta').put({ ...state, isRejected, isOutdated }, getStateKey(uuid));
  };
  await Promise.all([save(), tx.done]);
}

function outdatesNames(previous: StoredReader, next: StoredReader): boolean {
  const hasLostNames = previous.holdsNames && !next.holdsNames;
  const hasLostSearch = previous.searchesOnline === true && !next.searchesOnline && !next.holdsNames;
  const hasLostDetails = (previous.shownDetails ?? []).some((key) => !next.shownDetails?.includes(key));
  return hasLostNames || hasLostSearch || hasLostDetails || next.dataGeneration > previous.dataGeneration;
}

/**
 * Removes the names of every reader on this device that has ended or whose names are outdated. A link that has ended
 * by itself also loses its snapshot. Works offline.
 * @param isClockInDoubt Whether the door may still be running. It then keeps a snapshot without names.
 */
export async function removeObsoleteNames(db: ActorsDb, isClockInDoubt = false): Promise<void> {
  const readers = await Promise.all(
    (await db.getAll('readers')).map(async (reader) => {
      const state = ((await db.get('meta', getStateKey(reader.uuid))) ?? {}) as NameState;
      const hasEnded =
        state.isRejected === true || estimateApiTime(reader) >= ((await findLinkEnd(db, reader)) ?? Infinity);
      return { reader, state, hasEnded };
    }),
  );
  for (const { reader, state, hasEnded } of readers) {
    const losesSnapshot =
      hasEnded &&
      reader.linkEnd !== undefined &&
      (state.isRejected === true || !isClockInDoubt) &&
      (await db.count('snapshotHeaders', reader.uuid)) > 0;
    const isDue = state.isOutdated === true || (hasEnded && !state.isCleared) || losesSnapshot;
    if (isDue) {
      const usable = readers
        .filter((other) => !other.hasEnded && other.reader.campaign.slug === reader.campaign.slug)
        .map((other) => other.reader);
      await removeNames(db, reader, usable);
    }
    if (losesSnapshot) await deleteSnapshot(db, reader.uuid);
    if (isDue || (state.isCleared && !hasEnded)) {
      const tx = db.transaction('meta', 'readwrite');
      const current = (await tx.store.get(getStateKey(reader.uuid))) as NameState | undefined;
      const isOutdated = current?.isOutdated === true && !state.isOutdated;
      await tx.store.put({ ...current, isOutdated, isCleared: hasEnded }, getStateKey(reader.uuid));
      await tx.done;
    }
  }
}

/** @param usable The readers of the campaign on this device that have not ended. */
async function removeNames(
  db: ActorsDb,
  reader: StoredReader,
  usable: readonly StoredReader[],
): Promise<void> {
  // Request the downloads first. A reader that is used again must not take what is left for complete.
  await markSnapshotOutdated(db, reader.uuid);
  const { snapshot } = await loadCursor(db, reader.uuid);
  if (!snapshot) await updateCursor(db, reader.uuid, { feedPosition: undefined, hasAllCertificates: false });

  // The readers of a campaign share the `certificates` store. A usable one still needs the notes.
  if (!usable.some((other) => other !== reader && other.holdsNames)) {
    await redactCertificates(db, reader, () => true, usable.length > 0 ? withoutNames : withoutPersonalData);
  }

  const changes = usable.includes(reader) ? {} : { note: undefined };
  const pageNumbers = [...Array((await db.get('snapshotHeaders', reader.uuid))?.pageCount ?? 0).keys()];
  // Without a snapshot, one call still counts the redaction, which makes the page redraw its lists.
  do {
    await yieldToScans();
    await rewritePages(db, reader.uuid, pageNumbers.splice(0, pagesPerTransaction), (page) =>
      redactPage(page, () => changes),
    );
  } while (pageNumbers.length > 0);
  // An interrupted download may have left pages. The next download of a usable reader deletes them.
  if (!usable.includes(reader)) await deleteUnusedPages(db, reader.uuid);
}

/**
 * Removes what this device holds about the erased attendees of a new snapshot. Their erasures precede the snapshot's
 * cursor, so the certificates feed does not deliver them.
 */
export async function applySnapshotErasures(db: ActorsDb, reader: StoredReader): Promise<void> {
  const cursor = await loadCursor(db, reader.uuid);
  const id = cursor.snapshot?.id;
  if (id === undefined || id === cursor.erasuresAppliedFor) return;
  const snapshot = await loadSnapshot(db, reader);
  const isErased = (certificate: string) => snapshot.findCertificate(certificate)?.erased === true;
  for (const walkIn of [...(await listUnissuedCertificates(db))].filter(isErased)) {
    await db.delete('walkIns', walkIn);
  }
  await redactCertificates(db, reader, isErased, (stored) => ({
    ...withoutPersonalData(stored),
    erased: true,
  }));
  await updateCursor(db, reader.uuid, { erasuresAppliedFor: id });
}

async function redactCertificates(
  db: ActorsDb,
  reader: StoredReader,
  isAffected: (certificate: string) => boolean,
  redact: (stored: StoredCertificate) => StoredCertificate,
): Promise<void> {
  const unissued = await listUnissuedCertificates(db);
  for await (const batch of readStoredCertificates(db)) {
    const affected = batch
      .filter((stored) => stored.campaign === reader.campaign.slug && hasPersonalData(stored))
      .filter(({ certificate }) => !unissued.has(certificate) && isAffected(certificate));
    await processInSteps(affected, async (certificates) => {
      const tx = db.transaction('certificates', 'readwrite');
      for (const { certificate } of certificates) {
        const stored = await tx.store.get(certificate);
        if (stored) await tx.store.put(redact(stored));
      }
      await tx.done;
    });
  }
}
