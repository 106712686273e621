import { byId } from '../ui/dom';
import { BrowserPrinter } from './browser-printer';
import { CupsPrinter } from './cups-printer';
import { Launcher } from './launcher';
import { printJob } from './print-job';
import { SimulatedPrinter } from './simulated-printer';
import { findStopReason } from './stop-reasons';
import type { JobFile, KioskJob, PrinterReport } from './terminal-hub';
import { isSampleToken, type TerminalIdentity } from './terminal-identity';

/** The fault of a terminal whose launcher must be replaced before it takes jobs. */
export const oldLauncherFault = 'launcher-too-old';

/**
 * Prints with CUPS if the launcher offers it, and otherwise through the browser or on the screen. Also answers
 * the launcher, which does what a web page cannot: it queries the printer and reboots the machine.
 */
export class TerminalPrinter {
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
      if (this.usesCups && !status.canReplacePages) {
        this.onReport({ abilities: null, problem: oldLauncherFault });
      } else if (status.printer !== null && !this.isSample) {
        const problem = findStopReason(status.printer.reasons);
        if (this.usesCups) this.onReport({ abilities: status.printer.abilities, problem });
        else this.reportWithoutCups(problem);
      }
      return { ...this.launcher.exchange(status), reboot: this.isRebootRequested };
    };
    if (!this.usesCups) this.reportWithoutCups(null);
  }

  async canPrint(): Promise<boolean> {
    return !this.usesCups || this.launcher.isSupported();
  }

  async print(
    job: KioskJob,
    fetchFile: (file: JobFile) => Promise<Uint8Array>,
    onSheet: (sheet: number) => void,
    cancellation: AbortSignal,
  ): Promise<void> {
    if (this.usesCups) return new CupsPrinter(this.launcher).print(job, fetchFile, onSheet, cancellation);
    if (this.isSample) {
      return printJob(job, fetchFile, new SimulatedPrinter(byId('tray-sheets')), onSheet);
    }

    // The job counts as printed once the browser has handed it to the operating system.
    return printJob(job, fetchFile, new BrowserPrinter(byId('paper'), this.identity.duplex), onSheet);
  }

  /** A web page can choose neither the sides nor the colour, so the printer's defaults apply. */
  private reportWithoutCups(problem: string | null): void {
    const twoSided = this.isSample || this.identity.duplex;
    this.onReport({ abilities: { twoSided, colour: null, paperSizes: [] }, problem });
  }
}
