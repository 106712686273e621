import type { PrinterAbilities } from '../../common/pages';
import { PrintFailure, type FailureReason, type FileToPrint } from '../jobs/print-job';

/** What the launcher, deploy/kiosk/actors-kiosk, knows about the printer and about its latest job. */
export interface LauncherStatus {
  /** Null until the launcher has asked CUPS. */
  readonly printer: {
    readonly abilities: PrinterAbilities | null;
    /** IPP's `printer-state-reasons`. */
    readonly reasons: readonly string[];
  } | null;
  /** The launcher remembers it across its own restarts. */
  readonly job: {
    readonly id: string;
    /** The sheets that have come out, as far as the printer counts them. */
    readonly sheets: number;
    /** Null while CUPS or the printer can still print the job. */
    readonly outcome: 'done' | FailureReason | null;
  } | null;
  /** Whether the launcher understands `replacements`. One that does not would misprint forms. */
  readonly canReplacePages?: boolean;
}

/** One file to print. */
export interface LauncherRequest {
  /** The PDF in Base64. */
  readonly pdf: string;
  /** The page numbers in print order, or null for the whole file. */
  readonly pages: readonly number[] | null;
  /** A second PDF in Base64. Its first page is printed instead of the first of these `pages`, and so on. */
  readonly replacements?: { readonly pdf: string; readonly pages: readonly number[] };
  readonly copies: number;
  readonly twoSided: boolean;
  readonly shortEdge?: boolean;
  readonly colour: boolean | null;
  /** The width and height of a badge in whole millimetres. Null fits the pages to the loaded paper. */
  readonly pageSize: readonly number[] | null;
}

export interface LauncherAnswer {
  /** The job that the page is waiting for. The launcher cancels any other job. */
  readonly jobId: string | null;
  /** Repeated until the launcher reports the job. */
  readonly request: LauncherRequest | null;
}

declare global {
  interface Window {
    /** The launcher calls this function twice a second, because a page cannot call the launcher. */
    actorsLauncher?: (status: LauncherStatus) => LauncherAnswer & { readonly reboot: boolean };
  }
}

type FollowedFile = Pick<FileToPrint, 'jobId' | 'index' | 'onSheets' | 'cancellation'>;

interface RunningJob {
  readonly id: string;
  readonly request: LauncherRequest;
  readonly file: FollowedFile;
  readonly resolve: () => void;
  readonly reject: (failure: PrintFailure) => void;
}

/** Receives how many sheets of the file at `index` have come out. Infinity means all of them. */
export type InterruptedFileObserver = (index: number, sheets: number) => void;

/** Hands files to the launcher, and follows each one to its outcome. */
export class Launcher {
  private settleSupport?: (isSupported: boolean) => void;
  /** Settles when the launcher first reports. It cannot be replaced without a restart of the browser. */
  private readonly support = new Promise<boolean>((resolve) => (this.settleSupport = resolve));
  private running: RunningJob | null = null;
  private onNextStatus: ((status: LauncherStatus) => void) | null = null;
  /** Keeps a badge that is printed again after a reload apart from the attempt that the launcher remembers. */
  private readonly loadedAt = Date.now();

  /** Waits for the launcher's first report, and returns whether it can print this page's requests. */
  isSupported(): Promise<boolean> {
    return this.support;
  }

  /** Resolves when the file is printed. Otherwise, rejects when the file can no longer be printed. */
  print(request: LauncherRequest, file: FollowedFile): Promise<void> {
    const id = [file.jobId, file.index, this.loadedAt].join('_');
    return new Promise((resolve, reject) => {
      this.running = { id, request, file, resolve, reject };
    });
  }

  /**
   * Follows the file that the launcher was given for this job before a reload or crash, if any. The launcher
   * cancels it, because no page waits for it. Resolves when no more of it can come out.
   */
  async followInterrupted(jobId: string, onSheets: InterruptedFileObserver): Promise<void> {
    for (;;) {
      const { job } = await new Promise<LauncherStatus>((resolve) => (this.onNextStatus = resolve));
      const [id, index] = job?.id.split('_') ?? [];
      if (job === null || id !== jobId) return;
      onSheets(Number(index), job.outcome === 'done' ? Infinity : job.sheets);
      if (job.outcome !== null) return;
    }
  }

  /** Receives the launcher's status, and returns what the launcher must do next. */
  exchange(status: LauncherStatus): LauncherAnswer {
    const { printer, job, canReplacePages = false } = status;
    this.onNextStatus?.(status);
    this.settleSupport?.(canReplacePages);
    const running = this.running;
    if (running === null) return { jobId: null, request: null };

    if (job?.id === running.id) {
      void running.file.onSheets(job.sheets);
      if (job.outcome !== null) this.finish(job.outcome);
      return { jobId: running.file.cancellation.aborted ? null : running.id, request: null };
    }

    if (running.file.cancellation.aborted) {
      this.finish('cancelled');
      return { jobId: null, request: null };
    }
    const isLauncherFree = printer !== null && job?.outcome !== null;
    return { jobId: running.id, request: isLauncherFree ? running.request : null };
  }

  private finish(outcome: 'done' | FailureReason): void {
    if (outcome === 'done') this.running?.resolve();
    else this.running?.reject(new PrintFailure(outcome));
    this.running = null;
  }
}
