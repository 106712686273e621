import { ReconnectingHub } from '../../shared/network/hub';
import type { PrinterAbilities, PrintOptions } from '../common/pages';
import { request, sleep } from '../../shared/network/http';

export interface JobFile {
  /** The name under which the API stores the file. It is part of the download URL. */
  readonly filename: string;
  /** The display name. */
  readonly name: string;
  readonly sheets: number;
  /** The options that were charged. The API has already turned off what the printer cannot do. */
  readonly options: PrintOptions;
}

export interface KioskJob {
  readonly id: string;
  readonly files: readonly JobFile[];
  /** Whether the job is an attendee's badge. It prints without appearing on the screen. */
  readonly isBadge?: boolean;
}

export interface KioskCommand {
  readonly id: string;
  readonly command: 'update' | 'reboot';
}

export interface ProgressReport {
  readonly id: string;
  readonly state: 'printing' | 'stopped' | 'done' | 'failed';
  /** The number of sheets that have come out so far, over all files of the job. */
  readonly sheet: number;
  /** The total number of sheets in the job. */
  readonly of: number;
  /** Why the job stopped or failed. `describePrintFault` lists the known reasons. */
  readonly reason?: string;
  /**
   * For a failed job: the sheets that really came out, counted over all its files in order. They are charged
   * and the rest is released.
   */
  readonly printed?: number;
}

/** The state of the terminal's printer. It is reported whether or not a job is running. */
export interface PrinterReport {
  /** Null if they are not known yet. The API then keeps the abilities that it has. */
  readonly abilities: PrinterAbilities | null;
  /** Why the printer cannot print, such as `paper-jam`, or null if it works. */
  readonly problem: string | null;
}

export interface QrToken {
  /** The full text of the QR code. */
  readonly qrToken: string;
  readonly expires: string;
}

/** What the hub calls on the page. It mirrors `ITerminalClient` in the API. */
export interface TerminalClient {
  readonly Token: (token: QrToken) => void;
  readonly Job: (job: KioskJob) => void;
  readonly Command: (command: KioskCommand) => void;
  readonly Cancelled: (jobId: string) => void;
  readonly Alive: () => boolean;
}

/** The state of the hub connection. `elsewhere` means that another page is connected with the same token. */
export type ConnectionState = 'connecting' | 'connected' | 'lost' | 'elsewhere';

/** Returns the error code of a hub exception, or 'offline' if it has none. */
export function getErrorCode(error: unknown): string {
  return /^([a-z_]+): /.exec(error instanceof Error ? error.message : '')?.[1] ?? 'offline';
}

/** The terminal's SignalR connection to the API. */
export class TerminalHub {
  private readonly hub: ReconnectingHub;
  private readonly unsentReports = new Map<string, ProgressReport>();
  private printerReport: PrinterReport | null = null;
  private isPrinterReportSent = true;
  private retryTimer = 0;

  /** Connects to the hub. `onRefused` is called when the API no longer accepts the terminal's token. */
  constructor(
    token: string,
    client: TerminalClient,
    onConnection: (connection: ConnectionState) => void,
    onRefused: () => void,
  ) {
    const handleConnectionChange = async (isConnected: boolean, error?: Error) => {
      if (isConnected) {
        onConnection('connected');
        this.isPrinterReportSent = false;
        return this.sendReports();
      }
      onConnection(error?.message.includes('token_used') ? 'elsewhere' : 'lost');
      const me = await request('/auth/me', { token });
      // Only 401 and 403 mean that the token is invalid. Other failures may be transient.
      if (me.kind === 'refused' && [401, 403].includes(me.status)) onRefused();
    };
    this.hub = new ReconnectingHub(
      '/hubs/terminals',
      { ...client },
      (...change) => void handleConnectionChange(...change),
      {
        token,
      },
    );
    void this.hub.start();
  }

  get isConnected(): boolean {
    return this.hub.activeConnection !== null;
  }

  /** Retries while the API is unavailable, because it sends a job only once on each connection. */
  async acknowledge(id: string): Promise<boolean> {
    for (;;) {
      try {
        return (await this.hub.invoke('Acknowledge', id)) === true;
      } catch (error) {
        if (getErrorCode(error) !== 'unavailable') throw error;
        await sleep(5_000);
      }
    }
  }

  async printByPin(pin: string): Promise<{ readonly isSingleSidedInstead: boolean }> {
    return this.hub.invoke<{ isSingleSidedInstead: boolean }>('Print', pin);
  }

  /** Returns for how many seconds the terminal refuses PINs, or null if the API did not answer. */
  async getPinLockSeconds(): Promise<number | null> {
    try {
      return await this.hub.invoke<number>('GetPinLockSeconds');
    } catch {
      // The status line reports the outage, and the next poll asks again.
      return null;
    }
  }

  /**
   * Sends a progress report, and retries until it is delivered. A newer report for the same job replaces it.
   */
  reportProgress(report: ProgressReport): void {
    this.unsentReports.set(report.id, report);
    void this.sendReports();
  }

  /** Sends the printer's state if it has changed, and again after every reconnection. */
  reportPrinter(report: PrinterReport): void {
    if (JSON.stringify(report) === JSON.stringify(this.printerReport)) return;
    this.printerReport = report;
    this.isPrinterReportSent = false;
    void this.sendReports();
  }

  /** Resolves when all progress reports have been delivered. */
  async waitUntilReportsSent(): Promise<void> {
    while (this.unsentReports.size > 0) await sleep(200);
  }

  private scheduleReportRetry(): void {
    window.clearTimeout(this.retryTimer);
    this.retryTimer = window.setTimeout(() => void this.sendReports(), 5_000);
  }

  private async sendReports(): Promise<void> {
    await Promise.all([this.sendPrinterReport(), this.sendProgressReports()]);
  }

  private async sendPrinterReport(): Promise<void> {
    const report = this.printerReport;
    if (report === null || this.isPrinterReportSent) return;
    const isSettled = await this.send('Printer', report);
    if (isSettled && this.printerReport === report) this.isPrinterReportSent = true;
  }

  private async sendProgressReports(): Promise<void> {
    for (const [id, report] of [...this.unsentReports]) {
      // A newer report may have replaced this one while an earlier one was being sent.
      if (this.unsentReports.get(id) !== report) continue;
      if (!(await this.send('Progress', report))) return;
      if (this.unsentReports.get(id) === report) this.unsentReports.delete(id);
    }
  }

  /**
   * Returns false if the report must be sent again, because the hub is disconnected or the API is unavailable.
   * After any other error, the report is dropped.
   */
  private async send(method: string, report: ProgressReport | PrinterReport): Promise<boolean> {
    try {
      await this.hub.invoke(method, report);
      return true;
    } catch (error) {
      const code = getErrorCode(error);
      if (code === 'unavailable') this.scheduleReportRetry();
      return code !== 'offline' && code !== 'unavailable';
    }
  }
}
