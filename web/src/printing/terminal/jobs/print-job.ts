import type { PrintOptions } from '../../common/pages';
import type { JobFile, KioskJob } from '../terminal-hub';

/** Why a job can fail. */
export type FailureReason =
  'file-missing' | 'file-unreadable' | 'pages-missing' | 'no-answer' | 'not-taken' | 'aborted' | 'cancelled';

export class PrintFailure extends Error {
  constructor(readonly reason: FailureReason) {
    super(reason);
  }
}

/** The API no longer offers a file, because it was deleted or its print was cancelled. */
export class FileWithdrawn extends PrintFailure {
  constructor() {
    super('file-missing');
  }
}

/** A downloaded file of a job. */
export interface FileToPrint {
  readonly jobId: string;
  /** The file's position in the job, from 0. */
  readonly index: number;
  readonly data: Uint8Array;
  readonly options: PrintOptions;
  readonly isBadge: boolean;
  /** Receives the file's sheets that have come out so far. Resolves when the count would survive a crash. */
  readonly onSheets: (sheets: number) => Promise<void>;
  readonly cancellation: AbortSignal;
}

export interface FilePrinter {
  /** Resolves when the file is printed. Otherwise, rejects when no more of it can come out. */
  print(file: FileToPrint): Promise<void>;
}

/** Follows a job while it prints. */
export interface JobObserver {
  /** Receives the file that is being printed, or null while the next one is downloaded. */
  readonly onFile: (file: JobFile | null) => void;
  /** Like `FileToPrint.onSheets`, for the file at `index`. */
  readonly onSheets: (index: number, sheets: number) => Promise<void>;
  readonly cancellation: AbortSignal;
}

/** Prints a job's files in order, and stops at the first that fails. */
export async function printJob(
  job: KioskJob,
  download: (file: JobFile) => Promise<Uint8Array>,
  printer: FilePrinter,
  observer: JobObserver,
): Promise<void> {
  const { cancellation } = observer;
  for (const [index, file] of job.files.entries()) {
    observer.onFile(null);
    const data = await runUntilCancelled(() => download(file), cancellation);
    observer.onFile(file);
    const onSheets = (sheets: number) => observer.onSheets(index, sheets);
    const isBadge = job.isBadge === true;
    await printer.print({
      jobId: job.id,
      index,
      data,
      options: file.options,
      isBadge,
      onSheets,
      cancellation,
    });
    // Not every printer counts its sheets.
    await onSheets(file.sheets);
  }
}

/** Runs a step that prints nothing, and stops waiting for it when the job is cancelled. */
export function runUntilCancelled<T>(step: () => Promise<T>, cancellation: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    cancellation.throwIfAborted();
    cancellation.addEventListener('abort', () => reject(new PrintFailure('cancelled')));
    step().then(resolve, reject);
  });
}
