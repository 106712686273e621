import { localData } from '../ui/site-data';
import type { ProgressReport } from './terminal-hub';

const storageKey = 'actors.terminal.printed';
const runningJobKey = 'actors.terminal.running';
const maxStoredJobs = 200;

/** Remembers which jobs must not run again, even after a reload. */
export class PrintedJobs {
  private ids: readonly string[] = [];

  constructor(private readonly storage: Pick<Storage, 'getItem' | 'setItem'> = localData) {
    try {
      const ids: unknown = JSON.parse(storage.getItem(storageKey) ?? '[]');
      if (Array.isArray(ids)) this.ids = ids.map(String);
    } catch {
      // Ignore a corrupt value.
    }
  }

  has(id: string): boolean {
    return this.ids.includes(id);
  }

  /**
   * Records a job. If storage is blocked, the record is lost on reload. That is safe, because the API resends
   * neither an acknowledged document nor a badge whose end was reported.
   */
  add(id: string): void {
    this.ids = [...this.ids, id].slice(-maxStoredJobs);
    this.storage.setItem(storageKey, JSON.stringify(this.ids));
  }

  /** Records how far the latest job has come. Only one can be unreported, because the next needs the API. */
  saveProgress(report: ProgressReport): void {
    this.storage.setItem(runningJobKey, JSON.stringify(report));
  }

  /** Forgets a job's progress once the API has its final report. */
  markReported(id: string): void {
    if (this.findUnreportedJob()?.id === id) this.storage.setItem(runningJobKey, 'null');
  }

  /**
   * Returns the final report that the API may lack, because the page was closed during the job, or while it
   * was offline. The API ignores a report that it has already had.
   */
  findUnreportedJob(): ProgressReport | null {
    try {
      const last = JSON.parse(this.storage.getItem(runningJobKey) ?? 'null') as ProgressReport | null;
      if (!last?.id) return null;
      return isFinal(last)
        ? last
        : { id: last.id, state: 'failed', sheet: last.sheet, of: last.of, printed: last.sheet };
    } catch {
      return null;
    }
  }
}

export const isFinal = ({ state }: ProgressReport): boolean => state === 'done' || state === 'failed';
