import { openDB, type IDBPDatabase } from 'idb';
import { takeSavedPrintJob } from '../../../migrations/saved-print-job';
import type { ProgressReport } from '../terminal-hub';

export interface JournalEntry {
  readonly report: ProgressReport;
  readonly sheetsByFile: readonly number[];
  readonly isBadge?: boolean;
}

/**
 * Keeps each job's latest report until the API has the final one. It uses IndexedDB, because browsers write
 * `localStorage` to disk only after seconds, so a crash would bring back a count that is too low.
 *
 * No method rejects. Without storage, an interrupted job stays charged as far as the API last saw it.
 */
export class JobJournal {
  private database: Promise<IDBPDatabase> | undefined;

  async list(): Promise<readonly JournalEntry[]> {
    const converted = takeSavedPrintJob();
    if (converted) await this.save(converted);
    return (await this.use((database) => database.getAll('jobs') as Promise<JournalEntry[]>)) ?? [];
  }

  async save(entry: JournalEntry): Promise<void> {
    await this.use((database) => {
      const transaction = database.transaction('jobs', 'readwrite', { durability: 'strict' });
      return Promise.all([transaction.store.put(entry, entry.report.id), transaction.done]);
    });
  }

  async remove(jobId: string): Promise<void> {
    await this.use((database) => database.delete('jobs', jobId));
  }

  private async use<T>(action: (database: IDBPDatabase) => Promise<T>): Promise<T | null> {
    try {
      this.database ??= openDB('actors-terminal', 1, {
        upgrade: (database) => database.createObjectStore('jobs'),
      });
      return await action(await this.database);
    } catch (error) {
      console.warn(error);
      // The browser closes the connection when its site data is cleared.
      this.database = undefined;
      return null;
    }
  }
}
