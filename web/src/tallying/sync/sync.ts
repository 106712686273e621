import { isCurrentOrigin } from '../../shared/browser/clock-jumps';
import type { ActorsDb, StoredReader, TallyRecord } from '../storage/database';
import { hasScansToRelay, relayScans } from '../peers/relay';
import { fetchCertificates } from '../api/certificate-requests';
import { fetchReaderConfiguration } from '../api/configuration-requests';
import type { ApiFailure, ApiReply } from '../api/request';
import type { SyncResponse } from '../api/scan-format';
import { postSync, type SyncOptions } from '../api/scan-requests';
import type { Priority } from '../common/scan-priority';
import { deleteSnapshot } from '../snapshot/storage';
import { applyCertificates } from '../storage/certificates';
import { loadCursor, updateCursor } from '../storage/cursors';
import { loadEpochState, observeEpoch } from './epoch';
import { countPending, listPending } from './outbox';
import { countOpenQuestions, giveUpExpiredQuestions, isOpenQuestion } from '../scans/questions';
import { updateRecord } from '../scans/records';
import { resendEvents } from './resend';
import { applySync } from './scan-log';
import { countPendingWalkIns, listUnissuedCertificates, uploadWalkIns } from '../scans/walk-ins';

/**
 * The result of a sync. `unconfirmedCount` counts the open questions and the uploads that must be repeated. `isBehind`
 * is set if the sync stopped at its limit of pages before it had downloaded everything. `isUnstored` is set if the
 * API answered, but could not store an event, as when its database is down.
 */
export type SyncResult =
  | {
      readonly kind: 'synced';
      readonly unconfirmedCount: number;
      readonly isBehind?: true;
      readonly isUnstored?: true;
    }
  | ApiFailure
  /** Another tab or the service worker is already syncing. */
  | { readonly kind: 'busy' };

const batchSize = 500;
/** The number of log events that come with the answer to a question. The operator waits while they are stored. */
const questionPageSize = 20;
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

/**
 * Uploads all of the reader's walk-ins and unsent scans, and downloads the new scan events of other readers.
 * @param maxPages How many pages of the scan log to download after the uploads.
 */
export async function syncReader(db: ActorsDb, reader: StoredReader, maxPages?: number): Promise<SyncResult> {
  return navigator.locks.request(`actors-sync-${reader.uuid}`, { ifAvailable: true }, (lock) =>
    lock ? syncWithoutLock(db, reader, maxPages) : { kind: 'busy' as const },
  );
}

/** Like `syncReader`, but takes no Web Lock. Safe only if no other tab shares the database. */
export async function syncWithoutLock(
  db: ActorsDb,
  reader: StoredReader,
  maxPages = maxRequestsPerLoop,
): Promise<SyncResult> {
  await giveUpExpiredQuestions(db, reader);
  const correctionResult = await correctTimestamps(db, reader.uuid);
  if (correctionResult.kind === 'offline' || correctionResult.kind === 'unknown') return correctionResult;
  // If only the walk-ins fail, they hold back no scans but their own.
  const issued = await uploadWalkIns(db, reader.uuid);
  if (issued.kind === 'offline') return issued;
  const relayed = await relayPeerScans(db, reader, maxPages);
  if (relayed.kind === 'offline' || relayed.kind === 'unknown') return relayed;
  const result = await exchangeEvents(db, reader, maxPages);
  if (result.kind !== 'synced') return result;
  const resent = await resendEvents(db, reader);
  if (resent.kind !== 'ok') return resent;
  if (resent.value === 'unconfirmed') return { ...result, unconfirmedCount: result.unconfirmedCount + 1 };
  // After a new epoch, the next sync must follow at once. It brings the recovered rows and their conflicts.
  return resent.value === 'done' ? { ...result, isBehind: true } : result;
}

async function exchangeEvents(db: ActorsDb, reader: StoredReader, maxPages: number): Promise<SyncResult> {
  const tried = new Set<string>();
  let size = batchSize;
  let unconfirmed = 0;
  let pageCount = 0;
  let isBehind = false;
  for (let round = 0; round < maxRequestsPerLoop; round++) {
    const { batch, more, isHoldingBack } = await selectBatch(db, reader.uuid, tried, size);
    const reply = await sendSyncRequest(db, reader, batch, { limit: batchSize, more: more || isHoldingBack });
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
    const replies = [...reply.value.replies.values()];
    unconfirmed += replies.filter(({ status }) => status === 'unconfirmed').length;
    isBehind = reply.value.more;
    if (more || (isBehind && ++pageCount < maxPages)) continue;
    // The response may have shown that an ID is taken. That event is now unsent again, under a new ID.
    const remaining = await listPending(db, reader.uuid);
    if (!remaining.some(({ hasNewId, event_uuid }) => hasNewId && !tried.has(event_uuid))) break;
  }
  const isUnstored = unconfirmed > 0;
  unconfirmed += (await countOpenQuestions(db, reader.uuid)) + (await countPendingWalkIns(db, reader.uuid));
  return {
    kind: 'synced',
    unconfirmedCount: unconfirmed,
    ...(isBehind && { isBehind }),
    ...(isUnstored && { isUnstored }),
  };
}

/** Returns the next unsent events that are not in `tried`, except those of walk-ins that have not been issued. */
async function selectBatch(db: ActorsDb, reader: string, tried: ReadonlySet<string>, size: number) {
  const isHoldingBack = (await countPendingWalkIns(db, reader)) > 0;
  const pending = await listPending(db, reader, isHoldingBack ? undefined : tried.size + size + 1);
  // Read this after the events. A walk-in is stored before its first scan.
  const unissued = await listUnissuedCertificates(db);
  const ready = pending.filter(
    (record) => !tried.has(record.event_uuid) && !unissued.has(record.certificate_uuid),
  );
  return { batch: ready.slice(0, size), more: ready.length > size, isHoldingBack };
}

/** Uploads other phones' scans. Reads the API's log first, to skip scans that another phone has uploaded. */
async function relayPeerScans(
  db: ActorsDb,
  reader: StoredReader,
  maxPages: number,
): Promise<ApiReply<unknown>> {
  if (!(await hasScansToRelay(db, reader))) return { kind: 'ok', value: null };
  const read = await downloadScanLog(db, reader, maxPages);
  // A phone that is still behind relays once it has caught up.
  const hasCaughtUp = read.kind === 'ok' && !read.value.more;
  // A link that has ended by itself cannot read the log, but may still relay earlier scans.
  const hasEnded = read.kind === 'refused' && read.code === 'reader_expired' && reader.linkEnd !== undefined;
  if (hasCaughtUp || hasEnded) await relayScans(db, reader);
  return read;
}

async function downloadScanLog(
  db: ActorsDb,
  reader: StoredReader,
  maxPages: number,
): Promise<ApiReply<SyncResponse>> {
  for (let page = 1; ; page++) {
    const reply = await sendSyncRequest(db, reader, [], { limit: batchSize, more: true });
    if (reply.kind !== 'ok' || !reply.value.more || page >= maxPages) return reply;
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
    await updateRecord(db, rejectedScan.event_uuid, {
      sent: 1,
      refusal: errorCode,
      occupancyChanges: undefined,
    });
    return true;
  }
  const { logPosition } = await loadCursor(db, reader.uuid);
  if (logPosition === undefined || (probe && probe.kind !== 'refused')) return false;
  await deleteSnapshot(db, reader.uuid);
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
  return sendSyncRequest(db, reader, records, { limit: questionPageSize, more, timeoutMs, isForScan: true });
}

/** Sends one sync request and stores the response. */
async function sendSyncRequest(
  db: ActorsDb,
  reader: StoredReader,
  records: readonly TallyRecord[],
  options: SyncOptions & Priority,
): Promise<ApiReply<SyncResponse>> {
  const [{ logPosition: since }, pending, { receipt = '' }] = await Promise.all([
    loadCursor(db, reader.uuid),
    countPending(db, reader.uuid),
    loadEpochState(db, reader.uuid),
  ]);
  const unsent = Math.max(0, pending - records.length);
  // Questions go last, so that the API answers them with the other events taken into account.
  const ordered = [...records.filter((record) => !isOpenQuestion(record)), ...records.filter(isOpenQuestion)];
  const reply = await postSync(reader.uuid, ordered, since, { ...options, unsent, receipt });
  if (reply.kind !== 'ok') return reply;
  await applySync(db, reader, since, reply.value, options);
  await observeEpoch(db, reader, reply.value);
  return reply;
}

/** Downloads certificate updates and revocations, page by page. The value says whether more pages remain. */
export async function syncCertificates(
  db: ActorsDb,
  reader: StoredReader,
  { maxPages = maxRequestsPerLoop, isForScan }: Priority & { readonly maxPages?: number } = {},
): Promise<ApiReply<{ readonly isBehind: boolean }>> {
  for (let page = 1; ; page++) {
    const since = (await loadCursor(db, reader.uuid)).feedPosition;
    const reply = await fetchCertificates(reader.uuid, since);
    if (reply.kind !== 'ok') return reply;
    await applyCertificates(db, reader, since, reply.value, { isForScan });
    if (!reply.value.more || page >= maxPages) return { kind: 'ok', value: { isBehind: reply.value.more } };
  }
}
