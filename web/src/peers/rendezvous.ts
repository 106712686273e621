import { postPeers, type PeerSignal } from '../shared/reader-api';
import { getBackoffMs } from '../shared/sync';
import { formatCode, parseCode } from './link-code';
import type { ReaderContext } from './ledger';
import type { Link } from './link';
import type { Mesh } from './mesh';

const pollIntervalMs = 10_000;
/** The polling interval while a connection offer awaits its answer. */
const fastPollIntervalMs = 1_000;
const offerTimeoutMs = 30_000;
const maxRetryMs = 600_000;
/** The number of links that a phone aims for. With three, the phones stay connected if one of them leaves. */
const targetLinkCount = 3;
const maxLinks = 12;
const maxPendingOffers = 3;
/**
 * The maximum number of connection offers from one reader's phones that this phone answers at a time. Without
 * it, one reader URL opened on many phones could take up all of this phone's links.
 */
const maxPendingAnswersPerReader = 2;
const maxLinksPerReader = maxLinks / 2;
/**
 * If this phone's copy of another phone's scans is older than this, it connects to that phone directly, even
 * if it already has enough links.
 */
const staleAfterSeconds = 90;

/**
 * Sets up links to other phones while the API is reachable, so that they are ready for an outage. It polls the API,
 * which renews this phone's pass and forwards connection offers ("calls") and answers between phones.
 */
export class Rendezvous {
  /** The latest connection attempt for each phone. */
  private readonly attempts = new Map<string, { link: Link; count: number; at: number }>();
  /** Maps each incoming link to the public ID of the reader that offered the connection. */
  private readonly offeringReaders = new WeakMap<Link, PeerSignal['reader']>();
  private outgoing: PeerSignal[] = [];
  private failures = 0;
  private timer = 0;
  private isRunning = false;
  private isStopped = false;

  constructor(
    private readonly context: ReaderContext,
    private readonly mesh: Mesh,
    private readonly onPolled: () => Promise<void>,
  ) {}

  /** Polls immediately and then periodically. */
  request(): void {
    if (this.isRunning || this.isStopped) return;
    self.clearTimeout(this.timer);
    void this.pollAndReschedule();
  }

  stop(): void {
    this.isStopped = true;
    self.clearTimeout(this.timer);
  }

  private async pollAndReschedule(): Promise<void> {
    this.isRunning = true;
    const succeeded = await this.poll().catch((error: unknown) => console.warn(error));
    this.isRunning = false;
    this.failures = succeeded ? 0 : this.failures + 1;
    this.timer = self.setTimeout(() => this.request(), this.getNextDelayMs());
  }

  private getNextDelayMs(): number {
    if (this.failures > 0) return pollIntervalMs + getBackoffMs(this.failures);
    if (this.outgoing.length > 0) return 0;
    const isWaiting = this.pendingLinks.some(({ connection }) => connection.other === null);
    return isWaiting ? fastPollIntervalMs : pollIntervalMs;
  }

  private async poll(): Promise<boolean> {
    const { ledger } = this.mesh;
    const calls = this.outgoing;
    this.outgoing = [];
    const reply = await postPeers(this.context.reader.uuid, ledger.publicKey, calls);
    if (reply.kind !== 'ok' || this.isStopped) return false;
    await ledger.acceptPollResponse(reply.value);
    this.mesh.shareDoors();
    for (const call of reply.value.calls) await this.handleCall(call);
    for (const phone of reply.value.phones)
      if (this.shouldConnectTo(phone)) await this.queueOfferOrAnswer(phone);
    for (const [phone, { link, at }] of this.attempts) {
      if (link.isUp && this.countLinksTo(link.peer!.pass.reader) > maxLinksPerReader) link.close();
      else if (link.isUp || performance.now() - at > 2 * maxRetryMs) this.attempts.delete(phone);
    }
    await this.onPolled();
    return true;
  }

  private get pendingLinks(): Link[] {
    return [...this.attempts.values()]
      .map(({ link }) => link)
      .filter(({ isEnded, peer }) => !isEnded && !peer);
  }

  private countLinksTo(reader: string): number {
    return this.mesh.joined.filter(({ isUp, peer }) => isUp && peer?.pass.reader === reader).length;
  }

  /** Returns whether to offer a connection to a phone, given the retry backoff and the link limits. */
  private shouldConnectTo(phone: string): boolean {
    const linked = this.mesh.joined.filter(({ isUp }) => isUp);
    const last = this.attempts.get(phone);
    const calls = this.pendingLinks.filter((link) => !this.offeringReaders.has(link)).length;
    const isTooSoon =
      last && performance.now() - last.at < Math.min(maxRetryMs, offerTimeoutMs * 2 ** last.count);
    if (isTooSoon || calls >= maxPendingOffers || linked.length >= maxLinks) return false;
    if (linked.some(({ peer }) => peer?.pass.phone === phone)) return false;
    const knownAt = this.mesh.ledger.logs.get(phone)?.knownAt ?? 0;
    return linked.length + calls < targetLinkCount || knownAt < this.context.now - staleAfterSeconds;
  }

  /**
   * Opens a link and queues its link code for the API to forward to another phone.
   * @param answers The link code of the offer that this call answers. Omit it to make an offer.
   */
  private async queueOfferOrAnswer(phone: string, answers?: string): Promise<Link> {
    const link = await this.mesh.open(offerTimeoutMs);
    const last = this.attempts.get(phone);
    if (last && !last.link.peer) last.link.close();
    this.attempts.set(phone, { link, count: last ? last.count + 1 : 0, at: performance.now() });
    this.outgoing.push({ phone, code: formatCode(link.connection.code), answers });
    return link;
  }

  private async handleCall({ phone, code: text, answers, reader }: PeerSignal): Promise<void> {
    const code = parseCode(text);
    if (!code) return;
    const link = this.attempts.get(phone)?.link;
    const unansweredConnection = link && !link.isEnded && !link.connection.other ? link.connection : null;
    if (answers) {
      if (unansweredConnection && formatCode(unansweredConnection.code) === answers)
        await unansweredConnection.connectTo(code);
      return;
    }
    // If two phones send each other offers simultaneously, only the phone with the greater ID answers.
    if (unansweredConnection && this.mesh.ledger.own!.pass.phone < phone) return;
    if (this.mesh.joined.filter(({ isUp }) => isUp).length + this.pendingLinks.length >= maxLinks) return;
    const pending = this.pendingLinks.filter(
      (other) => other !== link && this.offeringReaders.get(other) === reader,
    );
    if (reader && pending.length >= maxPendingAnswersPerReader) return;
    const answer = await this.queueOfferOrAnswer(phone, text);
    this.offeringReaders.set(answer, reader);
    await answer.connection.connectTo(code);
  }
}
