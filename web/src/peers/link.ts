import type { Json } from '../shared/server';
import { formatCode, mayShareNetwork, parseCode, type LinkCode } from './code';
import { Connection } from './connection';
import { Gossip, type Refusal } from './gossip';
import type { Ledger, Log } from './ledger';

/** More than two heartbeats. A page frozen by the operating system stays connected but sends nothing. */
const idleTimeoutMs = 50_000;
/** Allows the last message to be sent before the connection closes. */
const closeDelayMs = 1_000;
const probeMs = 5_000;
const successorGraceMs = 10_000;

export interface LinkOwner {
  readonly ledger: Ledger;
  onJoined(link: Link): void;
  onUpdate(kind: 'scans' | 'doors'): void;
}

interface Pair<T> {
  /** Already listening, so that the peer knows its addresses. */
  readonly home: T;
  /**
   * Opens its ports only after a disconnection, on the then current network, and connects to the peer's
   * `home`.
   */
  readonly away: T;
}

/**
 * A connection to one phone, its gossip session, and two spare connections for reconnecting automatically.
 */
export class Link {
  gossip: Gossip | null = null;
  refusal: Refusal | null = null;
  isEnded = false;
  /** When the link went down (monotonic clock), or null while it is up. */
  downSince: number | null = null;
  /** The links created from the spare connections, or null until the spares are used. */
  successors: Link[] | null = null;
  private spares: Pair<Connection> | null = null;
  private otherSpares: Pair<LinkCode> | null = null;
  private generation = 0;
  private isRenewing = false;

  /**
   * @param deadline The time (monotonic clock) at which the link is dropped if the handshake is incomplete.
   */
  constructor(
    private readonly owner: LinkOwner,
    readonly connection: Connection,
    public deadline: number,
  ) {
    // Firefox may deliver a message before the open event.
    connection.channel.onopen = () => this.begin();
    connection.channel.onmessage = ({ data }) => this.begin().receive(data);
  }

  /** The peer's log, or null until both phones have accepted each other. */
  get peer(): Log | null {
    return this.gossip?.isJoined ? this.gossip.peer : null;
  }

  get isUp(): boolean {
    return this.isConnected && performance.now() - this.gossip!.lastReceivedAt < idleTimeoutMs;
  }

  get isConnected(): boolean {
    return !this.isEnded && this.peer !== null && this.connection.isConnected;
  }

  /**
   * Replaces the spare connections. Both phones must do so, because a connection accepts only one remote
   * code.
   */
  async renewSpares(generation = this.generation + 1): Promise<void> {
    this.dropSpares();
    this.generation = generation;
    if (this.isRenewing) return;
    this.isRenewing = true;
    try {
      const spares = { home: await Connection.listening(), away: await Connection.prepare() };
      if (this.isEnded) return closeBoth(spares);
      this.spares = spares;
      const [home, away] = [spares.home, spares.away].map(({ code }) => formatCode(code));
      this.gossip!.send({ kind: 'spares', generation: this.generation, home, away });
    } finally {
      this.isRenewing = false;
    }
  }

  /** Reconnects over the spare connections, passing each new link to `adopt`. */
  async reconnect(adopt: (link: Link) => void): Promise<void> {
    const { spares, otherSpares } = this;
    const successors: Link[] = [];
    this.successors = successors;
    if (!spares || !otherSpares) return;
    this.spares = null;
    successors.push(...[spares.home, spares.away].map((spare) => new Link(this.owner, spare, Infinity)));
    successors.forEach(adopt);
    // The address of the peer's `away` is not known yet. Its `home` addresses only keep Firefox from timing
    // out.
    await spares.home.connectTo({ ...otherSpares.away, addresses: otherSpares.home.addresses });
    while (!(await isInNetworkOf(otherSpares.home))) {
      await new Promise((resolve) => self.setTimeout(resolve, probeMs));
      if (spares.away.isClosed) return;
    }
    if (spares.away.isClosed) return;
    await spares.away.listen();
    await spares.away.connectTo(otherSpares.home);
  }

  close(): void {
    this.isEnded = true;
    this.dropSpares();
    this.connection.close();
  }

  private begin(): Gossip {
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

  private handleSpares(message: Json): void {
    const generation = Number(message.generation);
    const [home, away] = [parseCode(message.home), parseCode(message.away)];
    if (generation > this.generation) this.renewSpares(generation).catch(console.warn);
    if (generation === this.generation && home && away) this.otherSpares = { home, away };
  }

  private dropSpares(): void {
    if (this.spares) closeBoth(this.spares);
    // Allow a grace period, because the peer may already have connected to one of them.
    for (const link of this.successors ?? []) link.deadline = performance.now() + successorGraceMs;
    this.spares = this.otherSpares = this.successors = null;
  }
}

function closeBoth({ home, away }: Pair<Connection>): void {
  home.close();
  away.close();
}

/**
 * Returns whether this phone appears to be on the peer's network. A spare opens its ports only once, so it
 * must not do so while the phone is offline or on mobile data.
 */
async function isInNetworkOf(other: LinkCode): Promise<boolean> {
  const probe = await Connection.listening();
  probe.close();
  return mayShareNetwork(probe.code, other);
}
