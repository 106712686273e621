import { L } from '../../../shared/i18n';
import { isRefusal } from '../../admission/answers';
import type { ActorsDb, StoredCertificate, StoredReader } from '../../storage/database';
import { getCertificateAt } from '../../snapshot/snapshot';
import { loadSnapshot } from '../../snapshot/storage';
import { findCertificate } from '../../storage/certificates';
import type { EntryPreview } from '../../scans/scans';
import { readHolder } from '../../certificates/ticket-holder';
import { sortByName, visitPages } from './ticket-listing';

/** A larger booking does not arrive together. The same limit is in `BookingRules.cs`. */
const maxTickets = 100;
/** Leaves room for revoked tickets, which are recognised only once they are read. */
const maxCandidates = 3 * maxTickets;
/** Without check-outs, a pass stays inside. After this long, its holder is taken to be on a new visit. */
const visitSeconds = 4 * 3600;

/** Returns the other unrevoked tickets of a ticket's booking, from the data on this device. */
export async function findOthersInBooking(
  db: ActorsDb,
  reader: StoredReader,
  scanned: StoredCertificate,
): Promise<StoredCertificate[]> {
  return scanned.revoked ? [] : findOthers(db, reader, scanned);
}

/** Returns the unnamed tickets that were booked with revoked ones. No other name or scan may lead to them. */
export async function findUnnamedCompanions(
  db: ActorsDb,
  reader: StoredReader,
  matches: readonly StoredCertificate[],
): Promise<StoredCertificate[]> {
  const revoked = new Map(
    matches.filter((match) => match.revoked).map((match) => [match.aliases?.booking, match]),
  );
  const others = await Promise.all([...revoked.values()].map((match) => findOthers(db, reader, match)));
  const listed = new Set(matches.map(({ certificate }) => certificate));
  return others.flat().filter(({ certificate, data }) => !listed.has(certificate) && !readHolder(data).name);
}

async function findOthers(
  db: ActorsDb,
  reader: StoredReader,
  scanned: StoredCertificate,
): Promise<StoredCertificate[]> {
  const booking = scanned.aliases?.booking;
  if (booking === undefined) return [];
  const snapshot = await loadSnapshot(db, reader);
  const ids = new Set(await db.getAllKeysFromIndex('certificates', 'booking', booking, maxCandidates + 1));
  await visitPages(snapshot, (page) => {
    let at = page.tickets.indexOf(booking);
    while (at !== -1 && ids.size <= maxCandidates) {
      ids.add(getCertificateAt(page, page.tickets, at));
      at = page.tickets.indexOf(booking, at + 1);
    }
  });
  if (ids.size > maxCandidates) return [];

  ids.delete(scanned.certificate);
  const candidates = await Promise.all([...ids].map((id) => findCertificate(db, snapshot, id)));
  // A ticket may have left the booking since the snapshot.
  const others = candidates
    .filter((ticket) => ticket !== undefined)
    .filter(({ aliases, revoked }) => aliases?.booking === booking && !revoked);
  return others.length < maxTickets ? sortByName(others) : [];
}

/** Returns the names of a booking's other tickets. One without a name is numbered, after the scanned ticket. */
export const nameOthers = (others: readonly StoredCertificate[]): string[] =>
  others.map(
    ({ data }, index) =>
      readHolder(data).name ||
      L('Ticket {number} of {total}', { number: index + 2, total: others.length + 1 }),
  );

/** Returns whether a ticket could enter now and has not just done so. */
export const isAwaited = ({ answer, isInside, lastEntryAt }: EntryPreview, now: number): boolean =>
  !isRefusal(answer) && !(isInside && now - (lastEntryAt ?? 0) < visitSeconds);
