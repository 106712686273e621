/**
 * A question is a scan that the API answers. It stays open until the operator has seen the answer.
 *
 * The API may have admitted a question whose reply was lost. The door therefore either repeats the same question,
 * or withdraws it with an undo and records its own answer as a new event. A question that the page no longer shows
 * expires, and every sync withdraws expired questions before it uploads anything.
 */
import { isRefusal } from '../admission/answers';
import { answerExit } from '../admission/fold';
import { mainZone } from '../admission/rules';
import { estimateApiTime } from '../common/clock';
import type { ActorsDb, Store, StoredReader, TallyRecord } from '../storage/database';
import type { Snapshot } from '../snapshot/snapshot';
import { loadSnapshot } from '../snapshot/storage';
import { createRecord, isPassageRecord, withIndexKeys, withTime } from './records';
import { addUndo, createRefusal, createScanRecord, durable, type Scan } from './scans';
import { computeVisit, readVisitRecords, withEffects } from './visits';

/** How long a question stays open after it was last shown. It gives the operator time to scan again. */
export const questionLifetimeSeconds = 20;
const maxClockDriftSeconds = 120;

export const isOpenQuestion = (record: TallyRecord): boolean => record.questionExpiresAt !== undefined;

/**
 * Returns whether the answer to a question can be shown. An admission in the scan log is not enough, because
 * only the direct reply says whether the ticket has a note.
 */
export const isAnswered = ({ decision, sent }: TallyRecord): boolean =>
  decision !== 'ask' && (sent === 1 || isRefusal(decision));

const getOpenRange = (reader: string) => IDBKeyRange.bound([reader, -Infinity], [reader, Infinity]);

export const getExpiry = (reader: StoredReader): number => estimateApiTime(reader) + questionLifetimeSeconds;

/** An expiry far in the future was set while the device clock was wrong. */
export const isExpired = (reader: StoredReader, { questionExpiresAt = 0 }: TallyRecord): boolean =>
  questionExpiresAt <= estimateApiTime(reader) ||
  questionExpiresAt > getExpiry(reader) + maxClockDriftSeconds;

/** Returns whether a scan asks the same as a question that is still open. */
export const isRepeatedBy = (reader: StoredReader, question: TallyRecord, scan: Scan): boolean =>
  question.certificate_uuid === scan.certificate.certificate &&
  (question.type === 'exit') === (scan.direction === 'exit') &&
  question.zone === reader.zone &&
  !isExpired(reader, question) &&
  !question.refusal;

export const listOpenQuestions = (db: ActorsDb, reader: string): Promise<TallyRecord[]> =>
  db.getAllFromIndex('pointage', 'questions', getOpenRange(reader));

export const countOpenQuestions = (db: ActorsDb, reader: string): Promise<number> =>
  db.countFromIndex('pointage', 'questions', getOpenRange(reader));

export const createQuestion = (reader: StoredReader, scan: Scan): TallyRecord =>
  withIndexKeys({ ...createScanRecord(reader, scan), decision: 'ask', questionExpiresAt: getExpiry(reader) });

/** Returns the open question that a scan repeats, or null. Gives up any other question about the same ticket. */
export async function resumeQuestion(
  db: ActorsDb,
  reader: StoredReader,
  scan: Scan,
): Promise<TallyRecord | null> {
  const open = await listOpenQuestions(db, reader.uuid);
  const question = open.find((record) => record.certificate_uuid === scan.certificate.certificate);
  if (!question) return null;
  if (isRepeatedBy(reader, question, scan)) return keepQuestionOpen(db, reader, question.event_uuid);
  const snapshot = await loadSnapshot(db, reader);
  await changeOpenQuestion(db, question.event_uuid, (store, record) =>
    giveUp(store, reader, snapshot, record),
  );
  return null;
}

/** Postpones the expiry of a question. Returns the question, or null if it is no longer open. */
export function keepQuestionOpen(
  db: ActorsDb,
  reader: StoredReader,
  event: string,
): Promise<TallyRecord | null> {
  return changeOpenQuestion(db, event, (store, question) =>
    store.put({ ...question, questionExpiresAt: getExpiry(reader) }),
  );
}

/** Returns a question as it is stored once the operator is shown the API's answer. */
export const asClosed = (reader: StoredReader, question: TallyRecord): TallyRecord => ({
  ...question,
  questionExpiresAt: undefined,
  unshared: isPassageRecord(question) ? reader.uuid : undefined,
});

/** Withdraws a question, so that the door can record its own answer instead. */
export async function withdrawQuestion(db: ActorsDb, reader: StoredReader, event: string): Promise<void> {
  const snapshot = await loadSnapshot(db, reader);
  await changeOpenQuestion(db, event, (store, question) => withdraw(store, reader, snapshot, question));
}

export async function giveUpExpiredQuestions(db: ActorsDb, reader: StoredReader): Promise<void> {
  for (const event of await db.getAllKeysFromIndex('pointage', 'questions', getOpenRange(reader.uuid))) {
    const snapshot = await loadSnapshot(db, reader);
    await changeOpenQuestion(db, event, async (store, question) => {
      if (isExpired(reader, question)) await giveUp(store, reader, snapshot, question);
    });
  }
}

/** Runs `change` in one durable transaction if the question is still open. Returns the question as it was before. */
async function changeOpenQuestion(
  db: ActorsDb,
  event: string,
  change: (store: Store<'pointage'>, question: TallyRecord) => Promise<unknown>,
): Promise<TallyRecord | null> {
  const tx = db.transaction('pointage', 'readwrite', durable);
  const question = await tx.store.get(event);
  if (!question || !isOpenQuestion(question)) return null;
  await Promise.all([change(tx.store, question), tx.done]);
  return question;
}

async function withdraw(
  store: Store<'pointage'>,
  reader: StoredReader,
  snapshot: Snapshot,
  question: TallyRecord,
): Promise<void> {
  await store.put({ ...question, sent: 1, questionExpiresAt: undefined });
  if (!isRefusal(question.decision)) {
    await addUndo(store, reader, snapshot, question, { withdrawnQuestion: question.event_uuid });
  }
}

/**
 * Ends a question whose answer the operator never saw. An entry did not happen, but an exit did, unless a note
 * held it up.
 */
async function giveUp(
  store: Store<'pointage'>,
  reader: StoredReader,
  snapshot: Snapshot,
  question: TallyRecord,
): Promise<void> {
  const { certificate_uuid: certificate, zone = mainZone, time } = question;
  const isExit = question.type === 'exit';
  if (isExit && question.hasShownNote) return withdraw(store, reader, snapshot, question);
  if (isRefusal(question.decision) || (isExit && isPassageRecord(question))) {
    await store.put({ ...question, sent: 1, questionExpiresAt: undefined });
    return;
  }

  await withdraw(store, reader, snapshot, question);
  if (!isExit) {
    await store.add({ ...withTime(createRefusal(reader, certificate, 'unconfirmed'), time), zone });
    return;
  }
  const known = await readVisitRecords(store, reader, snapshot, certificate, zone);
  const exit: TallyRecord = {
    ...withTime(createRecord(reader, 'exit', certificate), time),
    zone,
    decision: answerExit(computeVisit(reader, known, zone), time),
    offline: true,
    unshared: reader.uuid,
  };
  await store.add(withIndexKeys(withEffects(reader, exit, known, zone)));
}
