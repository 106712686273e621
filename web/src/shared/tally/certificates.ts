import { estimateApiTime } from '../clock';
import type { ActorsDb, Store, StoredCertificate, StoredReader } from '../database';
import type { CertificatePage } from '../reader-api';
import { createEmptyCursor } from './cursors';

/**
 * Stores a page of the certificates feed. The cursor advances only if it is still at `since`, so that a delayed
 * response cannot move it backwards.
 */
export async function applyCertificates(
  db: ActorsDb,
  reader: StoredReader,
  since: string | undefined,
  page: CertificatePage,
): Promise<void> {
  const tx = db.transaction(['certificates', 'cursors'], 'readwrite');
  for (const entry of page.certificates) {
    await mergeCertificate(tx.objectStore('certificates'), { ...entry, campaign: reader.campaign.slug });
  }
  const cursors = tx.objectStore('cursors');
  const cursor = (await cursors.get(reader.uuid)) ?? createEmptyCursor(reader.uuid);
  if (cursor.feedPosition === since) {
    await cursors.put({
      ...cursor,
      feedPosition: page.cursor,
      hasAllCertificates: !page.more,
      certificatesAt: estimateApiTime(reader),
    });
  }
  await tx.done;
}

/** Stores a certificate from a verified QR code or from the API. Returns its newest known state. */
export async function rememberCertificate(
  db: ActorsDb,
  entry: StoredCertificate,
): Promise<StoredCertificate> {
  // Most scans change nothing. A read-only transaction answers those faster.
  const known = await db.get('certificates', entry.certificate);
  if (known && isUnchanged(known, merge(known, entry))) return known;
  const tx = db.transaction('certificates', 'readwrite');
  const [merged] = await Promise.all([mergeCertificate(tx.store, entry), tx.done]);
  return merged;
}

export async function mergeCertificate(
  store: Store<'certificates'>,
  entry: StoredCertificate,
): Promise<StoredCertificate> {
  const known = await store.get(entry.certificate);
  const merged = known ? merge(known, entry) : entry;
  if (!known || !isUnchanged(known, merged)) await store.put(merged);
  return merged;
}

const isUnchanged = (known: StoredCertificate, merged: StoredCertificate): boolean =>
  JSON.stringify(known) === JSON.stringify(merged);

/**
 * Combines two states of a certificate. A QR code has no revision, so it never replaces the type, block or note,
 * and replaces the validity only if it was signed later. A revocation is permanent.
 */
function merge(known: StoredCertificate, entry: StoredCertificate): StoredCertificate {
  const hasNewestRevision = entry.revision !== undefined && entry.revision >= (known.revision ?? 0);
  const hasNewestValidity =
    entry.version > known.version || (entry.version === known.version && hasNewestRevision);
  const hasNewestData =
    entry.data !== null && (known.data === null || entry.dataVersion >= known.dataVersion);
  const { version, validityStart, validityEnd } = hasNewestValidity ? entry : known;
  const { data, dataVersion } = hasNewestData ? entry : known;
  return {
    ...(hasNewestRevision ? entry : known),
    version,
    validityStart,
    validityEnd,
    data,
    dataVersion,
    revoked: known.revoked || entry.revoked,
  };
}
