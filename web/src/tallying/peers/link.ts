import type { JsonObject } from '../common/json';
import { formatLinkCode, mayShareNetwork, parseLinkCode, type LinkCode } from './link-code';
import { Connection } from './connection';
import { Gossip, type LinkRejection } from './gossip';
import type { Ledger, PhoneLog } from './ledger';

/**
 * A link counts as down after this long without a message (two missed heartbeats). Checking the WebRTC
 * connection state is not enough, because a suspended page stays connected but sends nothing.
 */
const idleTimeoutMs = 50_000;
/** The delay before an ended link is closed, so that its last message can still be sent. */
const closeDelayMs = 1_000;
const networkProbeIntervalMs = 5_000;
/** When a reconnection is cancelled, its unfinished links get this much longer to connect. */
const replacementGraceMs = 10_000;

/** What a link needs from the `Mesh` that manages it. */
export interface LinkOwner {
  readonly ledger: Ledger;
  onHandshakeComplete(link: Link): void;
  onUpdate(kind: 'scans' | 'doors'): void;
}

/** The two spare connections that a phone prepares, so that it can reconnect to a peer without the API. */
interface SpareConnections<T> {
  /**
   * The spare connection that listens at this phone's current IP address. That address is sent to the peer in
   * advance, while the link still works.
   */
  readonly home: T;
  /**
   * The spare that connects to the peer's `home`. It looks up this phone's IP address only after the link is
   * lost, so it works even if the address has changed by then.
   */
  readonly away: T;
}

/**
 * A link to one other phone. It holds the WebRTC connection, the `Gossip` session that runs over it, and two
 * spare connections for reconnecting.
 */
export class Link {
  gossip: Gossip | null = null;
  rejection: LinkRejection | null = null;
  isEnded = false;
  /** The `performance.now()` time at which the link went down, or null while it is up. */
  downSince: number | null = null;
  /** The new links that `reconnect` opened to replace this one, or null if it is not reconnecting. */
  replacementLinks: Link[] | null = null;
  /** A newer link to the same peer. This link is dropped once that one has spare connections. */
  successor: Link | null = null;
  private spares: SpareConnections<Connection> | null = null;
  private peerSpares: SpareConnections<LinkCode> | null = null;
  /** The number of times the spare connections were renewed. Both phones must agree on it to reconnect. */
  private spareGeneration = 0;
  private isRenewingSpares = false;

  /**
   * Creates a link over a connection that may not be open yet.
   * @param handshakeDeadline The link is dropped if its handshake is not done by this time
   * (`performance.now()`).
   */
  constructor(
    private readonly owner: LinkOwner,
    readonly connection: Connection,
    public handshakeDeadline: number,
  ) {
    // Firefox may deliver a message before the open event.
    connection.channel.onopen = () => this.ensureGossip();
    connection.channel.onmessage = ({ data }) => this.ensureGossip().receive(data);
  }

  /** This phone's copy of the peer's scans, or null until the handshake is complete. */
  get peerLog(): PhoneLog | null {
    return this.gossip?.isHandshakeComplete ? this.gossip.peerLog : null;
  }

  get isUp(): boolean {
    return this.isConnected && performance.now() - this.gossip!.lastReceivedAt < idleTimeoutMs;
  }

  get isConnected(): boolean {
    return !this.isEnded && this.peerLog !== null && this.connection.isConnected;
  }

  /** Whether both phones have announced spare connections, without which a lost link cannot be replaced. */
  get hasSpares(): boolean {
    return this.spares !== null && this.peerSpares !== null;
  }

  /**
   * Creates new spare connections and sends their link codes to the peer, which then renews its own. This is
   * needed after every reconnection attempt, because a spare can be used only once.
   */
  async renewSpares(generation = this.spareGeneration + 1): Promise<void> {
    this.dropSpares();
    this.spareGeneration = generation;
    if (this.isRenewingSpares) return;
    this.isRenewingSpares = true;
    try {
      const spares = {
        home: await Connection.createListening(),
        away: await Connection.createWithoutListening(),
      };
      if (this.isEnded) return closeSpares(spares);
      this.spares = spares;
      const [home, away] = [spares.home, spares.away].map(({ ownCode }) => formatLinkCode(ownCode));
      this.gossip!.send({ kind: 'spares', generation: this.spareGeneration, home, away });
    } finally {
      this.isRenewingSpares = false;
    }
  }

  /** Reconnects over the spare connections. Calls `onLinkCreated` with each replacement link. */
  async reconnect(onLinkCreated: (link: Link) => void): Promise<void> {
    const { spares, peerSpares } = this;
    const replacementLinks: Link[] = [];
    this.replacementLinks = replacementLinks;
    if (!spares || !peerSpares) return;
    this.spares = null;
    replacementLinks.push(
      ...[spares.home, spares.away].map((spare) => new Link(this.owner, spare, Infinity)),
    );
    replacementLinks.forEach(onLinkCreated);
    // The peer's `away` connection has no IP addresses yet, but Firefox times out unless it is given at least
    // one. Use the addresses of the peer's `home` connection as placeholders.
    await spares.home.connectTo({ ...peerSpares.away, addresses: peerSpares.home.addresses });
    while (!(await isOnSameNetwork(peerSpares.home))) {
      await new Promise((resolve) => self.setTimeout(resolve, networkProbeIntervalMs));
      if (spares.away.isClosed) return;
    }
    if (spares.away.isClosed) return;
    await spares.away.listen();
    await spares.away.connectTo(peerSpares.home);
  }

  close(): void {
    this.isEnded = true;
    this.dropSpares();
    this.connection.close();
  }

  private ensureGossip(): Gossip {
    const { connection, owner } = this;
    return (this.gossip ??= new Gossip(owner.ledger, {
      fingerprints: { own: connection.ownCode.fingerprint, other: connection.peerCode!.fingerprint },
      send: (text) => connection.channel.send(text),
      onHandshakeComplete: () => {
        this.renewSpares().catch(console.warn);
        owner.onHandshakeComplete(this);
      },
      onEnded: (refusal) => {
        this.rejection = refusal;
        self.setTimeout(() => this.close(), closeDelayMs);
      },
      onUpdate: (kind) => owner.onUpdate(kind),
      onSpares: (message) => this.handleSpares(message),
    }));
  }

  private handleSpares(message: JsonObject): void {
    const generation = Number(message.generation);
    const [home, away] = [parseLinkCode(message.home), parseLinkCode(message.away)];
    if (generation > this.spareGeneration) this.renewSpares(generation).catch(console.warn);
    if (generation === this.spareGeneration && home && away) this.peerSpares = { home, away };
  }

  private dropSpares(): void {
    if (this.spares) closeSpares(this.spares);
    // Do not close the replacement links immediately, because the peer may already be using one.
    for (const link of this.replacementLinks ?? [])
      link.handshakeDeadline = performance.now() + replacementGraceMs;
    this.spares = this.peerSpares = this.replacementLinks = null;
  }
}

function closeSpares({ home, away }: SpareConnections<Connection>): void {
  home.close();
  away.close();
}

/**
 * Guesses whether this phone is on the peer's network. A connection can look up this phone's IP addresses
 * only once, so this uses a throwaway connection instead of a spare.
 */
async function isOnSameNetwork(other: LinkCode): Promise<boolean> {
  const probe = await Connection.createListening();
  probe.close();
  return mayShareNetwork(probe.ownCode, other);
}
