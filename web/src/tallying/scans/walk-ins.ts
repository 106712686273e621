/**
 * A walk-in is an attendee who is added at the door. The phone chooses the ticket's UUID, so it can check the attendee
 * in at once. The ticket's scans are neither uploaded nor shared until the API has issued it, because the API would log
 * them as scans of an unknown ticket.
 */
import { findCurrentSession, type Rules } from '../admission/rules';
import { getWalkInValidity } from '../admission/walk-in-validity';
import { estimateApiTime } from '../common/clock';
import type { ActorsDb, PendingWalkIn, StoredCertificate, StoredReader } from '../storage/database';
import type { ApiReply } from '../api/request';
import { postWalkIns, type FullSession, type WalkInOutcome } from '../api/walk-in-requests';
import { writeHolder } from '../certificates/ticket-holder';
import { durable } from './scans';

export type WalkInDetails = Omit<PendingWalkIn, 'reader'>;

const walkInsPerRequest = 50;

/** Stores a walk-in durably, and returns its provisional certificate. Repeating the call changes nothing. */
export async function recordWalkIn(
  db: ActorsDb,
  reader: StoredReader,
  details: WalkInDetails,
): Promise<StoredCertificate> {
  const now = estimateApiTime(reader);
  const sessionId = chooseSession(reader.rules, now);
  const certificate: StoredCertificate = {
    certificate: details.certificate,
    campaign: reader.campaign.slug,
    type: details.type,
    revoked: false,
    ...getWalkInValidity(reader.rules, details.type, now),
    version: 0,
    data: writeHolder(details),
    dataVersion: 0,
    isAwaitingIssue: true,
  };
  const tx = db.transaction(['walkIns', 'certificates'], 'readwrite', durable);
  const stored = await tx.objectStore('certificates').get(details.certificate);
  if (stored) return stored;
  await Promise.all([
    tx
      .objectStore('walkIns')
      .add({ ...details, sessionId, timestamp: Date.now() / 1000, reader: reader.uuid }),
    tx.objectStore('certificates').add(certificate),
    tx.done,
  ]);
  return certificate;
}

/** A phone that has been offline for days may have passed the last session that it knows. The API then chooses. */
function chooseSession(rules: Rules, now: number): PendingWalkIn['sessionId'] {
  if (!rules.sessions?.some(({ end }) => end > now)) return undefined;
  return findCurrentSession(rules, now)?.id ?? null;
}

/** Queues the revocation of a walk-in's ticket, whether or not the API has issued it. */
export async function recordCancellation(db: ActorsDb, walkIn: PendingWalkIn): Promise<void> {
  const tx = db.transaction(['walkIns', 'certificates'], 'readwrite', durable);
  const stored = await tx.objectStore('certificates').get(walkIn.certificate);
  await Promise.all([
    tx.objectStore('walkIns').put({ ...walkIn, email: null, cancelled: true }),
    stored && tx.objectStore('certificates').put({ ...stored, revoked: true }),
    tx.done,
  ]);
}

/** Returns the UUIDs of the certificates that the API has yet to issue. */
export const listUnissuedCertificates = async (db: ActorsDb): Promise<ReadonlySet<string>> =>
  new Set(await db.getAllKeys('walkIns'));

export const countPendingWalkIns = (db: ActorsDb, reader: string): Promise<number> =>
  db.countFromIndex('walkIns', 'reader', reader);

/**
 * Asks the API to issue the reader's walk-ins. Those without a final outcome stay queued. Returns the figures of the
 * session if they have overbooked it.
 */
export async function uploadWalkIns(
  db: ActorsDb,
  reader: string,
  timeoutMs?: number,
): Promise<ApiReply<FullSession | null>> {
  let fullSession: FullSession | null = null;
  const pending = await db.getAllFromIndex('walkIns', 'reader', reader);
  for (let start = 0; start < pending.length; start += walkInsPerRequest) {
    const sent = pending.slice(start, start + walkInsPerRequest);
    const reply = await postWalkIns(reader, sent, timeoutMs);
    if (reply.kind !== 'ok') return reply;
    await storeOutcomes(db, sent, reply.value.outcomes);
    fullSession = reply.value.fullSession;
  }
  return { kind: 'ok', value: fullSession };
}

async function storeOutcomes(
  db: ActorsDb,
  sent: readonly PendingWalkIn[],
  outcomes: ReadonlyMap<string, WalkInOutcome>,
): Promise<void> {
  const tx = db.transaction(['walkIns', 'certificates'], 'readwrite');
  const certificates = tx.objectStore('certificates');
  for (const [id, { outcome, code }] of outcomes) {
    if (outcome !== 'issued' && outcome !== 'rejected') continue;
    // A cancellation that was made during the request has yet to be sent.
    const queued = await tx.objectStore('walkIns').get(id);
    if (queued?.cancelled && !sent.some((item) => item.certificate === id && item.cancelled)) continue;
    await tx.objectStore('walkIns').delete(id);
    const certificate = await certificates.get(id);
    if (!certificate?.isAwaitingIssue) continue;
    const rejection = outcome === 'rejected' ? { revoked: true, walkInError: code } : {};
    await certificates.put({ ...certificate, isAwaitingIssue: undefined, ...rejection });
  }
  await tx.done;
}
