import type { PrintConfiguration } from '../printing/jobs';
import type { FileOwner, FilePrint, PrintApi } from './print-api';
import type { Problem } from './problem-messages';
import { createProblem, toProblem } from './problems';

/** The prints of one file, of which its owner can report each as missing once. */
export class MissingPrints {
  prints: readonly FilePrint[] = [];
  /** Whether the latest report cancelled a job, and the file has not been printed since. */
  isCancelled = false;
  /** Why the latest report failed. */
  problem: Problem | null = null;
  private reportedId: string | null = null;

  constructor(
    private readonly context: { readonly api: PrintApi; readonly configuration: PrintConfiguration },
  ) {}

  /** Takes over the prints that the API lists. */
  update(prints: readonly FilePrint[]): void {
    // A verdict must not stand beside a later print.
    if (prints.some(({ id }) => id !== this.reportedId && !this.prints.some((known) => known.id === id))) {
      this.isCancelled = false;
      this.problem = null;
    }
    // A report whose answer was lost has arrived if its print has a status now, or no longer counts.
    const isSettled = prints.find(({ id }) => id === this.reportedId)?.refund !== null;
    if (isSettled && this.problem?.key === 'change-unconfirmed') this.problem = null;
    this.prints = prints;
  }

  /** @param owner The member who uses this device, or null. A guest is known by the device's key. */
  async report(pin: string, printId: string, owner: FileOwner | null): Promise<void> {
    this.reportedId = printId;
    this.isCancelled = false;
    this.problem = null;
    const result = await this.context.api.reportMissingPrint(pin, printId, owner);
    if (result.kind === 'ok') {
      const { isCancelled, refund } = result.value;
      this.isCancelled = isCancelled;
      this.prints = isCancelled
        ? this.prints.filter(({ id }) => id !== printId)
        : this.prints.map((print) => (print.id === printId ? { ...print, refund } : print));
    } else if (result.kind === 'refused' && result.status === 403) {
      this.problem = createProblem('not-your-print');
    } else {
      this.problem = toProblem('change', result, this.context.configuration);
    }
  }
}
