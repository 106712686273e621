import type { PrintConfiguration, PrintJob } from '../../common/jobs';
import type { FileOwner, FilePrint, PrintApi, PrintFile } from '../api/print-api';
import type { Problem } from '../api/problem-messages';
import { createProblem, toProblem } from '../api/problems';

export interface ListedPrint extends FilePrint {
  /** Whether the print counts towards the sender's limit, or will. */
  readonly isCounted: boolean;
}

type Action = 'cancel' | 'report';

/** Whether the owner can still say that nothing came out. */
export const canReport = (print: ListedPrint): boolean => print.isCounted && print.refund === null;

/** Whether the terminal has begun a print and is still working on it. */
const isUnderWay = ({ state, canCancel }: FilePrint): boolean =>
  !canCancel && (state === 'taken' || state === 'printing');

/** The prints of one file. Its owner can cancel each of them, or report it as missing. */
export class FilePrints {
  /** Newest first. */
  all: readonly ListedPrint[] = [];
  /** Why the latest action failed. */
  problem: Problem | null = null;
  private latest: { readonly action: Action; readonly printId: string } | null = null;

  constructor(
    private readonly context: { readonly api: PrintApi; readonly configuration: PrintConfiguration },
  ) {}

  /** Takes over the prints that the API lists. */
  update({ prints, uncountedPrints }: Pick<PrintFile, 'prints' | 'uncountedPrints'>): void {
    const known = new Set(this.all.map(({ id }) => id));
    this.all = [
      ...prints.map((print) => ({ ...print, isCounted: true })),
      ...uncountedPrints.map((print) => ({ ...print, isCounted: false })),
    ].sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
    // An error must not stand beside a later print.
    if (this.all.some(({ id }) => !known.has(id)) || this.isProblemOutdated()) this.problem = null;
  }

  /** Returns the print that a job describes. A job has its own ID, and is queued before its print begins. */
  findByJob(job: PrintJob): ListedPrint | undefined {
    const candidates = this.all.filter(
      ({ state, terminalName, at }) =>
        state === job.state &&
        terminalName === job.terminalName &&
        Date.parse(at) >= Date.parse(job.queuedAt),
    );
    return candidates.at(-1);
  }

  async cancel(pin: string, printId: string): Promise<void> {
    this.begin('cancel', printId);
    const result = await this.context.api.cancelPrint(pin, printId);
    this.problem = toProblem('cancel', result, this.context.configuration);
  }

  /** @param owner The member who uses this device, or null. A guest is known by the device's key. */
  async report(pin: string, printId: string, owner: FileOwner | null): Promise<void> {
    this.begin('report', printId);
    const result = await this.context.api.reportMissingPrint(pin, printId, owner);
    if (result.kind === 'ok') {
      const { refund } = result.value;
      this.all = this.all.map((print) => (print.id === printId ? { ...print, refund } : print));
    } else if (result.kind === 'refused' && result.status === 403) {
      this.problem = createProblem('not-your-print');
    } else {
      this.problem = toProblem('change', result, this.context.configuration);
    }
  }

  private begin(action: Action, printId: string): void {
    this.latest = { action, printId };
    this.problem = null;
  }

  /** Whether the print's own state now says what became of the latest action. */
  private isProblemOutdated(): boolean {
    const print = this.all.find(({ id }) => id === this.latest?.printId);
    if (!print) return true;
    if (this.problem?.key === 'job-taken') return !isUnderWay(print);
    if (this.problem?.key !== 'change-unconfirmed') return false;
    return this.latest?.action === 'cancel' ? !print.canCancel : !canReport(print);
  }
}
