import type { PrinterAbilities } from '../printing/pages';
import { PrintFailure, type FailureReason } from './print-job';

/** What the launcher, deploy/kiosk/actors-kiosk, knows about the printer and about its latest job. */
export interface LauncherStatus {
  /** Null until the launcher has asked CUPS. */
  readonly printer: {
    readonly abilities: PrinterAbilities | null;
    /** IPP's `printer-state-reasons`. */
    readonly reasons: readonly string[];
  } | null;
  readonly job: {
    readonly id: string;
    /** The sheets that have come out, as far as the printer counts them. */
    readonly sheets: number;
    /** Null while CUPS can still print the job. */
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

interface RunningJob {
  readonly id: string;
  readonly request: LauncherRequest;
  readonly cancellation: AbortSignal;
  readonly onSheets: (sheets: number) => void;
  readonly resolve: () => void;
  readonly reject: (failure: PrintFailure) => void;
}

/** Hands files to the launcher, and follows each one to its outcome. */
export class Launcher {
  private settleSupport?: (isSupported: boolean) => void;
  /** Settles when the launcher first reports. It cannot be replaced without a restart of the browser. */
  private readonly support = new Promise<boolean>((resolve) => (this.settleSupport = resolve));
  private running: RunningJob | null = null;
  private jobCount = 0;
  /** Keeps job IDs apart from those that the launcher remembers from before a reload. */
  private readonly idPrefix = Date.now();

  /** Waits for the launcher's first report, and returns whether it can print this page's requests. */
  isSupported(): Promise<boolean> {
    return this.support;
  }

  /** Resolves when the file is printed. Otherwise, rejects when the file can no longer be printed. */
  print(
    request: LauncherRequest,
    onSheets: (sheets: number) => void,
    cancellation: AbortSignal,
  ): Promise<void> {
    this.jobCount++;
    const id = `${this.idPrefix}-${this.jobCount}`;
    return new Promise((resolve, reject) => {
      this.running = { id, request, cancellation, onSheets, resolve, reject };
    });
  }

  /** Receives the launcher's status, and returns what the launcher must do next. */
  exchange({ printer, job, canReplacePages = false }: LauncherStatus): LauncherAnswer {
    this.settleSupport?.(canReplacePages);
    const running = this.running;
    if (running === null) return { jobId: null, request: null };

    if (job?.id === running.id) {
      running.onSheets(job.sheets);
      if (job.outcome !== null) this.finish(job.outcome);
      return { jobId: running.cancellation.aborted ? null : running.id, request: null };
    }

    if (running.cancellation.aborted) {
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
