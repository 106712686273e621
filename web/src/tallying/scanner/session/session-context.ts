import type { StoredReader } from '../../storage/database';
import type { SyncLoop } from '../../sync/sync-loop';
import type { ScanEvaluator } from '../evaluation/scan-evaluator';
import type { ConnectivityTracker } from './connectivity-tracker';
import type { ClockState } from './device-clock';

/** The members of `ReaderSession` that its parts use. */
export interface SessionContext {
  readonly reader: StoredReader;
  /** The estimated API time, in Unix seconds. */
  readonly now: number;
  readonly isApiDown: boolean;
  readonly clockState: ClockState;
  readonly connectivity: ConnectivityTracker;
  readonly syncLoop: SyncLoop;
  readonly evaluator: ScanEvaluator;
  readonly doors: { readonly areAllReachable: boolean } | null;
  /** Notifies this page that the session's state has changed. */
  onChange(): void;
  notifyDatabaseChanged(): void;
  correctForClockJump(): Promise<void>;
}
