import type { Json } from '../shared/server';
import { formatCode, mayShareNetwork, parseCode, type LinkCode } from './code';
import { Connection } from './connection';
import { Gossip, type Refusal } from './gossip';
import type { Ledger, Log } from './ledger';

/** More than two beats: a page that the system froze keeps its connection, and says nothing. */
const silentMs = 50_000;
/** The last message has to leave before the connection is closed. */
const farewellMs = 1_000;
const probeMs = 5_000;

export interface LinkOwner {
  readonly ledger: Ledger;
  onJoined(link: Link): void;
  onNews(kind: 'scans' | 'doors'): void;
}

interface Pair<T> {
  /** Listens already, so that the other phone knows where to call. */
  readonly home: T;
  /** Opens its ports after the break, in the network of then, and calls the other's home. */
  readonly away: T;
}

/** A connection to one phone with its gossip, and two spare connections that replace it after a break without anybody's help. */
export class Link {
  gossip: Gossip | null = null;
  refusal: Refusal | null = null;
  isEnded = false;
  /** Since when it does not work, by the monotonic clock. */
  downSince: number | null = null;
  /** The spares, once they are in use; null until then. */
  successors: Link[] | null = null;
  private spares: Pair<Connection> | null = null;
  private otherSpares: Pair<LinkCode> | null = null;
  private generation = 0;
  private isRenewing = false;

  /** @param deadline by the monotonic clock; it is given up when it has not joined by then */
  constructor(
    private readonly owner: LinkOwner,
    readonly connection: Connection,
    public deadline: number,
  ) {
    // Firefox may deliver a message before it says that the channel is open
    connection.channel.onopen = () => this.begin();
    connection.channel.onmessage = ({ data }) => this.begin().receive(data);
  }

  /** The other phone's log, once both have accepted each other. */
  get peer(): Log | null {
    return this.gossip?.isJoined ? this.gossip.peer : null;
  }

  get isUp(): boolean {
    return this.isConnected && performance.now() - this.gossip!.heardAt < silentMs;
  }

  get isConnected(): boolean {
    return !this.isEnded && this.peer !== null && this.connection.isConnected;
  }

  /** Both phones make new spares when one does: what a spare was once told cannot be taken back. */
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

  /** Puts the spares to use; each new link is handed over as it begins. */
  async heal(adopt: (link: Link) => void): Promise<void> {
    const { spares, otherSpares } = this;
    const successors: Link[] = (this.successors = []);
    if (!spares || !otherSpares) return;
    this.spares = null;
    successors.push(...[spares.home, spares.away].map((spare) => new Link(this.owner, spare, Infinity)));
    successors.forEach(adopt);
    // the other's away calls from an address that nobody knows yet; those of its home only keep Firefox waiting
    await spares.home.meet({ ...otherSpares.away, addresses: otherSpares.home.addresses });
    while (!(await isInNetworkOf(otherSpares.home))) {
      await new Promise((resolve) => self.setTimeout(resolve, probeMs));
      if (spares.away.isClosed) return;
    }
    if (spares.away.isClosed) return;
    await spares.away.listen();
    await spares.away.meet(otherSpares.home);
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
        self.setTimeout(() => this.close(), farewellMs);
      },
      onNews: (kind) => owner.onNews(kind),
      onSpares: (message) => this.takeSpares(message),
    }));
  }

  private takeSpares(message: Json): void {
    const generation = Number(message.generation);
    const [home, away] = [parseCode(message.home), parseCode(message.away)];
    if (generation > this.generation) this.renewSpares(generation).catch(console.warn);
    if (generation === this.generation && home && away) this.otherSpares = { home, away };
  }

  private dropSpares(): void {
    if (this.spares) closeBoth(this.spares);
    // the other phone may have joined one of them already
    for (const link of this.successors ?? []) link.deadline = performance.now() + 10_000;
    this.spares = this.otherSpares = this.successors = null;
  }
}

function closeBoth({ home, away }: Pair<Connection>): void {
  home.close();
  away.close();
}

/** A spare opens its ports once: it must not do so while this phone has no network, or only its mobile one. */
async function isInNetworkOf(other: LinkCode): Promise<boolean> {
  const probe = await Connection.listening();
  probe.close();
  return mayShareNetwork(probe.code, other);
}
