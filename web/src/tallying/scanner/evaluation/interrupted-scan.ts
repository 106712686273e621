import { runWithDatabase, type ActorsDb, type StoredReader } from '../../storage/database';
import { isStorageFull } from '../../storage/database-connection';
import { withdrawQuestion } from '../../scans/questions';
import { isPassageRecord } from '../../scans/records';
import { recordUndo } from '../../scans/scans';
import { localData } from '../../../shared/browser/site-data';

/**
 * Repeats a scan during which the database connection was lost.
 *
 * The scan may have been committed although its transaction reported an error. The operator has not seen its answer,
 * so it is undone first. Otherwise the attendee would be refused as already checked in.
 */
export class InterruptedScan {
  private eventInProgress: string | null = null;

  constructor(
    private readonly getReader: () => StoredReader,
    private readonly getDatabase: () => Promise<ActorsDb>,
  ) {}

  /** Runs one evaluation at a time. It must call `track` before it stores a final answer. */
  runWithRetry<T>(evaluate: (db: ActorsDb) => Promise<T>): Promise<T> {
    return runWithDatabase(async (db) => {
      await this.undoIfStored(db);
      this.eventInProgress = null;
      try {
        return await evaluate(db);
      } catch (error) {
        // Local storage keeps the event if the page has to reload before the database is back.
        if (this.eventInProgress !== null && !isStorageFull(error))
          localData.setItem(this.storageKey, this.eventInProgress);
        throw error;
      }
    }, this.getDatabase);
  }

  track(event: string): void {
    this.eventInProgress = event;
  }

  /** Undoes the interrupted scan, if there is one. Safe to repeat, and to run during an evaluation. */
  async undoIfStored(db: ActorsDb): Promise<void> {
    const event = localData.getItem(this.storageKey);
    if (event === null) return;
    const reader = this.getReader();
    await withdrawQuestion(db, reader, event);
    const record = await db.get('pointage', event);
    if (record && isPassageRecord(record)) await recordUndo(db, reader, event);
    if (localData.getItem(this.storageKey) === event) localData.removeItem(this.storageKey);
  }

  private get storageKey(): string {
    return `actors.interrupted-scan.${this.getReader().uuid}`;
  }
}
