import { postPeers, type PeerSignal } from '../api/peer-requests';
import { getBackoffMs } from '../sync/sync';
import { formatLinkCode, parseLinkCode } from './link-code';
import type { ReaderContext } from './ledger';
import type { Link } from './link';
import type { Mesh } from './mesh';

const pollIntervalMs = 10_000;
/** The polling interval while a connection offer awaits its answer. */
const fastPollIntervalMs = 1_000;
const offerTimeoutMs = 30_000;
const maxRetryDelayMs = 600_000;
/** The number of links that a phone aims for. With three, the phones stay connected if one of them leaves. */
const targetLinkCount = 3;
const maxLinks = 12;
const maxPendingOffers = 3;
/**
 * The maximum number of unfinished incoming connections per reader. Otherwise, someone could open one
 * reader's URL on many phones and use up all of this phone's links.
 */
const maxPendingAnswersPerReader = 2;
const maxLinksPerReader = maxLinks / 2;
/**
 * After this long without news of another phone, this phone connects to it directly, even if that exceeds
 * `targetLinkCount`.
 */
const staleAfterSeconds = 90;

/**
 * Sets up links to other phones while the API is reachable, so that the links are ready for an outage. Each
 * poll of the API renews this phone's pass and exchanges connection offers and answers with other phones.
 */
export class AutoConnector {
  /** The latest connection attempt for each phone. */
  private readonly attemptsByPhone = new Map<string, { link: Link; retryCount: number; startedAt: number }>();
  /** Maps each incoming link to the public ID of the reader that offered the connection. */
  private readonly offeringReaders = new WeakMap<Link, PeerSignal['reader']>();
  private outgoingSignals: PeerSignal[] = [];
  private failureCount = 0;
  private pollTimer = 0;
  private isPolling = false;
  private isStopped = false;

  constructor(
    private readonly context: ReaderContext,
    private readonly mesh: Mesh,
    private readonly onPolled: () => Promise<void>,
  ) {}

  /** Polls immediately and then periodically. */
  pollNow(): void {
    if (this.isPolling || this.isStopped) return;
    self.clearTimeout(this.pollTimer);
    void this.pollAndReschedule();
  }

  stop(): void {
    this.isStopped = true;
    self.clearTimeout(this.pollTimer);
  }

  private async pollAndReschedule(): Promise<void> {
    this.isPolling = true;
    const succeeded = await this.poll().catch((error: unknown) => console.warn(error));
    this.isPolling = false;
    this.failureCount = succeeded ? 0 : this.failureCount + 1;
    this.pollTimer = self.setTimeout(() => this.pollNow(), this.getNextDelayMs());
  }

  private getNextDelayMs(): number {
    if (this.failureCount > 0) return pollIntervalMs + getBackoffMs(this.failureCount);
    if (this.outgoingSignals.length > 0) return 0;
    const isWaiting = this.pendingLinks.some(({ connection }) => connection.peerCode === null);
    return isWaiting ? fastPollIntervalMs : pollIntervalMs;
  }

  private async poll(): Promise<boolean> {
    const { ledger } = this.mesh;
    const calls = this.outgoingSignals;
    this.outgoingSignals = [];
    const reply = await postPeers(this.context.reader.uuid, ledger.publicKey, calls);
    if (reply.kind !== 'ok' || this.isStopped) return false;
    await ledger.acceptPollResponse(reply.value);
    this.mesh.shareHeadsAndRevocations();
    for (const call of reply.value.calls) await this.handleSignal(call);
    for (const phone of reply.value.phones)
      if (this.shouldConnectTo(phone)) await this.queueOfferOrAnswer(phone);
    for (const [phone, { link, startedAt }] of this.attemptsByPhone) {
      if (link.isUp && this.countLinksTo(link.peerLog!.pass.reader) > maxLinksPerReader) link.close();
      else if (link.isUp || performance.now() - startedAt > 2 * maxRetryDelayMs)
        this.attemptsByPhone.delete(phone);
    }
    await this.onPolled();
    return true;
  }

  private get pendingLinks(): Link[] {
    return [...this.attemptsByPhone.values()]
      .map(({ link }) => link)
      .filter(({ isEnded, peerLog }) => !isEnded && !peerLog);
  }

  private countLinksTo(reader: string): number {
    return this.mesh.establishedLinks.filter(({ isUp, peerLog }) => isUp && peerLog?.pass.reader === reader)
      .length;
  }

  /** Returns whether to offer a connection to a phone, given the retry backoff and the link limits. */
  private shouldConnectTo(phone: string): boolean {
    const linked = this.mesh.establishedLinks.filter(({ isUp }) => isUp);
    const last = this.attemptsByPhone.get(phone);
    const calls = this.pendingLinks.filter((link) => !this.offeringReaders.has(link)).length;
    const isTooSoon =
      last &&
      performance.now() - last.startedAt < Math.min(maxRetryDelayMs, offerTimeoutMs * 2 ** last.retryCount);
    if (isTooSoon || calls >= maxPendingOffers || linked.length >= maxLinks) return false;
    if (linked.some(({ peerLog }) => peerLog?.pass.phone === phone)) return false;
    const knownAt = this.mesh.ledger.logs.get(phone)?.knownAt ?? 0;
    return linked.length + calls < targetLinkCount || knownAt < this.context.now - staleAfterSeconds;
  }

  /**
   * Opens a link and queues its link code for the API to forward to another phone.
   * @param answers The link code of the offer to answer. Omit it to make a new offer.
   */
  private async queueOfferOrAnswer(phone: string, answers?: string): Promise<Link> {
    const link = await this.mesh.openLink(offerTimeoutMs);
    const last = this.attemptsByPhone.get(phone);
    if (last && !last.link.peerLog) last.link.close();
    this.attemptsByPhone.set(phone, {
      link,
      retryCount: last ? last.retryCount + 1 : 0,
      startedAt: performance.now(),
    });
    this.outgoingSignals.push({ phone, code: formatLinkCode(link.connection.ownCode), answers });
    return link;
  }

  private async handleSignal({ phone, code: text, answers, reader }: PeerSignal): Promise<void> {
    const code = parseLinkCode(text);
    if (!code) return;
    const link = this.attemptsByPhone.get(phone)?.link;
    const unansweredConnection = link && !link.isEnded && !link.connection.peerCode ? link.connection : null;
    if (answers) {
      if (unansweredConnection && formatLinkCode(unansweredConnection.ownCode) === answers)
        await unansweredConnection.connectTo(code);
      return;
    }
    // If two phones send each other offers simultaneously, only the phone with the greater ID answers.
    if (unansweredConnection && this.mesh.ledger.ownLog!.pass.phone < phone) return;
    if (this.mesh.establishedLinks.filter(({ isUp }) => isUp).length + this.pendingLinks.length >= maxLinks)
      return;
    const pending = this.pendingLinks.filter(
      (other) => other !== link && this.offeringReaders.get(other) === reader,
    );
    if (reader && pending.length >= maxPendingAnswersPerReader) return;
    const answer = await this.queueOfferOrAnswer(phone, text);
    this.offeringReaders.set(answer, reader);
    await answer.connection.connectTo(code);
  }
}
