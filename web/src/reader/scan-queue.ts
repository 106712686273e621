import { openDatabase, type StoredCertificate } from '../shared/database';
import type { ScanResult } from './scan-evaluator';
import type { ScanResultView } from './scan-result-view';
import type { ReaderSession } from './reader-session';

const maxQueuedScans = 8;

/**
 * Queues scans and evaluates them one at a time. They come from the camera, a hardware scanner, the short
 * code field or the name search.
 */
export class ScanQueue {
  private readonly queuedScans: (string | StoredCertificate)[] = [];
  private isRunning = false;

  constructor(
    private readonly session: ReaderSession,
    private readonly view: ScanResultView,
    private readonly onBusy: (busy: boolean) => void,
    private readonly onResult: (result: ScanResult) => void,
  ) {}

  enqueue(input: string | StoredCertificate): void {
    if (this.queuedScans.length < maxQueuedScans) this.queuedScans.push(input);
    if (!this.isRunning) void this.processQueue();
  }

  /**
   * If the screen shows an unconfirmed scan and the API's decision has now arrived, queues the certificate
   * again. Its new evaluation finds the stored decision, which is then shown.
   */
  async refreshUnconfirmedResult(): Promise<void> {
    const { result } = this.view;
    if (this.isRunning || result?.tone !== 'unconfirmed') return;
    const record = await (await openDatabase()).get('pointage', result.event);
    if (record?.sent === 1 && this.view.result === result) this.enqueue(result.certificate);
  }

  private async processQueue(): Promise<void> {
    this.isRunning = true;
    for (let input = this.queuedScans.shift(); input !== undefined; input = this.queuedScans.shift()) {
      await this.view.waitUntilReplaceable();
      this.onBusy(true);
      await this.session.correctForClockJump();
      const { evaluator } = this.session;
      const result = await (typeof input === 'string'
        ? evaluator.evaluateQrCode(input)
        : evaluator.evaluateCertificate(input));
      this.onBusy(false);
      this.view.show(result, this.session.now);
      this.onResult(result);
    }
    this.isRunning = false;
  }
}
