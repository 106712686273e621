import type { KioskCommand, KioskJob, ProgressReport } from './terminal-hub';
import { PrintFailure } from './print-job';
import type { PrintedJobs } from './printed-jobs';

/** The operations that the job queue depends on. */
export interface QueueHandlers {
  /** Acknowledges a job or command and returns whether to execute it. */
  readonly acknowledge: (id: string) => Promise<boolean>;
  readonly execute: (command: KioskCommand) => void;
  /** Prints a job, calling `onSheet` with the number of sheets printed so far. */
  readonly print: (job: KioskJob, onSheet: (sheet: number) => void) => Promise<void>;
  /** Reports progress to the API and on the screen. */
  readonly report: (report: ProgressReport, job: KioskJob, waiting: number) => void;
  /**
   * Recovers after a print timeout, when the printer's state is unknown. Resolves when the next job may
   * start.
   */
  readonly restart: () => Promise<void>;
}

type JobOrCommand = KioskJob | KioskCommand;

/** Runs print jobs and commands one at a time. Each runs at most once, even if the API sends it again. */
export class JobQueue {
  private waiting: readonly JobOrCommand[] = [];
  private current: string | null = null;
  private notify: ((state: ProgressReport['state'], reason?: string) => void) | null = null;
  private printerFault: string | null = null;

  constructor(
    private readonly handlers: QueueHandlers,
    private readonly printed: PrintedJobs,
  ) {}

  /** Drops the waiting jobs and commands. The API sends them again when the terminal reconnects. */
  clear(): void {
    this.waiting = [];
  }

  add(item: JobOrCommand): void {
    if (this.current === item.id || this.waiting.some(({ id }) => id === item.id)) return;
    this.waiting = [...this.waiting, item];
    if (this.current === null) void this.run();
  }

  cancel(id: string): void {
    this.waiting = this.waiting.filter((item) => item.id !== id);
  }

  /** Records why the printer has stopped, or null when it resumes. */
  setPrinterFault(reason: string | null): void {
    this.printerFault = reason;
    this.notify?.('printing');
  }

  private async run(): Promise<void> {
    for (let item = this.waiting[0]; item; item = this.waiting[0]) {
      this.waiting = this.waiting.slice(1);
      this.current = item.id;
      try {
        if ((await this.handlers.acknowledge(item.id)) && !this.printed.has(item.id))
          await this.runItem(item);
      } catch (error) {
        // The connection was lost. After reconnecting, the API resends every job or command that was not
        // acknowledged.
        console.warn(error);
      }
    }
    this.current = null;
  }

  private async runItem(item: JobOrCommand): Promise<void> {
    if (!('command' in item)) return this.print(item);
    this.printed.remember(item.id);
    this.handlers.execute(item);
  }

  private async print(job: KioskJob): Promise<void> {
    const of = job.files.reduce((sum, file) => sum + file.sheets, 0);
    let sheet = 0;
    const notify = (reportedState: ProgressReport['state'], failureReason?: string) => {
      const isStopped = reportedState === 'printing' && this.printerFault !== null;
      const state = isStopped ? 'stopped' : reportedState;
      const reason = isStopped ? this.printerFault : failureReason;
      const report = { id: job.id, state, sheet, of, ...(reason ? { reason } : {}) };
      this.handlers.report(report, job, this.waiting.length);
    };
    try {
      this.printed.remember(job.id);
      this.notify = notify;
      notify('printing');
      await this.handlers.print(job, (done) => {
        sheet = done;
        notify('printing');
      });
      this.notify = null;
      notify('done');
    } catch (error) {
      this.notify = null;
      console.error(error);
      const reason = error instanceof PrintFailure ? error.reason : 'file-unreadable';
      notify('failed', reason);
      // After a timeout, restart the page. Otherwise, a late `afterprint` event from this job would be mistaken for
      // the end of the next job.
      if (reason === 'no-answer') await this.handlers.restart();
    }
  }
}
