import type { ReaderHub } from '../../api/reader-hub';
import type { EventReply } from '../../api/scan-format';
import { openDatabase, type TallyRecord } from '../../storage/database';
import { countPending } from '../../sync/outbox';
import { sendQuestion } from '../../sync/sync';
import type { SessionContext } from './session-context';
import { httpTimeoutMs, withTimeout } from './timeouts';

// How long to wait for SignalR's response before sending a scan again over HTTP. The wait is short, because a
// dead connection gives no error. Sending twice is safe: both requests have the same event ID.
const hubTimeoutMs = 800;

/** Asks the API to answer a scan. */
export class QuestionSender {
  constructor(
    private readonly session: SessionContext,
    private readonly hub: ReaderHub,
  ) {}

  /** Sends a question over the hub, falling back to HTTP. See `ReaderSessionView.questions`. */
  async ask(question: TallyRecord): Promise<EventReply | 'asked' | 'offline'> {
    if (this.session.isApiDown) return 'offline';
    const db = await openDatabase();
    // If other events are still unsent, skip SignalR and use HTTP. Only an HTTP request can include those of the
    // same ticket, and tell the API that older ones will follow (`more`).
    const hasOtherUnsent = (await countPending(db, this.session.reader.uuid)) > 1;
    const hubReply = hasOtherUnsent ? null : await withTimeout(hubTimeoutMs, this.hub.ask(question));
    if (hubReply) {
      this.session.connectivity.recordResult('ok');
      return hubReply;
    }
    const reply = await sendQuestion(db, this.session.reader, question, httpTimeoutMs);
    if (reply.kind === 'unknown') {
      this.session.connectivity.recordUnansweredQuestion();
      // If only this request was lost, the sync brings the phone back online.
      this.session.syncLoop.requestSync();
    } else if (reply.kind !== 'refused') {
      this.session.connectivity.recordResult(reply.kind);
    }
    if (reply.kind === 'ok' && reply.value.more) this.session.syncLoop.requestSync();
    // The API did not answer, perhaps because the Wi-Fi has no internet access. If every door's scans still
    // arrive phone to phone, this phone can detect duplicates itself, so treat the scan as offline.
    const canAnswerAlone = reply.kind === 'unknown' && this.session.doors?.areAllReachable === true;
    return reply.kind === 'offline' || canAnswerAlone ? 'offline' : 'asked';
  }
}
