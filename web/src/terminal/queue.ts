import type { KioskCommand, KioskJob, Report } from './hub';
import { PrintFailure } from './printer';
import { localData } from '../ui/site-data';

const storageKey = 'actors.terminal.printed';
const kept = 200;

/** The jobs that this kiosk has begun, also before the page was loaded again: none of them is printed twice. */
export class PrintedJobs {
  private ids: readonly string[] = [];

  constructor(private readonly storage: Pick<Storage, 'getItem' | 'setItem'> = localData) {
    try {
      const ids: unknown = JSON.parse(storage.getItem(storageKey) ?? '[]');
      if (Array.isArray(ids)) this.ids = ids.map(String);
    } catch {
      // somebody else wrote there
    }
  }

  has(id: string): boolean {
    return this.ids.includes(id);
  }

  /** Without storage it lasts as long as the page; the server does not send an acknowledged job to the next. */
  remember(id: string): void {
    this.ids = [...this.ids, id].slice(-kept);
    this.storage.setItem(storageKey, JSON.stringify(this.ids));
  }
}

export interface QueueDoor {
  /** True when it is to be done. */
  readonly acknowledge: (id: string) => Promise<boolean>;
  readonly obey: (command: KioskCommand) => void;
  /** Prints; calls back for each sheet that came out. */
  readonly print: (job: KioskJob, onSheet: (sheet: number) => void) => Promise<void>;
  /** For the server, and with the rest for the people in front of it. */
  readonly report: (report: Report, job: KioskJob, waiting: number) => void;
  /** Nobody knows what the printer still does with the last job; returns when the next one may begin. */
  readonly startAgain: () => Promise<void>;
}

type Item = KioskJob | KioskCommand;

/** Does one thing after the other, each once: what was acknowledged is never begun again, whatever breaks meanwhile. */
export class JobQueue {
  private waiting: readonly Item[] = [];
  private current: string | null = null;
  private notify: ((state: Report['state'], reason?: string) => void) | null = null;
  private trouble: string | null = null;

  constructor(
    private readonly door: QueueDoor,
    private readonly printed: PrintedJobs,
  ) {}

  /** What waited is sent again by a new connection. */
  clear(): void {
    this.waiting = [];
  }

  add(item: Item): void {
    if (this.current === item.id || this.waiting.some(({ id }) => id === item.id)) return;
    this.waiting = [...this.waiting, item];
    if (this.current === null) void this.run();
  }

  cancel(id: string): void {
    this.waiting = this.waiting.filter((item) => item.id !== id);
  }

  /** The printer stands, or goes on when the reason is null. */
  printerSays(reason: string | null): void {
    this.trouble = reason;
    this.notify?.('printing');
  }

  private async run(): Promise<void> {
    for (let item = this.waiting[0]; item; item = this.waiting[0]) {
      this.waiting = this.waiting.slice(1);
      this.current = item.id;
      try {
        if ((await this.door.acknowledge(item.id)) && !this.printed.has(item.id)) await this.take(item);
      } catch (error) {
        // the connection is gone: what was not acknowledged comes again with the next one
        console.warn(error);
      }
    }
    this.current = null;
  }

  private async take(item: Item): Promise<void> {
    if (!('command' in item)) return this.print(item);
    this.printed.remember(item.id);
    this.door.obey(item);
  }

  private async print(job: KioskJob): Promise<void> {
    const of = job.files.reduce((sum, file) => sum + file.sheets, 0);
    let sheet = 0;
    const notify = (said: Report['state'], why?: string) => {
      const isStopped = said === 'printing' && this.trouble !== null;
      const state = isStopped ? 'stopped' : said;
      const reason = isStopped ? this.trouble : why;
      const report = { id: job.id, state, sheet, of, ...(reason ? { reason } : {}) };
      this.door.report(report, job, this.waiting.length);
    };
    try {
      this.printed.remember(job.id);
      this.notify = notify;
      notify('printing');
      await this.door.print(job, (done) => {
        sheet = done;
        notify('printing');
      });
      this.notify = null;
      notify('done');
    } catch (error) {
      this.notify = null;
      console.error(error);
      const reason = error instanceof PrintFailure ? error.reason : 'file-unreadable';
      notify('failed', reason);
      // the end of this one would be taken for the end of the next
      if (reason === 'no-answer') await this.door.startAgain();
    }
  }
}
