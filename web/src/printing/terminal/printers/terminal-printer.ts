import { byId } from '../../../shared/ui/dom';
import { BatchPrinter } from './batch-printer';
import { BrowserPrinter } from './browser-printer';
import { CupsPrinter } from './cups-printer';
import { Launcher, type InterruptedFileObserver } from './launcher';
import type { FilePrinter, FileToPrint } from '../jobs/print-job';
import { SimulatedPrinter } from './simulated-printer';
import { findStopReason } from './stop-reasons';
import type { PrinterReport } from '../terminal-hub';
import { isSampleToken, type TerminalIdentity } from '../terminal-identity';

/** The fault of a terminal whose launcher must be replaced before it takes jobs. */
export const oldLauncherFault = 'launcher-too-old';

/**
 * Prints with CUPS if the launcher offers it, and otherwise through the browser or on the screen. Also answers
 * the launcher, which does what a web page cannot: it queries the printer and reboots the machine.
 */
export class TerminalPrinter implements FilePrinter {
  isRebootRequested = false;
  /** Only the sample terminal, which gets no real jobs, shows its pages on the screen. */
  private readonly isSample: boolean;
  private readonly usesCups: boolean;
  private readonly launcher = new Launcher();

  constructor(
    private readonly identity: TerminalIdentity,
    private readonly onReport: (report: PrinterReport) => void,
  ) {
    this.isSample = isSampleToken(identity.token);
    this.usesCups = !this.isSample && new URLSearchParams(location.search).get('printing') === 'cups';
  }

  /** Starts to report the printer's abilities and faults. */
  start(): void {
    window.actorsLauncher = (status) => {
      // The count comes first, so that a jam is reported with the sheets that preceded it.
      const answer = this.launcher.exchange(status);
      if (this.usesCups && !status.canReplacePages) {
        this.onReport({ abilities: null, problem: oldLauncherFault });
      } else if (status.printer !== null && !this.isSample) {
        const problem = findStopReason(status.printer.reasons);
        if (this.usesCups) this.onReport({ abilities: status.printer.abilities, problem });
        else this.reportWithoutCups(problem);
      }
      return { ...answer, reboot: this.isRebootRequested };
    };
    if (!this.usesCups) this.reportWithoutCups(null);
  }

  async canPrint(): Promise<boolean> {
    return !this.usesCups || this.launcher.isSupported();
  }

  print(file: FileToPrint): Promise<void> {
    if (this.usesCups) return new CupsPrinter(this.launcher).print(file);
    const target = this.isSample
      ? new SimulatedPrinter(byId('tray-sheets'))
      : new BrowserPrinter(byId('paper'), this.identity.duplex);
    return new BatchPrinter(target).print(file);
  }

  /** Resolves when no more can come out of a job that a reload or crash has interrupted. */
  async followInterrupted(jobId: string, onSheets: InterruptedFileObserver): Promise<void> {
    if (this.usesCups) await this.launcher.followInterrupted(jobId, onSheets);
  }

  /** A web page can choose neither the sides nor the colour, so the printer's defaults apply. */
  private reportWithoutCups(problem: string | null): void {
    const twoSided = this.isSample || this.identity.duplex;
    this.onReport({ abilities: { twoSided, colour: null, paperSizes: [] }, problem });
  }
}
