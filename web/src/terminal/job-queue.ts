import type { KioskCommand, KioskJob, ProgressReport } from './terminal-hub';
import { PrintFailure } from './print-job';
import type { PrintedJobs } from './printed-jobs';

/** The operations that the job queue depends on. */
export interface QueueHandlers {
  /** If false, jobs stay with the API, where their visitors can cancel them. Commands still run. */
  readonly canPrint: () => Promise<boolean>;
  /** Tells the API that the terminal is taking a job or command. Returns false if it must not run. */
  readonly acknowledge: (id: string) => Promise<boolean>;
  readonly execute: (command: KioskCommand) => void;
  /** Prints a job, calling `onSheet` with the number of sheets printed so far. */
  readonly print: (
    job: KioskJob,
    onSheet: (sheet: number) => void,
    cancellation: AbortSignal,
  ) => Promise<void>;
  /** Reports progress to the API and on the screen. */
  readonly report: (report: ProgressReport, job: KioskJob, waiting: number) => void;
  /**
   * Reloads the page after printing has timed out. The queue starts no other job until the promise resolves.
   */
  readonly restart: () => Promise<void>;
}

type JobOrCommand = KioskJob | KioskCommand;

/**
 * Runs print jobs and commands one at a time. Each runs at most once, even if the API sends it again. The
 * exception is a badge that a reload has interrupted, because there is no PIN to print it again.
 */
export class JobQueue {
  private queuedItems: readonly JobOrCommand[] = [];
  private currentItemId: string | null = null;
  private currentCancellation = new AbortController();
  private reportCurrentJob: ((state: ProgressReport['state']) => void) | null = null;
  private printerFault: string | null = null;

  constructor(
    private readonly handlers: QueueHandlers,
    private readonly printedJobs: PrintedJobs,
  ) {}

  get isIdle(): boolean {
    return this.currentItemId === null;
  }

  /** Drops the waiting jobs and commands. The API sends them again when the terminal reconnects. */
  clear(): void {
    this.queuedItems = [];
  }

  add(item: JobOrCommand): void {
    if (this.currentItemId === item.id || this.queuedItems.some(({ id }) => id === item.id)) return;
    this.queuedItems = [...this.queuedItems, item];
    if (this.currentItemId === null) void this.processQueue();
  }

  cancel(id: string): void {
    this.queuedItems = this.queuedItems.filter((item) => item.id !== id);
    if (this.currentItemId === id) this.currentCancellation.abort();
  }

  /** Records why the printer has stopped. Pass null when it resumes. */
  setPrinterFault(reason: string | null): void {
    this.printerFault = reason;
    this.reportCurrentJob?.('printing');
  }

  private async processQueue(): Promise<void> {
    for (let item = this.queuedItems[0]; item; item = this.queuedItems[0]) {
      this.queuedItems = this.queuedItems.slice(1);
      this.currentItemId = item.id;
      this.currentCancellation = new AbortController();
      try {
        if (!('command' in item) && !(await this.handlers.canPrint())) continue;
        if ((await this.handlers.acknowledge(item.id)) && !this.printedJobs.has(item.id))
          await this.runItem(item);
      } catch (error) {
        // The connection was lost. After reconnecting, the API resends every job or command that was not
        // acknowledged.
        console.warn(error);
      }
    }
    this.currentItemId = null;
  }

  private async runItem(item: JobOrCommand): Promise<void> {
    if (!('command' in item)) return this.print(item);
    this.printedJobs.add(item.id);
    this.handlers.execute(item);
  }

  private async print(job: KioskJob): Promise<void> {
    const of = job.files.reduce((sum, file) => sum + file.sheets, 0);
    let sheet = 0;
    const notify = (reportedState: ProgressReport['state'], failure?: PrintFailure) => {
      const isStopped = reportedState === 'printing' && this.printerFault !== null;
      const state = isStopped ? 'stopped' : reportedState;
      const reason = isStopped ? this.printerFault : failure?.reason;
      const report = {
        id: job.id,
        state,
        sheet,
        of,
        ...(reason ? { reason } : {}),
        ...(failure?.printed === undefined ? {} : { printed: failure.printed }),
      };
      if (job.isBadge && (state === 'done' || state === 'failed')) this.printedJobs.add(job.id);
      if (!job.isBadge) this.printedJobs.saveProgress(report);
      this.handlers.report(report, job, this.queuedItems.length);
    };
    try {
      if (!job.isBadge) this.printedJobs.add(job.id);
      this.reportCurrentJob = notify;
      notify('printing');
      const onSheet = (done: number) => {
        sheet = done;
        notify('printing');
      };
      await this.handlers.print(job, onSheet, this.currentCancellation.signal);
      this.reportCurrentJob = null;
      notify('done');
    } catch (error) {
      this.reportCurrentJob = null;
      console.error(error);
      const failure = error instanceof PrintFailure ? error : new PrintFailure('file-unreadable');
      notify('failed', failure);
      // After a timeout, restart the page. Otherwise, a late `afterprint` event from this job would be
      // mistaken for the end of the next job.
      if (failure.reason === 'no-answer') await this.handlers.restart();
    }
  }
}
