import { getDateFormat, L } from '../i18n';
import { getApiTime, observeRequests, type ApiResult, type RequestObserver } from './http';
import { describeCause, findOutage, type Outage } from './outage';

const silenceMs = 3_000;

/** For this long, a route's fault outweighs the answers of other routes, which may not need what has failed. */
const routeFaultMs = 10_000;

/**
 * Watches all requests of a page, and says when an answer is late or the page is no longer up to date. A page
 * has one, and shows the result of `describe` whenever it renders.
 */
export class OutageNotice implements RequestObserver {
  /** The requests whose answers are late, and whether each is a poll. */
  private readonly lateAnswers = new Map<Promise<unknown>, boolean>();
  private failedPoll: { readonly outage: Outage; readonly url: string; readonly at: number } | null = null;
  private updatedAt: number | null = null;

  constructor(private readonly onChange: () => void) {
    observeRequests(this);
  }

  get outage(): Outage | null {
    return this.failedPoll?.outage ?? (this.lateAnswers.size > 0 ? 'silent' : null);
  }

  /** Returns an empty string if there is no outage. */
  describe(): string {
    const { outage, updatedAt } = this;
    if (outage === null) return '';
    const sentences = [describeCause(outage)];
    const isStale = this.failedPoll !== null || [...this.lateAnswers.values()].includes(true);
    if (isStale && updatedAt !== null)
      sentences.push(L('Not updated since {time}.', { time: formatSince(updatedAt) }));
    if (outage !== 'service') sentences.push(L('Check your connection.'));
    if (isStale) sentences.push(L('This page will update by itself.'));
    return sentences.join(' ');
  }

  onSent(answer: Promise<unknown>, isPoll: boolean): void {
    const timer = setTimeout(() => {
      this.lateAnswers.set(answer, isPoll);
      this.onChange();
    }, silenceMs);
    const finish = () => {
      clearTimeout(timer);
      // Wait for `onPolled`, so that the notice does not vanish between a poll's silence and its failure.
      if (this.lateAnswers.delete(answer)) setTimeout(this.onChange);
    };
    answer.then(finish, finish);
  }

  onPolled(url: string, result: ApiResult<unknown>): void {
    // The polled routes give every error a code. Some proxies answer 404 while Actors is down.
    const isFromProxy = result.kind === 'refused' && result.code === '';
    const outage = isFromProxy ? 'service' : findOutage(result);
    const earlier = this.failedPoll;
    const at = performance.now();
    if (outage !== null) {
      this.failedPoll = { outage, url, at };
    } else if (earlier?.outage !== 'service' || earlier.url === url || at - earlier.at > routeFaultMs) {
      this.failedPoll = null;
      if (result.kind === 'ok') this.updatedAt = getApiTime();
    }
    if (this.failedPoll !== earlier) this.onChange();
  }
}

/** Formats a past time, with its date unless it is today's. */
export function formatSince(time: number): string {
  const isToday = new Date(time).toDateString() === new Date(getApiTime()).toDateString();
  return getDateFormat({ timeStyle: 'short', ...(isToday ? {} : { dateStyle: 'medium' }) }).format(time);
}
