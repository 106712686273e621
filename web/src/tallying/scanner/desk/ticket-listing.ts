import type { SnapshotPage, StoredCertificate } from '../../storage/database';
import { splitNameIntoWords } from '../../certificates/names';
import { yieldThread, yieldToScans } from '../../common/scan-priority';
import type { Snapshot } from '../../snapshot/snapshot';
import { readHolder } from '../../certificates/ticket-holder';

/** A search gives the thread back after this long, so that a scan or the next key does not wait for it. */
const timeSliceMs = 12;

/** Visits the pages in time slices, and lets scans go first. */
export async function visitPages(
  snapshot: Snapshot,
  visit: (page: SnapshotPage) => unknown,
  isCancelled = () => false,
): Promise<void> {
  let sliceStart = performance.now();
  for (const page of snapshot.pages) {
    visit(page);
    if (performance.now() - sliceStart < timeSliceMs) continue;
    await yieldThread();
    await yieldToScans();
    if (isCancelled()) return;
    sliceStart = performance.now();
  }
}

/** One person's tickets for several sessions follow each other by date. */
export function sortByName(certificates: readonly StoredCertificate[]): StoredCertificate[] {
  const getSortKey = ({ data, certificate, sessionId, validityStart }: StoredCertificate) =>
    `${splitNameIntoWords(readHolder(data).name).join(' ')}\t${sessionId ? validityStart : ''}\t${certificate}`;
  return certificates
    .map((certificate) => ({ certificate, key: getSortKey(certificate) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ certificate }) => certificate);
}
