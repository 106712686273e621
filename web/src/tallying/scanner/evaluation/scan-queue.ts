import { openDatabase, type Direction, type StoredCertificate } from '../../storage/database';
import { runWithPriority } from '../../common/scan-priority';
import { isAnswered, isOpenQuestion, keepQuestionOpen, questionLifetimeSeconds } from '../../scans/questions';
import type { ReaderSession } from '../session/reader-session';
import type { ScanAttempt, ScanResult } from './scan-result';
import type { ScanResultView } from '../result/scan-result-view';

/** A scanned code, a certificate from a lookup, or the continuation of an earlier scan. */
type ScanInput =
  | { readonly kind: 'code'; readonly text: string; readonly alternatives: readonly string[] }
  | {
      readonly kind: 'certificate';
      readonly certificate: StoredCertificate;
      readonly direction: Direction | undefined;
    }
  | { readonly kind: 'attempt'; readonly attempt: ScanAttempt };

const maxQueuedScans = 8;
/** A refused code that is read again within this time of its last reading is still being held up. */
const heldCodeIntervalMs = 5_000;
/** A scan that takes longer than this removes the previous result, which could be taken for its answer. */
const maxOverlapMs = 400;
const questionRenewalIntervalMs = (questionLifetimeSeconds * 1000) / 4;

/**
 * Queues scans and evaluates them one at a time. They come from the camera, a hardware scanner, the search
 * or the walk-in form.
 */
export class ScanQueue {
  /** Resolves when the queued scans have their results. */
  finished = Promise.resolve();
  /** Whether anything was scanned since the page opened. */
  hasReceivedScan = false;
  private readonly queuedScans: ScanInput[] = [];
  private scanInProgress: ScanInput | null = null;
  private isRunning = false;
  private dismissTimer = 0;
  private lastRefusal: { readonly text: string; readonly result: ScanResult; readAt: number } | null = null;

  constructor(
    private readonly session: Pick<ReaderSession, 'evaluator' | 'reader' | 'now' | 'correctForClockJump'>,
    private readonly view: Pick<
      ScanResultView,
      | 'result'
      | 'isKioskMode'
      | 'show'
      | 'dismiss'
      | 'keepShowing'
      | 'showWaitingCount'
      | 'waitUntilReplaceable'
      | 'waitUntilPainted'
    >,
    private readonly onBusy: (busy: boolean) => void,
    private readonly onResult: (result: ScanResult) => void,
  ) {
    self.setInterval(() => void this.keepShownQuestionOpen().catch(console.warn), questionRenewalIntervalMs);
  }

  /** @param alternatives See `ScanEvaluator.evaluateCode`. */
  enqueueCode(text: string, alternatives: readonly string[] = []): void {
    this.enqueue({ kind: 'code', text, alternatives });
  }

  /** @param direction By default, the direction in which the reader currently scans. */
  enqueueCertificate(certificate: StoredCertificate, direction?: Direction): void {
    this.enqueue({ kind: 'certificate', certificate, direction });
  }

  /**
   * Queues a tap on the attendance list, unless a note is waiting. The rows limit the number of these, and a slow
   * network must not drop one.
   */
  enqueueTick(certificate: StoredCertificate, direction: Direction): boolean {
    const attempt = { certificate, direction, override: [], isTick: true };
    return this.enqueue({ kind: 'attempt', attempt }, Infinity);
  }

  /** Continues the displayed scan, ahead of any queued scans. */
  continueScan(attempt: ScanAttempt): void {
    this.queuedScans.unshift({ kind: 'attempt', attempt });
    if (!this.isRunning) this.finished = this.processQueue();
  }

  /** If the screen shows an unconfirmed scan and the API's answer has now arrived, shows that answer. */
  async refreshUnconfirmedResult(): Promise<void> {
    const { result } = this.view;
    if (this.isRunning || result?.tone !== 'unconfirmed' || document.hidden) return;
    const record = await (await openDatabase()).get('pointage', result.event);
    const isStillShown = this.view.result === result && !this.isRunning;
    if (record && isOpenQuestion(record) && isAnswered(record) && isStillShown)
      this.continueScan(result.attempt);
  }

  /** Prevents the displayed question from expiring while the operator waits for its answer or reads its note. */
  private async keepShownQuestionOpen(): Promise<void> {
    const { result } = this.view;
    const event = result?.tone === 'unconfirmed' || result?.tone === 'note' ? result.event : null;
    if (!event || document.hidden) return;
    this.session.evaluator.unsavedScans.keepOpen(event);
    await keepQuestionOpen(await openDatabase(), this.session.reader, event);
  }

  /** Queues a scan. Scans are ignored while a note waits for the operator's choice. */
  private enqueue(input: ScanInput, limit = maxQueuedScans): boolean {
    this.hasReceivedScan = true;
    if (this.view.result?.tone === 'note' || this.queuedScans.length >= limit) return false;
    this.queuedScans.push(input);
    this.reportWaitingScans();
    if (!this.isRunning) this.finished = this.processQueue();
    return true;
  }

  private async processQueue(): Promise<void> {
    this.isRunning = true;
    while (this.queuedScans.length > 0) {
      await this.view.waitUntilReplaceable();
      const input = this.queuedScans.shift()!;
      if (this.isHeldCode(input)) continue;
      this.scanInProgress = input;
      this.onBusy(true);
      // An attempt continues the displayed scan, or is a tick, whose answer appears in its own row.
      if (input.kind !== 'attempt')
        this.dismissTimer = self.setTimeout(() => this.view.dismiss(), maxOverlapMs);
      await this.session.correctForClockJump();
      await runWithPriority(() => this.answer(input));
      this.onBusy(false);
    }
    this.isRunning = false;
  }

  /** Evaluates a scan and waits until its result is on the screen. */
  private async answer(input: ScanInput): Promise<void> {
    const result = await this.evaluate(input);
    self.clearTimeout(this.dismissTimer);
    const isRefused = result.tone === 'refused' || result.tone === 'duplicate' || result.tone === 'repeat';
    this.lastRefusal =
      isRefused && input.kind === 'code' ? { text: input.text, result, readAt: performance.now() } : null;
    this.scanInProgress = null;
    this.reportWaitingScans();
    this.view.show(result, this.session.reader, this.session.now);
    this.onResult(result);
    await this.view.waitUntilPainted();
  }

  /** Reports the scans that came after the displayed one. Repeats of a refused code do not count. */
  private reportWaitingScans(): void {
    const waiting = [this.scanInProgress, ...this.queuedScans].filter(
      (input) =>
        input?.kind === 'certificate' || (input?.kind === 'code' && input.text !== this.lastRefusal?.text),
    );
    this.view.showWaitingCount(waiting.length);
  }

  /** Detects a code whose refusal is still on the screen, so that holding it up records only one refusal. */
  private isHeldCode(input: ScanInput): boolean {
    const { lastRefusal } = this;
    if (input.kind !== 'code' || lastRefusal?.text !== input.text || lastRefusal.result !== this.view.result)
      return false;
    if (performance.now() - lastRefusal.readAt > heldCodeIntervalMs) return false;
    lastRefusal.readAt = performance.now();
    this.view.keepShowing();
    return true;
  }

  private async evaluate(input: ScanInput): Promise<ScanResult> {
    const { evaluator } = this.session;
    let result: ScanResult;
    if (input.kind === 'code') result = await evaluator.evaluateCode(input.text, input.alternatives);
    else if (input.kind === 'attempt') result = await evaluator.evaluateAttempt(input.attempt);
    else result = await evaluator.evaluateCertificate(input.certificate, input.direction);
    if (result.tone !== 'note' || !this.view.isKioskMode) return result;
    // A kiosk has no operator who could confirm the note.
    return evaluator.evaluateAttempt({ ...result.attempt, isDeclined: true });
  }
}
