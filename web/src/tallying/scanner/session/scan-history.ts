import { listRecentScans, type RecentScan } from '../../scans/recent-scans';
import { recordResolve, recordUndo } from '../../scans/scans';
import { exceedsUndoLimit } from '../../scans/undo-limit';
import { openDatabase, runWithDatabase, type TallyRecord } from '../../storage/database';
import type { SessionContext } from './session-context';

/** Lists and corrects the scans that this device has stored. */
export class ScanHistory {
  constructor(private readonly session: SessionContext) {}

  async listRecent(limit: number): Promise<RecentScan[]> {
    return listRecentScans(await openDatabase(), this.session.reader, limit);
  }

  /** Undoes an entry or exit made on this device. Returns false if the ticket has reached the undo limit. */
  async undo(event: string): Promise<boolean> {
    await runWithDatabase((db) => this.session.evaluator.unsavedScans.moveTo(db));
    if (await runWithDatabase((db) => exceedsUndoLimit(db, this.session.reader, event))) return false;
    await runWithDatabase((db) => recordUndo(db, this.session.reader, event));
    this.session.syncLoop.requestSync();
    this.session.notifyDatabaseChanged();
    return true;
  }

  /** Marks a scan in the review list as resolved, which removes it from every reader's list. */
  async markResolved(scan: TallyRecord): Promise<void> {
    await recordResolve(await openDatabase(), this.session.reader, scan);
    this.session.syncLoop.requestSync();
    this.session.notifyDatabaseChanged();
  }
}
