/** The state of a job, as reported by its terminal. */
export type JobState =
  'queued' | 'taken' | 'printing' | 'stopped' | 'done' | 'failed' | 'unknown' | 'cancelled';

export interface PrintJob {
  readonly id: string;
  readonly terminalName: string | null;
  readonly state: JobState;
  /** The number of sheets printed so far, or null if the terminal has not reported it. */
  readonly sheet: number | null;
  /** The total number of sheets, or null if the terminal has not reported it. */
  readonly of: number | null;
  readonly reason: string | null;
  readonly queuedAt: string;
  /** For a job that has failed, is cancelled or is unknown, the sheets that came out and were charged. */
  readonly printed?: number | null;
  /** For such a job, the sheets that did not come out. */
  readonly refunded?: number | null;
  /** Whether the file is set to double-sided, which this terminal cannot print. */
  readonly isSingleSidedInstead?: boolean;
  /** For a job in progress, since when its terminal has been offline. Otherwise null. */
  readonly terminalOfflineSince?: string | null;
}

/** How many of the terminals at which a file may be printed support an option. */
export type OptionSupport = 'none' | 'some' | 'all';

export interface OfferedOptions {
  readonly twoSided: OptionSupport;
  readonly colour: OptionSupport;
  /** Printing form fields and comments as the preview shows them. */
  readonly annotations: OptionSupport;
}

export function isJobInProgress(job: PrintJob | null): boolean {
  return job !== null && !['done', 'failed', 'unknown', 'cancelled'].includes(job.state);
}

export interface PrintConfiguration {
  /** The path prefix of the routes that are compatible with print-api. */
  readonly prefix: string;
  /** The maximum file size in bytes. */
  readonly maxSize: number;
  readonly maxSheets: number;
  readonly pinLength: number;
  readonly pinSymbols: string;
  readonly qrTokenPrefix: string;
  readonly qrTokenLength: number;
  /** The accepted formats: `pdf` and those that the API can convert. */
  readonly formats: readonly string[];
  /** The options to offer before a terminal is chosen. */
  readonly options: OfferedOptions;
  /** The number of sheets that a guest may print a day. It is null or absent if only members can print. */
  guestSheets?: number | null;
}
