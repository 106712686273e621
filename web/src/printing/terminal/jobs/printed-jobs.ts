import { localData } from '../../../shared/browser/site-data';

const storageKey = 'actors.terminal.printed';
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
}
