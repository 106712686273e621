import { Connection } from './connection';
import type { Ledger } from './ledger';
import { Link, type LinkOwner } from './link';

const linkCheckIntervalMs = 1_000;
const heartbeatIntervalMs = 20_000;
/** How long a link must be down before its spare connections are used. Most links recover before then. */
const reconnectAfterMs = 3_000;
const dropAfterDownMs = 3_600_000;

/** Manages this phone's links. Keeps at most one working link per peer and forwards data between links. */
export class Mesh implements LinkOwner {
  private readonly links = new Set<Link>();
  private readonly timers = [
    self.setInterval(() => this.checkLinks(), linkCheckIntervalMs),
    self.setInterval(() => void this.sendHeartbeats(), heartbeatIntervalMs),
  ];
  private isStopped = false;

  /** @param onChange Called when scans arrive or the state of the doors changes. */
  constructor(
    readonly ledger: Ledger,
    private readonly onChange: (kind: 'scans' | 'doors') => void,
  ) {}

  /** The links that have completed the handshake, including those that are reconnecting. */
  get establishedLinks(): Link[] {
    return [...this.links].filter(({ peerLog }) => peerLog !== null);
  }

  /**
   * Creates a link that waits for a connection. Call `link.connection.connectTo` once the other phone's link
   * code is known.
   */
  async openLink(timeoutMs: number): Promise<Link> {
    const link = new Link(this, await Connection.createListening(), performance.now() + timeoutMs);
    this.addLink(link);
    return link;
  }

  /** Sends new local scans to the peers. */
  async shareNewScans(): Promise<void> {
    try {
      if (!this.isStopped && (await this.ledger.signNewScans()))
        for (const link of this.links) link.gossip?.shareScans();
    } catch (error) {
      // The scans stay marked as unshared and are retried at the next heartbeat.
      console.warn(error);
    }
  }

  /** Sends the peers any revocations and heads (signed scan counts) that they lack. */
  shareHeadsAndRevocations(): void {
    for (const link of this.links) link.gossip?.shareHeadsAndRevocations();
  }

  stop(): void {
    this.isStopped = true;
    for (const timer of this.timers) self.clearInterval(timer);
    for (const link of this.links) this.dropLink(link);
  }

  onHandshakeComplete(link: Link): void {
    // If two phones have several links to each other, only the phone with the smaller ID drops the extra
    // ones. Otherwise, each phone could close the link that the other kept. They are not dropped yet, because
    // their spare connections are the only way to reconnect until this link has its own.
    const hasSmallerId = this.ledger.ownLog!.pass.phone < link.peerLog!.pass.phone;
    if (hasSmallerId) for (const duplicate of this.findOtherLinksToSamePeer(link)) duplicate.successor = link;
    void this.sendHeartbeats();
    this.onChange('doors');
  }

  onUpdate(kind: 'scans' | 'doors'): void {
    if (kind === 'doors') this.shareHeadsAndRevocations();
    else for (const link of this.links) link.gossip?.shareScans();
    this.onChange(kind);
  }

  private async sendHeartbeats(): Promise<void> {
    await this.shareNewScans();
    if (this.establishedLinks.length === 0) return;
    await this.ledger.signHead();
    for (const link of this.links) if (link.isConnected) link.gossip!.sendHeartbeat();
  }

  private checkLinks(): void {
    const now = performance.now();
    for (const link of this.links) {
      if (link.isEnded || link.successor?.hasSpares) this.dropLink(link);
      else if (!link.peerLog) this.checkHandshake(link, now);
      else if (link.isConnected) this.handleLinkUp(link);
      else this.handleLinkDown(link, now);
    }
  }

  private checkHandshake(link: Link, now: number): void {
    if (link.rejection) return;
    if (now > link.handshakeDeadline || link.connection.isClosed) this.dropLink(link);
  }

  private handleLinkUp(link: Link): void {
    if (link.downSince === null) return;
    link.downSince = null;
    if (link.replacementLinks) link.renewSpares().catch(console.warn);
    void this.sendHeartbeats();
  }

  private handleLinkDown(link: Link, now: number): void {
    link.downSince ??= now;
    const downMs = now - link.downSince;
    if (
      downMs > dropAfterDownMs ||
      this.findOtherLinksToSamePeer(link).some(({ isConnected, hasSpares }) => isConnected && hasSpares)
    )
      this.dropLink(link);
    else if (downMs >= reconnectAfterMs && !link.replacementLinks)
      link.reconnect((next) => this.addLink(next)).catch(console.warn);
  }

  private findOtherLinksToSamePeer = (link: Link): Link[] =>
    this.establishedLinks.filter((other) => other !== link && other.peerLog === link.peerLog);

  private addLink(link: Link): void {
    if (this.isStopped) link.close();
    else this.links.add(link);
  }

  private dropLink(link: Link): void {
    link.close();
    this.links.delete(link);
  }
}
