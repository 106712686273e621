import { openDatabase, type StoredCertificate } from '../shared/database';
import type { ScanResultView } from './answer-view';
import type { ScanResult } from './judge';
import type { Session } from './session';

const maxWaiting = 8;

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
    private readonly onAnswer: (answer: ScanResult) => void,
  ) {}

  submit(shown: string | StoredCertificate): void {
    if (this.waiting.length < maxWaiting) this.waiting.push(shown);
    if (!this.isRunning) void this.run();
  }

  /** If the screen shows an unconfirmed scan and the API's decision has now arrived, shows that decision. */
  async recheck(): Promise<void> {
    const { answer } = this.view;
    if (this.isRunning || answer?.tone !== 'unconfirmed') return;
    const record = await (await openDatabase()).get('pointage', answer.event);
    if (record?.sent === 1 && this.view.answer === answer) this.submit(answer.certificate);
  }

  private async run(): Promise<void> {
    this.isRunning = true;
    for (let shown = this.waiting.shift(); shown !== undefined; shown = this.waiting.shift()) {
      await this.view.whenFree();
      this.onBusy(true);
      await this.session.checkClock();
      const { judge } = this.session;
      const answer = await (typeof shown === 'string' ? judge.judgeText(shown) : judge.judge(shown));
      this.onBusy(false);
      this.view.show(answer, this.session.now);
      this.onAnswer(answer);
    }
    this.isRunning = false;
  }
}
