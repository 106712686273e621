import { openDatabase, type StoredCertificate } from '../shared/database';
import type { ScanResult } from './scan-evaluator';
import type { ScanResultView } from './scan-result-view';
import type { Session } from './session';

const maxQueuedScans = 8;

/**
 * Queues scans and evaluates them one at a time. They come from the camera, a hardware scanner, the short code
 * field or the name search.
 */
export class ScanService {
  private readonly waiting: (string | StoredCertificate)[] = [];
  private isRunning = false;

  constructor(
    private readonly session: Session,
    private readonly view: ScanResultView,
    private readonly onBusy: (busy: boolean) => void,
    private readonly onResult: (result: ScanResult) => void,
  ) {}

  submit(input: string | StoredCertificate): void {
    if (this.waiting.length < maxQueuedScans) this.waiting.push(input);
    if (!this.isRunning) void this.run();
  }

  /** If the screen shows an unconfirmed scan and the API's decision has now arrived, shows that decision. */
  async recheck(): Promise<void> {
    const { result } = this.view;
    if (this.isRunning || result?.tone !== 'unconfirmed') return;
    const record = await (await openDatabase()).get('pointage', result.event);
    if (record?.sent === 1 && this.view.result === result) this.submit(result.certificate);
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    for (let input = this.waiting.shift(); input !== undefined; input = this.waiting.shift()) {
      await this.view.waitUntilReplaceable();
      this.onBusy(true);
      await this.session.checkClock();
      const { evaluator } = this.session;
      const result = await (typeof input === 'string'
        ? evaluator.evaluateText(input)
        : evaluator.evaluate(input));
      this.onBusy(false);
      this.view.show(result, this.session.now);
      this.onResult(result);
    }
    this.isRunning = false;
  }
}
