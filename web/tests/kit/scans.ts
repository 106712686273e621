import {
  parseEventReply,
  toUploadedEvent,
  parsePushedEvents,
  type EventReply,
} from '../../src/tallying/api/scan-format';
import { createQuestion } from '../../src/tallying/scans/questions';
import { loadOccupancyIfEnforced, previewScan, type Scan } from '../../src/tallying/scans/scans';
import { readVisitRecords } from '../../src/tallying/scans/visits';
import { loadSnapshot } from '../../src/tallying/snapshot/storage';
import type { ActorsDb, StoredReader, TallyRecord } from '../../src/tallying/storage/database';
import { applyPush } from '../../src/tallying/sync/scan-log';
import type { Door } from './door';

/** Returns the answer that a phone would give from what it has stored. */
export async function loadPreview(db: ActorsDb, reader: StoredReader, scan: Scan) {
  const snapshot = await loadSnapshot(db, reader);
  const { store } = db.transaction('pointage');
  const known = await readVisitRecords(store, reader, snapshot, scan.certificate.certificate, reader.zone);
  return previewScan(reader, scan, known, await loadOccupancyIfEnforced(db, reader));
}

export async function addQuestion(db: ActorsDb, reader: StoredReader, scan: Scan): Promise<TallyRecord> {
  const question = createQuestion(reader, scan);
  await db.add('pointage', question);
  return question;
}

/** Returns the fake API's reply to a question without storing it, as the hub does. */
export function askOverHub(door: Door, question: TallyRecord): Promise<EventReply> {
  const request = JSON.parse(JSON.stringify(toUploadedEvent(question))) as Parameters<Door['receive']>[1];
  return Promise.resolve(parseEventReply(door.receive(question.reader, request))!);
}

/** Delivers a message of the hub, in the form in which the API sends it. */
export const receivePush = (db: ActorsDb, reader: StoredReader, message: unknown): Promise<boolean> =>
  applyPush(db, reader, parsePushedEvents(message));
