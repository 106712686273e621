import type { JsonObject } from '../shared/reader-api';
import { formatCode, mayShareNetwork, parseCode, type LinkCode } from './link-code';
import { Connection } from './connection';
import { Gossip, type LinkRejection } from './gossip';
import type { Ledger, PhoneLog } from './ledger';

/**
 * A link counts as down after this long without a message (two missed heartbeats). A page that the phone has
 * suspended stays connected but sends nothing, so silence is the only sign.
 */
const idleTimeoutMs = 50_000;
/** The delay before an ended link is closed, so that its last message can still be sent. */
const closeDelayMs = 1_000;
const networkProbeIntervalMs = 5_000;
const replacementGraceMs = 10_000;

export interface LinkOwner {
  readonly ledger: Ledger;
  onJoined(link: Link): void;
  onUpdate(kind: 'scans' | 'doors'): void;
}

/** The two spare connections that a phone prepares, so that it can reconnect to a peer without the API. */
interface SparePair<T> {
  /**
   * The spare connection that opens its ports in advance. The peer learns its addresses while the link still
   * works.
   */
  readonly home: T;
  /**
   * The spare connection that opens its ports only after the link is lost, so it works even if this phone's
   * IP address has changed. It connects to the peer's `home` connection.
   */
  readonly away: T;
}

/**
 * A link to one other phone. It holds the WebRTC connection, the `Gossip` session that runs over it, and two spare
 * connections for reconnecting.
 */
export class Link {
  gossip: Gossip | null = null;
  refusal: LinkRejection | null = null;
  isEnded = false;
  /** The `performance.now()` time at which the link went down, or null while it is up. */
  downSince: number | null = null;
  /**
   * The links that try to replace this one over its spare connections, or null if no reconnection has
   * started.
   */
  replacementLinks: Link[] | null = null;
  private spares: SparePair<Connection> | null = null;
  private peerSpares: SparePair<LinkCode> | null = null;
  private generation = 0;
  private isRenewing = false;

  /**
   * Creates a link over a connection that may not be open yet.
   * @param deadline The `performance.now()` time by which the handshake must finish, or the link is dropped.
   */
  constructor(
    private readonly owner: LinkOwner,
    readonly connection: Connection,
    public deadline: number,
  ) {
    // Firefox may deliver a message before the open event.
    connection.channel.onopen = () => this.ensureGossip();
    connection.channel.onmessage = ({ data }) => this.ensureGossip().receive(data);
  }

  /** This phone's copy of the peer's scans, or null until the handshake is complete. */
  get peer(): PhoneLog | null {
    return this.gossip?.isHandshakeComplete ? this.gossip.peer : null;
  }

  get isUp(): boolean {
    return this.isConnected && performance.now() - this.gossip!.lastReceivedAt < idleTimeoutMs;
  }

  get isConnected(): boolean {
    return !this.isEnded && this.peer !== null && this.connection.isConnected;
  }

  /**
   * Replaces this link's spare connections and sends their link codes to the peer. The peer responds by
   * replacing its own spares, because each spare can be matched with only one remote connection.
   */
  async renewSpares(generation = this.generation + 1): Promise<void> {
    this.dropSpares();
    this.generation = generation;
    if (this.isRenewing) return;
    this.isRenewing = true;
    try {
      const spares = { home: await Connection.createListening(), away: await Connection.prepare() };
      if (this.isEnded) return closeSpares(spares);
      this.spares = spares;
      const [home, away] = [spares.home, spares.away].map(({ code }) => formatCode(code));
      this.gossip!.send({ kind: 'spares', generation: this.generation, home, away });
    } finally {
      this.isRenewing = false;
    }
  }

  /** Reconnects over the spare connections, passing each new link to `adopt`. */
  async reconnect(adopt: (link: Link) => void): Promise<void> {
    const { spares, peerSpares } = this;
    const replacementLinks: Link[] = [];
    this.replacementLinks = replacementLinks;
    if (!spares || !peerSpares) return;
    this.spares = null;
    replacementLinks.push(
      ...[spares.home, spares.away].map((spare) => new Link(this.owner, spare, Infinity)),
    );
    replacementLinks.forEach(adopt);
    // The addresses of the peer's `away` connection are not known yet, and Firefox times out without any
    // address. Pass the addresses of the peer's `home` connection as placeholders.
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
      fingerprints: { own: connection.code.fingerprint, other: connection.other!.fingerprint },
      send: (text) => connection.channel.send(text),
      onJoined: () => {
        this.renewSpares().catch(console.warn);
        owner.onJoined(this);
      },
      onEnded: (refusal) => {
        this.refusal = refusal;
        self.setTimeout(() => this.close(), closeDelayMs);
      },
      onUpdate: (kind) => owner.onUpdate(kind),
      onSpares: (message) => this.handleSpares(message),
    }));
  }

  private handleSpares(message: JsonObject): void {
    const generation = Number(message.generation);
    const [home, away] = [parseCode(message.home), parseCode(message.away)];
    if (generation > this.generation) this.renewSpares(generation).catch(console.warn);
    if (generation === this.generation && home && away) this.peerSpares = { home, away };
  }

  private dropSpares(): void {
    if (this.spares) closeSpares(this.spares);
    // Give the replacement links 10 more seconds before they are dropped. The peer may already be using one.
    for (const link of this.replacementLinks ?? []) link.deadline = performance.now() + replacementGraceMs;
    this.spares = this.peerSpares = this.replacementLinks = null;
  }
}

function closeSpares({ home, away }: SparePair<Connection>): void {
  home.close();
  away.close();
}

/**
 * Returns whether this phone appears to be on the same network as the peer. It uses a throwaway connection to
 * find this phone's IP addresses, because a spare connection can look them up only once.
 */
async function isOnSameNetwork(other: LinkCode): Promise<boolean> {
  const probe = await Connection.createListening();
  probe.close();
  return mayShareNetwork(probe.code, other);
}
