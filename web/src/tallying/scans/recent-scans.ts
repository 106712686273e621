import type { Answer } from '../admission/answers';
import type { ActorsDb, StoredCertificate, StoredReader, TallyRecord } from '../storage/database';
import { loadSnapshot } from '../snapshot/storage';
import { findCertificate } from '../storage/certificates';
import { isOpenQuestion } from './questions';
import { isPassageRecord } from './records';
import { isUndone } from './visits';

export interface RecentScan {
  readonly record: TallyRecord;
  readonly answer: Answer;
  /** Undefined for a code that is not a ticket of the campaign. */
  readonly certificate: StoredCertificate | undefined;
  readonly isUndone: boolean;
  readonly canUndo: boolean;
}

/** Returns the newest scans that the reader made on this device, newest first. */
export async function listRecentScans(
  db: ActorsDb,
  reader: StoredReader,
  limit: number,
): Promise<RecentScan[]> {
  const snapshot = await loadSnapshot(db, reader);
  const { store } = db.transaction('pointage');
  const range = IDBKeyRange.bound([reader.uuid, -Infinity], [reader.uuid, Infinity]);
  const scans: Omit<RecentScan, 'certificate'>[] = [];
  let cursor = await store.index('recent').openCursor(range, 'prev');
  while (cursor && scans.length < limit) {
    const record = cursor.value;
    const [related, next] = await Promise.all([
      store.index('related').getAll(record.event_uuid),
      cursor.continue(),
    ]);
    cursor = next;
    // The operator never saw the answer to such a question. The door's own answer is a separate record.
    if (isOpenQuestion(record) || related.some(({ withdrawnQuestion }) => withdrawnQuestion)) continue;
    const wasUndone = isUndone(reader, record, [
      ...related,
      ...snapshot.findHistory(record.certificate_uuid).records,
    ]);
    const answer = record.decision ?? 'unconfirmed';
    scans.push({ record, answer, isUndone: wasUndone, canUndo: isPassageRecord(record) && !wasUndone });
  }
  return Promise.all(
    scans.map(async (scan) => ({
      ...scan,
      certificate: await findCertificate(db, snapshot, scan.record.certificate_uuid),
    })),
  );
}
