import { type HubMethods, Live } from '../shared/hub';
import type { PrintOptions } from '../printing/pages';
import { ask, pause } from '../ui/ask';

export interface JobFile {
  /** What it is fetched by. */
  readonly filename: string;
  /** What its owner calls it. */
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

export interface Report {
  readonly id: string;
  readonly state: 'printing' | 'stopped' | 'done' | 'failed';
  readonly sheet: number;
  readonly of: number;
  readonly reason?: string;
}

export interface QrToken {
  /** The whole text of the code. */
  readonly qrToken: string;
  readonly expires: string;
}

export type Connection = 'connecting' | 'connected' | 'lost' | 'elsewhere';

/** Why a pin is not printed; 'offline' when nobody said. */
export function codeOf(error: unknown): string {
  return /^([a-z_]+): /.exec(error instanceof Error ? error.message : '')?.[1] ?? 'offline';
}

/** The live connection to the server. */
export class TerminalHub {
  private readonly live: Live;
  private readonly unsent = new Map<string, Report>();
  private timer = 0;

  /** @param onRefused when the server does not know the token any more */
  constructor(
    token: string,
    methods: HubMethods,
    onConnection: (connection: Connection) => void,
    onRefused: () => void,
  ) {
    const changed = async (isConnected: boolean, error?: Error) => {
      if (isConnected) {
        onConnection('connected');
        return this.send();
      }
      onConnection(error?.message.includes('token_used') ? 'elsewhere' : 'lost');
      const me = await ask('/auth/me', { token });
      // only a clear answer counts: without one it is the network
      if (me.kind === 'refused' && [401, 403].includes(me.status)) onRefused();
    };
    this.live = new Live('/hubs/terminals', methods, (...change) => void changed(...change), { token });
    void this.live.start();
  }

  async acknowledge(id: string): Promise<boolean> {
    return (await this.live.invoke('Acknowledge', id)) === true;
  }

  async print(pin: string): Promise<void> {
    await this.live.invoke('Print', pin);
  }

  /** The newest report of each job reaches the server, if need be by a later connection. */
  report(report: Report): void {
    this.unsent.set(report.id, report);
    void this.send();
  }

  /** Waits until the server has every report. */
  async reported(): Promise<void> {
    while (this.unsent.size > 0) await pause(200);
  }

  private sendLater(): void {
    window.clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.send(), 5_000);
  }

  private async send(): Promise<void> {
    for (const [id, report] of [...this.unsent]) {
      try {
        await this.live.invoke('Progress', report);
      } catch (error) {
        // a refusal is an answer; anything else is the connection, and the next one has it
        if (codeOf(error) === 'offline') return;
        if (codeOf(error) === 'unavailable') return this.sendLater();
      }
      if (this.unsent.get(id) === report) this.unsent.delete(id);
    }
  }
}
