import { type HubMethods, ReconnectingHub } from '../shared/hub';
import type { PrintOptions } from '../printing/pages';
import { request, pause } from '../ui/ask';

export interface JobFile {
  /** The name under which the API stores the file. It is part of the download URL. */
  readonly filename: string;
  /** The display name. */
  readonly name: string;
  readonly sheets: number;
  readonly options: PrintOptions;
}

export interface KioskJob {
  readonly id: string;
  readonly files: readonly JobFile[];
}

export interface KioskCommand {
  readonly id: string;
  readonly command: 'update' | 'reboot';
}

export interface ProgressReport {
  readonly id: string;
  readonly state: 'printing' | 'stopped' | 'done' | 'failed';
  readonly sheet: number;
  readonly of: number;
  readonly reason?: string;
}

export interface QrToken {
  /** The full text of the QR code. */
  readonly qrToken: string;
  readonly expires: string;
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
  private timer = 0;

  /** Connects to the hub. `onRefused` is called when the API no longer accepts the terminal's token. */
  constructor(
    token: string,
    methods: HubMethods,
    onConnection: (connection: ConnectionState) => void,
    onRefused: () => void,
  ) {
    const handleConnectionChange = async (isConnected: boolean, error?: Error) => {
      if (isConnected) {
        onConnection('connected');
        return this.send();
      }
      onConnection(error?.message.includes('token_used') ? 'elsewhere' : 'lost');
      const me = await request('/auth/me', { token });
      // Only 401 and 403 mean that the token is invalid. Other failures may be transient.
      if (me.kind === 'refused' && [401, 403].includes(me.status)) onRefused();
    };
    this.hub = new ReconnectingHub(
      '/hubs/terminals',
      methods,
      (...change) => void handleConnectionChange(...change),
      {
        token,
      },
    );
    void this.hub.start();
  }

  async acknowledge(id: string): Promise<boolean> {
    return (await this.hub.invoke('Acknowledge', id)) === true;
  }

  async print(pin: string): Promise<void> {
    await this.hub.invoke('Print', pin);
  }

  /** Queues a job's latest progress report. It is retried until delivered, across reconnections. */
  report(report: ProgressReport): void {
    this.unsentReports.set(report.id, report);
    void this.send();
  }

  /** Resolves when all reports have been delivered. */
  async waitUntilReportsSent(): Promise<void> {
    while (this.unsentReports.size > 0) await pause(200);
  }

  private sendLater(): void {
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.send(), 5_000);
  }

  private async send(): Promise<void> {
    for (const [id, report] of [...this.unsentReports]) {
      try {
        await this.hub.invoke('Progress', report);
      } catch (error) {
        // Keep the report for a retry if the hub is disconnected or the API is unavailable. Drop it after any other
        // error.
        if (getErrorCode(error) === 'offline') return;
        if (getErrorCode(error) === 'unavailable') return this.sendLater();
      }
      if (this.unsentReports.get(id) === report) this.unsentReports.delete(id);
    }
  }
}
