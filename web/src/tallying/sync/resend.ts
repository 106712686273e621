/**
 * Sends a reader's acknowledged events again after a new epoch, newest first, because those are the ones that a
 * database loses. The events do not return to the outbox, so new scans never queue behind them.
 */
import type { ApiReply } from '../api/request';
import { postResentEvents } from '../api/scan-requests';
import { estimateApiTime } from '../common/clock';
import { processInSteps } from '../common/scan-priority';
import type { ActorsDb, StoredReader, TallyRecord } from '../storage/database';
import { loadEpochState, updateEpochState } from './epoch';

export const maxResendAgeSeconds = 7 * 86_400;
const maxEvents = 20_000;
/** The reader's grain handles one request at a time, so a question can have to wait for this many events. */
const batchSize = 100;

/**
 * Sends what is left to send. Its progress is stored after each request.
 * @returns `idle` if nothing was left, and `unconfirmed` if the call must be repeated.
 */
export async function resendEvents(
  db: ActorsDb,
  reader: StoredReader,
): Promise<ApiReply<'idle' | 'done' | 'unconfirmed'>> {
  const { id: epoch, resend } = await loadEpochState(db, reader.uuid);
  if (!resend) return { kind: 'ok', value: 'idle' };
  const { before, doneCount } = resend;
  const ids = (await db.getAllKeysFromIndex('pointage', 'outbox', IDBKeyRange.only([reader.uuid, 1])))
    .filter((id) => before === undefined || id < before)
    .reverse()
    .slice(0, maxEvents - doneCount);

  for (let start = 0; start < ids.length; start += batchSize) {
    const batch = ids.slice(start, start + batchSize);
    const reply = await sendBatch(reader, await loadResendable(db, reader, batch));
    if (reply.kind !== 'ok') return reply;
    if (!reply.value) return { kind: 'ok', value: 'unconfirmed' };
    const progress = { before: batch.at(-1)!, doneCount: doneCount + start + batch.length };
    await updateEpochState(db, reader.uuid, epoch, { resend: progress });
  }

  // This tells the status page that the reader is done.
  const reply = await postResentEvents(reader.uuid, [], false);
  if (reply.kind !== 'ok') return reply;
  await updateEpochState(db, reader.uuid, epoch, { resend: undefined });
  return { kind: 'ok', value: 'done' };
}

async function loadResendable(
  db: ActorsDb,
  reader: StoredReader,
  ids: readonly string[],
): Promise<TallyRecord[]> {
  const records: (TallyRecord | undefined)[] = [];
  await processInSteps(ids, async (step) => {
    const { store } = db.transaction('pointage');
    records.push(...(await Promise.all(step.map((id) => store.get(id)))));
  });
  const oldest = estimateApiTime(reader) - maxResendAgeSeconds;
  // A question without an answer was withdrawn. The door's own answer is a separate event.
  return records
    .filter((record) => record !== undefined)
    .filter(({ own, refusal, decision, time }) => own && !refusal && decision !== 'ask' && time > oldest);
}

/** Returns whether the API has confirmed all events. An event that it rejects as invalid is skipped. */
async function sendBatch(reader: StoredReader, records: readonly TallyRecord[]): Promise<ApiReply<boolean>> {
  if (records.length === 0) return { kind: 'ok', value: true };
  const reply = await postResentEvents(reader.uuid, records, true);
  if (reply.kind === 'ok') {
    const { replies } = reply.value;
    const isConfirmed = ({ event_uuid }: TallyRecord) =>
      (replies.get(event_uuid)?.status ?? 'unconfirmed') !== 'unconfirmed';
    return { kind: 'ok', value: records.every(isConfirmed) };
  }
  if (reply.kind !== 'refused' || ![400, 413, 422].includes(reply.status)) return reply;
  if (records.length === 1) return { kind: 'ok', value: true };
  const middle = Math.ceil(records.length / 2);
  const first = await sendBatch(reader, records.slice(0, middle));
  return first.kind === 'ok' && first.value ? sendBatch(reader, records.slice(middle)) : first;
}
