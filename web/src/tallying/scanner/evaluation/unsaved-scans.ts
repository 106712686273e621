import { isRefusal } from '../../admission/answers';
import { estimateApiTime } from '../../common/clock';
import type { ActorsDb, StoredReader, TallyRecord } from '../../storage/database';
import type { ApiReply } from '../../api/request';
import type { EventReply, SyncResponse } from '../../api/scan-format';
import { postSync } from '../../api/scan-requests';
import { loadCursor } from '../../storage/cursors';
import { listPending } from '../../sync/outbox';
import {
  asClosed,
  createQuestion,
  getExpiry,
  isExpired,
  isOpenQuestion,
  isRepeatedBy,
  listOpenQuestions,
} from '../../scans/questions';
import { createRecord, withIndexKeys } from '../../scans/records';
import { isRecentCardEntry } from '../../scans/repeats';
import { withReply } from '../../sync/scan-log';
import { durable, type Scan } from '../../scans/scans';
import { listUnissuedCertificates } from '../../scans/walk-ins';
import { localData } from '../../../shared/browser/site-data';

/** As long as the hub and HTTP together wait for an ordinary question. */
const questionTimeoutMs = 2_800;
const batchSize = 500;

/**
 * Lets a connected phone scan while its database is full.
 *
 * Only the API decides then, so it has every scan that the operator saw accepted. The events wait in local storage,
 * which has its own quota, or else in memory. They replace the database's events with the same ID, and must be moved
 * there before the phone decides or syncs from the database again. It could otherwise admit a ticket twice.
 */
export class UnsavedScans {
  /** The events that the API has confirmed, but that cannot be marked as sent. */
  private readonly uploaded = new Set<string>();

  constructor(private readonly getReader: () => StoredReader) {}

  /** Moves the events to the database. Throws if it is still full. */
  async moveTo(db: ActorsDb): Promise<void> {
    for (let records = this.list(); records.length > 0; records = this.list()) {
      const tx = db.transaction('pointage', 'readwrite', durable);
      await Promise.all([tx.done, ...records.map(async (record) => tx.store.put(withIndexKeys(record)))]);
      // A question may have been answered in the meantime.
      const moved = new Set(records.map((record) => JSON.stringify(record)));
      this.save(this.list().filter((record) => !moved.has(JSON.stringify(record))));
    }
  }

  /**
   * Asks the API about a scan, or repeats its open question. The question stays open until `close` is called.
   * @returns `offline` if the API was not reached, and `unanswered` if it may have been.
   */
  async ask(
    db: ActorsDb,
    scan: Scan,
  ): Promise<{ question: TallyRecord; reply: EventReply } | 'offline' | 'unanswered'> {
    if (!navigator.onLine) return 'offline';
    const reader = this.getReader();
    const { certificate } = scan.certificate;
    const repeated = this.list().find((record) => isRepeatedBy(reader, record, scan));
    // A question in the database is not repeated. It cannot be closed, so the service worker might withdraw it later.
    await this.giveUp(
      db,
      (open) => open.certificate_uuid === certificate && open.event_uuid !== repeated?.event_uuid,
    );
    const question = { ...(repeated ?? createQuestion(reader, scan)), questionExpiresAt: getExpiry(reader) };
    this.put(question);

    const unsent = await this.listUnsent(db);
    const ofSameTicket = unsent.filter((record) => record.certificate_uuid === certificate);
    const more = unsent.length > ofSameTicket.length;
    const response = await this.send(db, [...ofSameTicket, question], more, questionTimeoutMs);
    if (response.kind === 'offline') return 'offline';
    const reply = response.kind === 'ok' ? response.value.replies.get(question.event_uuid) : undefined;
    // During the wait, a sync may have withdrawn the question or moved it to the database.
    if (reply?.status !== 'stored' || !this.findOpen(question.event_uuid)) return 'unanswered';
    const answered = withReply(question, reply);
    this.put(answered);
    return { question: answered, reply };
  }

  /** Closes a question whose answer the operator is about to see. */
  close(question: TallyRecord): void {
    this.put(asClosed(this.getReader(), question));
  }

  /** Postpones the expiry of a question whose note is on the screen. */
  keepOpen(event: string): void {
    const question = this.findOpen(event);
    if (question)
      this.put({ ...question, hasShownNote: true, questionExpiresAt: getExpiry(this.getReader()) });
  }

  /** Ends open questions whose answer the operator will not see, by the same rule as `giveUpExpiredQuestions`. */
  async giveUp(db: ActorsDb, isAffected: (question: TallyRecord) => boolean): Promise<void> {
    const reader = this.getReader();
    const records = this.withUnsaved(await listOpenQuestions(db, reader.uuid));
    for (const question of records.filter(isOpenQuestion).filter(isAffected)) {
      const { event_uuid: related, certificate_uuid: certificate, zone } = question;
      const closed = { ...question, questionExpiresAt: undefined };
      if (question.type === 'exit' && !question.hasShownNote) {
        this.put(question.sent === 1 ? closed : { ...closed, decision: 'left', offline: true });
        continue;
      }
      this.put({ ...closed, sent: 1 });
      if (!isRefusal(question.decision))
        this.put({ ...createRecord(reader, 'undo', certificate), zone, related, withdrawnQuestion: related });
    }
  }

  countUnsent(): number {
    return this.list().filter(({ sent, event_uuid }) => sent === 0 && !this.uploaded.has(event_uuid)).length;
  }

  /** See `isRepeat`. */
  isRepeat(certificate: string): boolean {
    const now = estimateApiTime(this.getReader());
    return this.list().some(
      (record) =>
        record.certificate_uuid === certificate && !isOpenQuestion(record) && isRecentCardEntry(record, now),
    );
  }

  /** Replaces a sync. It withdraws expired questions and uploads unsent events, but downloads nothing. */
  async upload(db: ActorsDb): Promise<ApiReply<unknown>> {
    await this.giveUp(db, (question) => isExpired(this.getReader(), question));
    const unsent = await this.listUnsent(db);
    return this.send(db, unsent.slice(0, batchSize), unsent.length > batchSize);
  }

  private async listUnsent(db: ActorsDb): Promise<TallyRecord[]> {
    const pending = await listPending(db, this.getReader().uuid);
    const unissued = await listUnissuedCertificates(db);
    return this.withUnsaved(pending)
      .filter((record) => record.sent === 0 && !isOpenQuestion(record))
      .filter((record) => !this.uploaded.has(record.event_uuid) && !unissued.has(record.certificate_uuid));
  }

  private async send(
    db: ActorsDb,
    records: readonly TallyRecord[],
    more: boolean,
    timeoutMs?: number,
  ): Promise<ApiReply<SyncResponse>> {
    const { uuid, clockOffset } = this.getReader();
    const { logPosition } = await loadCursor(db, uuid);
    // The device clock may have changed since the scan, and a new timestamp cannot be stored.
    const events = records.map((record) =>
      record.clockOrigin ? { ...record, timestamp: record.time - clockOffset } : record,
    );
    const response = await postSync(uuid, events, logPosition, { limit: 1, more, timeoutMs });
    if (response.kind !== 'ok') return response;
    for (const record of records.filter((record) => !isOpenQuestion(record))) {
      const reply = response.value.replies.get(record.event_uuid);
      if (reply && reply.status !== 'unconfirmed') this.uploaded.add(record.event_uuid);
    }
    return response;
  }

  private withUnsaved(stored: readonly TallyRecord[]): TallyRecord[] {
    return [...new Map([...stored, ...this.list()].map((record) => [record.event_uuid, record])).values()];
  }

  private findOpen(event: string): TallyRecord | undefined {
    return this.list().find((record) => record.event_uuid === event && isOpenQuestion(record));
  }

  private list(): TallyRecord[] {
    return JSON.parse(localData.getItem(this.storageKey) ?? '[]') as TallyRecord[];
  }

  private put(record: TallyRecord): void {
    this.save([...this.list().filter(({ event_uuid }) => event_uuid !== record.event_uuid), record]);
  }

  private save(records: readonly TallyRecord[]): void {
    if (records.length > 0) localData.setItem(this.storageKey, JSON.stringify(records));
    else localData.removeItem(this.storageKey);
  }

  private get storageKey(): string {
    return `actors.unsaved-scans.${this.getReader().uuid}`;
  }
}
