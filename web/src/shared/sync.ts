import { isCurrentOrigin } from './clock';
import type { ActorsDb, StoredReader, TallyRecord } from './database';
import { hasScansToRelay, relayScans } from './relay';
import {
  fetchCertificates,
  fetchReaderConfiguration,
  postSync,
  type ApiFailure,
  type ApiReply,
  type SyncResponse,
  type SyncOptions,
} from './reader-api';
import { applyCertificates } from './tally/certificates';
import { loadCursor, updateCursor } from './tally/cursors';
import { countPending, listPending } from './tally/outbox';
import { countOpenQuestions, giveUpExpiredQuestions, isOpenQuestion } from './tally/questions';
import { updateRecord } from './tally/records';
import { applySync } from './tally/scan-log';

/** The result of a sync. `unconfirmedCount` counts the open questions and the uploads that must be repeated. */
export type SyncResult =
  | { readonly kind: 'synced'; readonly unconfirmedCount: number }
  | ApiFailure
  /** Another tab or the service worker is already syncing. */
  | { readonly kind: 'busy' };

const batchSize = 500;
/** The maximum number of requests that each loop in this file sends, so that a sync always ends. */
const maxRequestsPerLoop = 400;
/**
 * A scan's timestamp is corrected only if it is off by more than this. A smaller error may be network delay.
 */
const timestampToleranceSeconds = 15;
const firstRetryDelayMs = 2_000;
const maxRetryDelayMs = 120_000;

/**
 * Returns the delay before the next retry, which doubles with each failure. It is partly random, so that
 * phones that lost the same network do not all retry at the same moment.
 */
export function getBackoffMs(failures: number, random: () => number = Math.random): number {
  const ceiling = Math.min(maxRetryDelayMs, firstRetryDelayMs * 2 ** Math.max(0, failures - 1));
  return Math.round(ceiling * (0.5 + random() / 2));
}

/** Uploads all of the reader's unsent scans and downloads all new scan events of other readers. */
export async function syncReader(db: ActorsDb, reader: StoredReader): Promise<SyncResult> {
  return navigator.locks.request(`actors-sync-${reader.uuid}`, { ifAvailable: true }, (lock) =>
    lock ? syncWithoutLock(db, reader) : { kind: 'busy' as const },
  );
}

/** Like `syncReader`, but takes no Web Lock. Safe only if no other tab shares the database. */
export async function syncWithoutLock(db: ActorsDb, reader: StoredReader): Promise<SyncResult> {
  await giveUpExpiredQuestions(db, reader);
  const correctionResult = await correctTimestamps(db, reader.uuid);
  if (correctionResult.kind === 'offline' || correctionResult.kind === 'unknown') return correctionResult;
  const relayed = await relayPeerScans(db, reader);
  if (relayed.kind === 'offline' || relayed.kind === 'unknown') return relayed;
  const tried = new Set<string>();
  let size = batchSize;
  let unconfirmed = 0;
  for (let round = 0; round < maxRequestsPerLoop; round++) {
    const pending = await listPending(db, reader.uuid, tried.size + size + 1);
    const untried = pending.filter(({ event_uuid }) => !tried.has(event_uuid));
    const batch = untried.slice(0, size);
    const more = untried.length > size;
    const reply = await sendSyncRequest(db, reader, batch, { limit: batchSize, more });
    if (reply.kind === 'refused' && [400, 413, 422].includes(reply.status)) {
      // One invalid scan must not block the other unsent scans. Retry with smaller batches until that scan is
      // found.
      if (batch.length > 1) {
        size = Math.ceil(batch.length / 4);
        continue;
      }
      if (await recoverFromInvalidRequest(db, reader, batch[0], reply.code)) continue;
    }
    if (reply.kind === 'refused') await updateCursor(db, reader.uuid, { refusal: { code: reply.code } });
    if (reply.kind !== 'ok') return reply;
    for (const { event_uuid } of batch) tried.add(event_uuid);
    const outcomes = [...reply.value.outcomes.values()];
    unconfirmed += outcomes.filter(({ outcome }) => outcome === 'unconfirmed').length;
    if (reply.value.more || more) continue;
    // The response may have shown that an ID is taken. That event is now unsent again, under a new ID.
    const remaining = await listPending(db, reader.uuid);
    if (!remaining.some(({ hasNewId, event_uuid }) => hasNewId && !tried.has(event_uuid))) break;
  }
  unconfirmed += await countOpenQuestions(db, reader.uuid);
  return { kind: 'synced', unconfirmedCount: unconfirmed };
}

/** Uploads other phones' scans. Reads the API's log first, to skip scans that another phone has uploaded. */
async function relayPeerScans(db: ActorsDb, reader: StoredReader): Promise<ApiReply<unknown>> {
  if (!(await hasScansToRelay(db, reader))) return { kind: 'ok', value: null };
  const read = await downloadScanLog(db, reader);
  return read.kind === 'ok' && (await relayScans(db, reader)) ? downloadScanLog(db, reader) : read;
}

async function downloadScanLog(db: ActorsDb, reader: StoredReader): Promise<ApiReply<unknown>> {
  for (let round = 1; ; round++) {
    const reply = await sendSyncRequest(db, reader, [], { limit: batchSize, more: true });
    if (reply.kind !== 'ok' || !reply.value.more || round === maxRequestsPerLoop) return reply;
  }
}

/** Corrects the timestamps of unsent scans if the device clock changed while no page was open. */
async function correctTimestamps(db: ActorsDb, reader: string): Promise<ApiReply<unknown>> {
  const pending = await listPending(db, reader);
  const suspectRecords = pending.filter(({ clockOrigin }) => clockOrigin && !isCurrentOrigin(clockOrigin));
  if (suspectRecords.length === 0) return { kind: 'ok', value: null };
  const reply = await fetchReaderConfiguration(reader);
  if (reply.kind !== 'ok') return reply;
  for (const record of suspectRecords) {
    const timestamp = record.time - reply.value.clockOffset;
    if (Math.abs(timestamp - record.timestamp) > timestampToleranceSeconds)
      await updateRecord(db, record.event_uuid, { timestamp });
  }
  return reply;
}

/**
 * Finds out why the API rejected a sync request as invalid, by repeating it without the scan.
 * - If that works, the scan was at fault. It is marked as rejected.
 * - If that is rejected too, or the request had no scan, the cursor may be at fault. It is reset.
 * @returns True if the sync should be retried.
 */
async function recoverFromInvalidRequest(
  db: ActorsDb,
  reader: StoredReader,
  rejectedScan: TallyRecord | undefined,
  errorCode: string,
): Promise<boolean> {
  const probe = rejectedScan && (await sendSyncRequest(db, reader, [], { limit: 1, more: true }));
  if (rejectedScan && probe?.kind === 'ok') {
    await updateRecord(db, rejectedScan.event_uuid, { sent: 1, refusal: errorCode, uncountedIn: undefined });
    return true;
  }
  const { logPosition } = await loadCursor(db, reader.uuid);
  if (logPosition === undefined || (probe && probe.kind !== 'refused')) return false;
  await updateCursor(db, reader.uuid, { logPosition: undefined });
  return true;
}

/**
 * Sends a question ahead of the other unsent events, because the operator is waiting for the answer. Unsent
 * events of the same ticket go with it, because the answer depends on them.
 */
export async function sendQuestion(
  db: ActorsDb,
  reader: StoredReader,
  question: TallyRecord,
  timeoutMs: number,
): Promise<ApiReply<SyncResponse>> {
  const others = (await listPending(db, reader.uuid)).filter(
    (record) => record.event_uuid !== question.event_uuid,
  );
  const ofSameTicket = others.filter((record) => record.certificate_uuid === question.certificate_uuid);
  const records = [...ofSameTicket.slice(1 - batchSize), question];
  const more = others.length >= records.length;
  return sendSyncRequest(db, reader, records, { limit: 50, more, timeoutMs });
}

/** Sends one sync request and stores the response. */
async function sendSyncRequest(
  db: ActorsDb,
  reader: StoredReader,
  records: readonly TallyRecord[],
  options: SyncOptions,
): Promise<ApiReply<SyncResponse>> {
  const [{ logPosition: since }, pending] = await Promise.all([
    loadCursor(db, reader.uuid),
    countPending(db, reader.uuid),
  ]);
  const unsent = Math.max(0, pending - records.length);
  // Questions go last, so that the API answers them with the other events taken into account.
  const ordered = [...records.filter((record) => !isOpenQuestion(record)), ...records.filter(isOpenQuestion)];
  const reply = await postSync(reader.uuid, ordered, since, { ...options, unsent });
  if (reply.kind === 'ok') await applySync(db, reader, since, reply.value);
  return reply;
}

/** Downloads certificate updates and revocations, page by page. */
export async function syncCertificates(db: ActorsDb, reader: StoredReader): Promise<ApiReply<null>> {
  for (let round = 0; round < maxRequestsPerLoop; round++) {
    const since = (await loadCursor(db, reader.uuid)).feedPosition;
    const reply = await fetchCertificates(reader.uuid, since);
    if (reply.kind !== 'ok') return reply;
    await applyCertificates(db, reader, since, reply.value);
    if (!reply.value.more) break;
  }
  return { kind: 'ok', value: null };
}
