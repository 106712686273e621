import type { JournalEntry } from './job-journal';
import type { FailureReason } from './print-job';
import type { ProgressReport } from '../terminal-hub';

export const isFinal = ({ state }: ProgressReport): boolean => state === 'done' || state === 'failed';

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

/** Owns the count of one job's sheets, and makes every report about the job, whatever prints it. */
export class JobProgress {
  private ending: Pick<ProgressReport, 'state' | 'reason' | 'printed'> | null = null;

  /** @param sheets The job's sheets that have already come out. */
  constructor(
    private readonly id: string,
    private readonly sheetsByFile: readonly number[],
    private sheets = 0,
  ) {}

  /** Whether anything has come out. */
  get hasSheets(): boolean {
    return this.sheets > 0;
  }

  /**
   * Records that all files before `index` have come out, and `sheets` of that one. Returns whether the count
   * has grown. It never falls.
   */
  count(index: number, sheets: number): boolean {
    // A printer may count more than was ordered, such as a separator sheet.
    const counted = sum(this.sheetsByFile.slice(0, index)) + Math.min(sheets, this.sheetsByFile[index] ?? 0);
    if (counted <= this.sheets) return false;
    this.sheets = counted;
    return true;
  }

  /** Ends the job. Without a reason, it is done if all its sheets have come out. */
  end(reason?: FailureReason): void {
    if (reason === undefined && this.sheets === sum(this.sheetsByFile)) this.ending = { state: 'done' };
    else this.ending = { state: 'failed', printed: this.sheets, ...(reason && { reason }) };
  }

  /** @param printerFault Why the printer has stopped, or null. */
  describe(printerFault: string | null): JournalEntry {
    const { id, sheets, sheetsByFile } = this;
    const running =
      printerFault === null
        ? { state: 'printing' as const }
        : { state: 'stopped' as const, reason: printerFault };
    return {
      report: { id, sheet: sheets, of: sum(sheetsByFile), ...(this.ending ?? running) },
      sheetsByFile,
    };
  }
}
