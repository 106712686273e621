/**
 * The two writes for which the operator waits during an online scan: the question before it is sent, and the answer
 * before it is shown. Each is one durable transaction that also reads what it depends on.
 */
import type { Answer } from '../admission/answers';
import type { ActorsDb, Store, StoredCertificate, StoredReader, TallyRecord } from '../storage/database';
import type { EventReply } from '../api/scan-format';
import type { Snapshot } from '../snapshot/snapshot';
import { mergeCertificate } from '../storage/certificates';
import { asClosed, createQuestion, isAnswered, isOpenQuestion } from './questions';
import { withReply } from '../sync/scan-log';
import {
  durable,
  hasUnconfirmedNote,
  loadOccupancyIfEnforced,
  previewScan,
  requiresNoteConfirmation,
  type Scan,
} from './scans';
import { readVisitRecords } from './visits';

/** What a scan needs next, and the newest known state of its certificate. */
type QuestionOutcome = { readonly certificate: StoredCertificate } & (
  | { readonly kind: 'recorded'; readonly question: TallyRecord }
  | { readonly kind: 'depends-on-peers'; readonly answer: Answer }
  | { readonly kind: 'awaiting-issue' | 'note' }
);

/** What became of a question, and the newest known state of its certificate. */
type AnswerOutcome = { readonly certificate: StoredCertificate } & (
  | { readonly kind: 'closed'; readonly record: TallyRecord }
  | { readonly kind: 'unanswered' | 'note' | 'withdrawn' }
);

/**
 * Stores the presented certificate and, if the API is to answer the scan now, a new question. The question can then be
 * withdrawn even if the page crashes after sending it.
 */
export async function recordQuestion(
  db: ActorsDb,
  reader: StoredReader,
  snapshot: Snapshot,
  scan: Scan,
): Promise<QuestionOutcome> {
  const occupancy = await loadOccupancyIfEnforced(db, reader);
  return writeDurably(db, async (tally, certificates) => {
    const [certificate, known] = await Promise.all([
      mergeCertificate(certificates, snapshot, scan.certificate),
      readVisitRecords(tally, reader, snapshot, scan.certificate.certificate, reader.zone),
    ]);
    if (certificate.isAwaitingIssue) return { kind: 'awaiting-issue', certificate };
    const { answer, dependsOnPeers } = previewScan(reader, { ...scan, certificate }, known, occupancy);
    if (requiresNoteConfirmation(answer) && hasUnconfirmedNote(scan, certificate))
      return { kind: 'note', certificate };
    if (dependsOnPeers) return { kind: 'depends-on-peers', certificate, answer };

    const question = createQuestion(reader, scan);
    await putAndCommit(tally, question);
    return { kind: 'recorded', certificate, question };
  });
}

/**
 * Stores the API's reply, and closes the question if its answer can be shown. A closed question that reopened after a
 * power loss would expire and undo a real entry.
 * @param reply Null if there is none to store. A sync may have stored one.
 * @param onClosing Called before the write, which may be committed even if it reports an error.
 */
export function recordAnswer(
  db: ActorsDb,
  reader: StoredReader,
  snapshot: Snapshot,
  { scan, event, reply }: { readonly scan: Scan; readonly event: string; readonly reply: EventReply | null },
  onClosing?: () => void,
): Promise<AnswerOutcome> {
  const presented = scan.certificate;
  const confirmed = reply?.status === 'unconfirmed' ? null : reply;
  const updates = confirmed?.ticket
    ? [{ ...confirmed.ticket, certificate: presented.certificate, campaign: presented.campaign }]
    : [];
  return writeDurably(db, async (tally, certificates) => {
    const [certificate, stored] = await Promise.all([
      mergeCertificate(certificates, snapshot, presented, ...updates),
      tally.get(event),
    ]);
    if (!stored) return { kind: 'unanswered', certificate };
    const record = confirmed && stored.own ? withReply(stored, confirmed) : stored;
    const obstacle = findObstacleToClosing(record, hasUnconfirmedNote(scan, certificate));
    if (obstacle) {
      if (obstacle === 'note') await tally.put({ ...record, hasShownNote: true });
      else if (record !== stored) await tally.put(record);
      return { kind: obstacle, certificate };
    }
    onClosing?.();
    await putAndCommit(tally, asClosed(reader, record));
    return { kind: 'closed', certificate, record };
  });
}

function findObstacleToClosing(question: TallyRecord, isNoteUnconfirmed: boolean) {
  if (!isAnswered(question)) return 'unanswered';
  if (requiresNoteConfirmation(question.decision) && isNoteUnconfirmed) return 'note';
  return isOpenQuestion(question) ? null : 'withdrawn';
}

/** An automatic commit would start only after the result of the request has come back to the page. */
async function putAndCommit(tally: Store<'pointage'>, record: TallyRecord): Promise<void> {
  const written = tally.put(record);
  tally.transaction.commit();
  await written;
}

async function writeDurably<T>(
  db: ActorsDb,
  write: (tally: Store<'pointage'>, certificates: Store<'certificates'>) => Promise<T>,
): Promise<T> {
  const tx = db.transaction(['pointage', 'certificates'], 'readwrite', durable);
  const [result] = await Promise.all([
    write(tx.objectStore('pointage'), tx.objectStore('certificates')),
    tx.done,
  ]);
  return result;
}
