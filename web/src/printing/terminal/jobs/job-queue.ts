import type { JobJournal } from './job-journal';
import { isFinal, JobProgress } from './job-progress';
import type { InterruptedFileObserver } from '../printers/launcher';
import { FileWithdrawn, PrintFailure, type JobObserver } from './print-job';
import type { PrintedJobs } from './printed-jobs';
import type { JobStatus } from '../views/status-messages';
import type { JobFile, KioskCommand, KioskJob, ProgressReport } from '../terminal-hub';

/** The operations that the job queue depends on. */
export interface QueueHandlers {
  /** If false, jobs stay with the API, where their visitors can cancel them. Commands still run. */
  readonly canPrint: () => Promise<boolean>;
  /** Tells the API that the terminal is taking a job or command. Returns false if it must not run. */
  readonly acknowledge: (id: string) => Promise<boolean>;
  readonly execute: (command: KioskCommand) => void;
  readonly print: (job: KioskJob, observer: JobObserver) => Promise<void>;
  /** Resolves when no more can come out of a job that a reload or crash has interrupted. */
  readonly followInterrupted: (jobId: string, onSheets: InterruptedFileObserver) => Promise<void>;
  readonly report: (report: ProgressReport) => void;
  /** Resolves when the API has all reports. */
  readonly waitUntilReportsSent: () => Promise<void>;
  readonly show: (status: JobStatus) => void;
  /**
   * Reloads the page after printing has timed out. The queue starts no other job until the promise resolves.
   */
  readonly restart: () => Promise<void>;
}

type JobOrCommand = KioskJob | KioskCommand;

/**
 * Runs print jobs and commands one at a time. Each runs at most once, even if the API sends it again. The
 * exception is a badge that a reload has interrupted before it came out, because there is no PIN to print it
 * again.
 */
export class JobQueue {
  private queuedItems: readonly JobOrCommand[] = [];
  private currentItemId: string | null = null;
  private currentCancellation = new AbortController();
  private reportCurrentJob: (() => Promise<void>) | null = null;
  private recovery: Promise<void> | undefined;
  private printerFault: string | null = null;

  constructor(
    private readonly handlers: QueueHandlers,
    private readonly printedJobs: PrintedJobs,
    private readonly journal: Pick<JobJournal, 'list' | 'save' | 'remove'>,
  ) {}

  get isIdle(): boolean {
    return this.currentItemId === null;
  }

  /** Drops the waiting jobs and commands. The API sends them again when the terminal reconnects. */
  clear(): void {
    this.queuedItems = [];
  }

  /** Call it on each new connection. Until the API gets a report, it takes a begun job's outcome for unknown. */
  reportAgain(): void {
    void this.reportCurrentJob?.();
    void this.recover();
  }

  add(item: JobOrCommand): void {
    if (this.currentItemId === item.id || this.queuedItems.some(({ id }) => id === item.id)) return;
    this.queuedItems = [...this.queuedItems, item];
    if (this.currentItemId === null) void this.processQueue();
  }

  cancel(id: string): void {
    this.queuedItems = this.queuedItems.filter((item) => item.id !== id);
    if (this.currentItemId === id) this.currentCancellation.abort(new PrintFailure('cancelled'));
  }

  /** Records why the printer has stopped. Pass null when it resumes. */
  setPrinterFault(reason: string | null): void {
    this.printerFault = reason;
    void this.reportCurrentJob?.();
  }

  private async processQueue(): Promise<void> {
    for (let item = this.queuedItems[0]; item; item = this.queuedItems[0]) {
      this.queuedItems = this.queuedItems.slice(1);
      this.currentItemId = item.id;
      this.currentCancellation = new AbortController();
      try {
        if (!('command' in item)) {
          await this.recover();
          if (!(await this.handlers.canPrint())) continue;
        }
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
    const progress = new JobProgress(
      job.id,
      job.files.map(({ sheets }) => sheets),
    );
    const cancellation = this.currentCancellation.signal;
    let currentFile: JobFile | null = null;
    let failure: PrintFailure | undefined;
    const show = () => {
      // A visitor may be using the screen, and a badge is not theirs.
      if (job.isBadge) return;
      const { report } = progress.describe(this.printerFault);
      const isCancelled = cancellation.aborted;
      // The terminal learns only from a download that a file was deleted, so it names no file before that.
      const files = report.state === 'done' ? job.files : [currentFile].filter((file) => file !== null);
      this.handlers.show({
        report,
        isCancelled,
        isFileWithdrawn: failure instanceof FileWithdrawn,
        names: isCancelled ? [] : files.map(({ name }) => name),
        waiting: this.queuedItems.length,
      });
    };
    const notify = () => {
      show();
      return this.report(progress, job.isBadge);
    };

    // Only the screen changes. The API answers each report of a cancelled job with another cancellation.
    cancellation.addEventListener('abort', show);
    if (!job.isBadge) this.printedJobs.add(job.id);
    this.reportCurrentJob = notify;
    try {
      await notify();
      await this.handlers.print(job, {
        cancellation,
        onFile: (file) => {
          currentFile = file;
          show();
        },
        onSheets: async (index, sheets) => {
          if (progress.count(index, sheets)) await notify();
        },
      });
    } catch (error) {
      failure = error instanceof PrintFailure ? error : new PrintFailure('file-unreadable');
      if (!cancellation.aborted && !(error instanceof FileWithdrawn)) console.error(error);
    }
    this.reportCurrentJob = null;
    cancellation.removeEventListener('abort', show);
    if (job.isBadge) this.printedJobs.add(job.id);
    progress.end(failure?.reason);
    await notify();
    // After a timeout, restart the page. Otherwise, a late `afterprint` event from this job would be mistaken
    // for the end of the next job.
    if (failure?.reason === 'no-answer') await this.handlers.restart();
  }

  /** Runs once, and only after connecting. Until then, the journal's job may be running in another window. */
  private recover(): Promise<void> {
    this.recovery ??= this.reportInterruptedJobs();
    return this.recovery;
  }

  /** Sends the final reports that the API may lack. It ignores one that it has already had. */
  private async reportInterruptedJobs(): Promise<void> {
    for (const { report, sheetsByFile, isBadge } of await this.journal.list()) {
      if (isFinal(report)) {
        this.printedJobs.add(report.id);
        void this.send(report);
        continue;
      }
      const progress = new JobProgress(report.id, sheetsByFile, report.sheet);
      const notify = () => this.report(progress, isBadge);
      this.reportCurrentJob = notify;
      await notify();
      await this.handlers.followInterrupted(report.id, (index, sheets) => {
        if (progress.count(index, sheets)) void notify();
      });
      this.reportCurrentJob = null;
      if (isBadge && !progress.hasSheets) {
        // The API sends a badge again until its end is reported.
        await this.journal.remove(report.id);
        continue;
      }
      this.printedJobs.add(report.id);
      progress.end();
      await notify();
    }
  }

  /** Resolves when the report would survive a crash, and does not wait for the API. */
  private async report(progress: JobProgress, isBadge = false): Promise<void> {
    const entry = progress.describe(this.printerFault);
    const saved = this.journal.save({ ...entry, isBadge });
    void this.send(entry.report);
    await saved;
  }

  private async send(report: ProgressReport): Promise<void> {
    this.handlers.report(report);
    if (!isFinal(report)) return;
    await this.handlers.waitUntilReportsSent();
    await this.journal.remove(report.id);
  }
}
