/**
 * A certificate's state is its entry in the snapshot, merged with the `certificates` store. That store holds only what
 * is newer than the snapshot or missing from it.
 */
import { estimateApiTime } from '../common/clock';
import type { ActorsDb, Store, StoredCertificate, StoredReader } from './database';
import type { CertificatePage } from '../api/certificate-format';
import { processInSteps, yieldToScans, type Priority } from '../common/scan-priority';
import { getPageNumber } from '../snapshot/format';
import { redactPage } from '../snapshot/redaction';
import type { Snapshot } from '../snapshot/snapshot';
import { loadSnapshot, markSnapshotOutdated, rewritePages } from '../snapshot/storage';
import { createEmptyCursor, loadCursor } from './cursors';

const certificatesPerRead = 200;

/** Returns the newest known state of a certificate. */
export async function findCertificate(
  db: ActorsDb,
  snapshot: Snapshot,
  certificate: string,
): Promise<StoredCertificate | undefined> {
  return mergeWithSnapshot(snapshot, certificate, await db.get('certificates', certificate));
}

export function mergeWithSnapshot(
  snapshot: Snapshot,
  certificate: string,
  stored: StoredCertificate | undefined,
): StoredCertificate | undefined {
  const inSnapshot = snapshot.findCertificate(certificate);
  return stored && inSnapshot ? merge(stored, inSnapshot) : (stored ?? inSnapshot);
}

/** Returns the certificate that has a barcode with this hash. */
export async function findCertificateByBarcode(
  db: ActorsDb,
  reader: StoredReader,
  hash: string,
): Promise<StoredCertificate | undefined> {
  const snapshot = await loadSnapshot(db, reader);
  const changedOwners = await db.getAllKeysFromIndex('certificates', 'barcodes', hash);
  for (const owner of [...changedOwners, snapshot.findBarcodeOwner(hash)]) {
    const certificate = owner === undefined ? undefined : await findCertificate(db, snapshot, owner);
    // The barcode may have been removed from this certificate since.
    if (certificate?.aliases?.barcodes.includes(hash)) return certificate;
  }
  return undefined;
}

/** Yields the whole `certificates` store in small batches, and lets scans go first. */
export async function* readStoredCertificates(db: ActorsDb): AsyncGenerator<StoredCertificate[]> {
  let range: IDBKeyRange | null = null;
  while (true) {
    await yieldToScans();
    const batch: StoredCertificate[] = await db.getAll('certificates', range, certificatesPerRead);
    yield batch;
    const last = batch[certificatesPerRead - 1];
    if (!last) return;
    range = IDBKeyRange.lowerBound(last.certificate, true);
  }
}

/** Deletes the stored certificates that add nothing to a new snapshot, so that searches stay fast. */
export async function deleteSupersededCertificates(db: ActorsDb, snapshot: Snapshot): Promise<void> {
  // Another reader of the campaign in this browser may have an older snapshot, and still need them.
  const readers = await db.getAll('readers');
  const isShared = (campaign: string) =>
    readers.filter((reader) => reader.campaign.slug === campaign).length > 1;
  for await (const batch of readStoredCertificates(db)) {
    const candidates = batch.filter(({ campaign }) => !isShared(campaign));
    await processInSteps(candidates, async (certificates) => {
      const tx = db.transaction('certificates', 'readwrite');
      const deletions = certificates.map(async ({ certificate }) => {
        const inSnapshot = snapshot.findCertificate(certificate);
        const stored = inSnapshot && (await tx.store.get(certificate));
        if (stored && isUnchanged(inSnapshot, merge(stored, inSnapshot))) await tx.store.delete(certificate);
      });
      await Promise.all([...deletions, tx.done]);
    });
  }
}

/**
 * Stores a page of the certificates feed. The cursor advances only if it is still at `since`, so that a delayed
 * response cannot move it backwards.
 */
export async function applyCertificates(
  db: ActorsDb,
  reader: StoredReader,
  since: string | undefined,
  page: CertificatePage,
  priority?: Priority,
): Promise<void> {
  const snapshotId = (await loadCursor(db, reader.uuid)).snapshot?.id;
  const snapshot = await loadSnapshot(db, reader);
  const campaign = reader.campaign.slug;
  await processInSteps(
    page.certificates,
    async (entries) => {
      const tx = db.transaction('certificates', 'readwrite');
      for (const entry of entries) await mergeCertificate(tx.store, snapshot, { ...entry, campaign });
      await tx.done;
    },
    priority,
  );
  const erased = page.certificates.filter((entry) => entry.erased).map((entry) => entry.certificate);
  if (erased.length > 0) await removeErasedAttendees(db, campaign, erased, priority);
  if (page.certificates.some((entry) => lacksEntries(snapshot, entry) || isRevived(snapshot, entry)))
    await markSnapshotOutdated(db, reader.uuid);

  const tx = db.transaction('cursors', 'readwrite');
  const cursor = (await tx.store.get(reader.uuid)) ?? createEmptyCursor(reader.uuid);
  // A snapshot that became current meanwhile may still contain the erased attendees.
  if (cursor.feedPosition === since && cursor.snapshot?.id === snapshotId) {
    await tx.store.put({
      ...cursor,
      feedPosition: page.cursor,
      hasAllCertificates: !page.more,
      certificatesAt: estimateApiTime(reader),
    });
  }
  await tx.done;
}

/** Returns whether a ticket has become a card with top-ups since the snapshot left out its older entries. */
function lacksEntries(
  snapshot: Snapshot,
  { certificate, extraEntries }: Pick<StoredCertificate, 'certificate' | 'extraEntries'>,
): boolean {
  if (!extraEntries || snapshot.findCertificate(certificate)?.extraEntries) return false;
  return snapshot.findHistory(certificate).isShortened;
}

/** Returns whether a ticket that the snapshot left out, together with its scans, has been moved to a later session. */
function isRevived(
  snapshot: Snapshot,
  { certificate, aliases }: Pick<StoredCertificate, 'certificate' | 'aliases'>,
): boolean {
  const prunedBefore = snapshot.header?.prunedBefore ?? -Infinity;
  const { firstSignedUntil = Infinity, signedUntil = Infinity } = aliases ?? {};
  return (
    firstSignedUntil < prunedBefore && prunedBefore <= signedUntil && !snapshot.findCertificate(certificate)
  );
}

/** Removes attendees from the walk-ins and from the campaign's snapshots. Only their pages are rewritten. */
async function removeErasedAttendees(
  db: ActorsDb,
  campaign: string,
  certificates: readonly string[],
  priority?: Priority,
): Promise<void> {
  const readers = (await db.getAll('readers')).filter((reader) => reader.campaign.slug === campaign);
  const removeBatch = async (batch: readonly string[]) => {
    // The API may have issued a walk-in although its reply was lost.
    await Promise.all(batch.map((certificate) => db.delete('walkIns', certificate)));
    const getChanges = (id: string) => (batch.includes(id) ? { erased: true, note: undefined } : null);
    for (const { uuid } of readers) {
      const pageCount = (await db.get('snapshotHeaders', uuid))?.pageCount ?? 1;
      const numbers = new Set(batch.map((certificate) => getPageNumber(certificate, pageCount)));
      await rewritePages(db, uuid, numbers, (page) => redactPage(page, getChanges));
    }
  };
  await processInSteps(certificates, removeBatch, priority);
}

export const hasPersonalData = ({ data, details, note }: StoredCertificate): boolean =>
  Boolean(data ?? details ?? note);

/**
 * Returns whether the data is from an earlier version than the certificate's, so that it may have been corrected. What
 * was typed for a walk-in has no version.
 */
export const hasOutdatedData = ({ data, dataVersion, version, erased }: StoredCertificate): boolean =>
  data !== null && dataVersion > 0 && dataVersion < version && !erased;

export const withoutNames = (certificate: StoredCertificate): StoredCertificate => ({
  ...certificate,
  data: null,
  dataVersion: 0,
  details: undefined,
});

export const withoutPersonalData = (certificate: StoredCertificate): StoredCertificate => ({
  ...withoutNames(certificate),
  note: null,
});

/** Stores a certificate from a verified QR code or from the API. Returns its newest known state. */
export async function rememberCertificate(
  db: ActorsDb,
  snapshot: Snapshot,
  entry: StoredCertificate,
): Promise<StoredCertificate> {
  // Most scans change nothing. A read-only transaction answers those faster.
  const known = await findCertificate(db, snapshot, entry.certificate);
  if (known && isUnchanged(known, merge(known, entry))) return known;
  const tx = db.transaction('certificates', 'readwrite');
  const [merged] = await Promise.all([mergeCertificate(tx.store, snapshot, entry), tx.done]);
  return merged;
}

/** Returns the same as `rememberCertificate`, for a database that is full. */
export const mergeWithoutSaving = async (
  db: ActorsDb,
  snapshot: Snapshot,
  entry: StoredCertificate,
): Promise<StoredCertificate> =>
  merge((await findCertificate(db, snapshot, entry.certificate)) ?? entry, entry);

export async function mergeCertificate(
  store: Store<'certificates'>,
  snapshot: Snapshot,
  entry: StoredCertificate,
  ...updates: readonly StoredCertificate[]
): Promise<StoredCertificate> {
  const stored = await store.get(entry.certificate);
  const known = mergeWithSnapshot(snapshot, entry.certificate, stored);
  const merged = updates.reduce(merge, known ? merge(known, entry) : entry);
  const holdsErasedData = merged.erased && stored && hasPersonalData(stored);
  if (!known || holdsErasedData || !isUnchanged(known, merged)) await store.put(merged);
  return merged;
}

function isUnchanged(known: StoredCertificate, merged: StoredCertificate): boolean {
  const names = new Set([...Object.keys(known), ...Object.keys(merged)]) as Set<keyof StoredCertificate>;
  return [...names].every((name) => JSON.stringify(known[name]) === JSON.stringify(merged[name]));
}

/**
 * Combines two states of a certificate. A QR code has no revision, so it never replaces the type, block or note,
 * and replaces the validity only if it was signed later. A revocation and an erasure are permanent.
 */
export function merge(known: StoredCertificate, entry: StoredCertificate): StoredCertificate {
  const hasNewestRevision = entry.revision !== undefined && entry.revision >= (known.revision ?? 0);
  const hasNewestValidity =
    entry.version > known.version || (entry.version === known.version && hasNewestRevision);
  const hasNewestData =
    entry.data !== null && (known.data === null || entry.dataVersion >= known.dataVersion);
  const hasNewestAliases = entry.aliases && entry.aliases.revision >= (known.aliases?.revision ?? 0);
  // The snapshot and the feed omit empty details. Other sources without details say nothing about them.
  const statesDetails = entry.details !== undefined || (entry.aliases !== undefined && entry.data !== null);
  const { version, validityStart, validityEnd } = hasNewestValidity ? entry : known;
  const { data, dataVersion } = hasNewestData ? entry : known;
  const merged = {
    ...(hasNewestRevision ? entry : known),
    version,
    validityStart,
    validityEnd,
    data,
    dataVersion,
    details: hasNewestRevision && statesDetails ? entry.details : known.details,
    aliases: hasNewestAliases ? entry.aliases : known.aliases,
    revoked: known.revoked || entry.revoked,
  };
  return known.erased || entry.erased ? { ...withoutPersonalData(merged), erased: true } : merged;
}
