import { Connection } from './connection';
import type { Ledger } from './ledger';
import { Link, type LinkOwner } from './link';

const superviseMs = 1_000;
const beatMs = 20_000;
/** Most breaks are over by then, and the connection goes on by itself. */
const healAfterMs = 3_000;
const giveUpMs = 3_600_000;

/** This phone's links: at most one that works for each other phone, and what one brings goes on over the others. */
export class Mesh implements LinkOwner {
  private readonly links = new Set<Link>();
  private readonly timers = [
    self.setInterval(() => this.supervise(), superviseMs),
    self.setInterval(() => void this.beat(), beatMs),
  ];
  private isStopped = false;

  /** @param onChange hears of scans that came, and of anything else that the screen shows */
  constructor(
    readonly ledger: Ledger,
    private readonly onChange: (kind: 'scans' | 'doors') => void,
  ) {}

  /** Those that work, and those that are being mended. */
  get joined(): Link[] {
    return [...this.links].filter(({ peer }) => peer !== null);
  }

  /** A link that listens, and waits to be told the other phone's code. */
  async open(patienceMs: number): Promise<Link> {
    const link = new Link(this, await Connection.listening(), performance.now() + patienceMs);
    this.adopt(link);
    return link;
  }

  /** Passes on what was scanned here. */
  async share(): Promise<void> {
    try {
      if (!this.isStopped && (await this.ledger.seal()))
        for (const link of this.links) link.gossip?.shareScans();
    } catch (error) {
      // they stay marked, and go with the next beat
      console.warn(error);
    }
  }

  /** Passes on what the server said. */
  shareDoors(): void {
    for (const link of this.links) link.gossip?.shareDoors();
  }

  stop(): void {
    this.isStopped = true;
    for (const timer of this.timers) self.clearInterval(timer);
    for (const link of this.links) this.drop(link);
  }

  onJoined(link: Link): void {
    // of two links that work, one side chooses; else each could close the one that the other kept
    const isChooser = this.ledger.own!.pass.phone < link.peer!.pass.phone;
    if (isChooser) for (const twin of this.twinsOf(link)) this.drop(twin);
    void this.beat();
    this.onChange('doors');
  }

  onNews(kind: 'scans' | 'doors'): void {
    if (kind === 'doors') this.shareDoors();
    else for (const link of this.links) link.gossip?.shareScans();
    this.onChange(kind);
  }

  private async beat(): Promise<void> {
    await this.share();
    if (this.joined.length === 0) return;
    await this.ledger.signHead();
    for (const link of this.links) if (link.isConnected) link.gossip!.beat();
  }

  private supervise(): void {
    const now = performance.now();
    for (const link of this.links) {
      if (link.isEnded) this.drop(link);
      else if (!link.peer) this.wait(link, now);
      else if (link.isConnected) this.resume(link);
      else this.mend(link, now);
    }
  }

  private wait(link: Link, now: number): void {
    if (link.refusal) return;
    if (now > link.deadline || link.connection.isClosed) this.drop(link);
  }

  private resume(link: Link): void {
    if (link.downSince === null) return;
    link.downSince = null;
    if (link.successors) link.renewSpares().catch(console.warn);
    void this.beat();
  }

  private mend(link: Link, now: number): void {
    const downMs = now - (link.downSince ??= now);
    if (downMs > giveUpMs || this.twinsOf(link).some(({ isConnected }) => isConnected)) this.drop(link);
    else if (downMs >= healAfterMs && !link.successors)
      link.heal((next) => this.adopt(next)).catch(console.warn);
  }

  private twinsOf = (link: Link): Link[] =>
    this.joined.filter((other) => other !== link && other.peer === link.peer);

  private adopt(link: Link): void {
    if (this.isStopped) link.close();
    else this.links.add(link);
  }

  private drop(link: Link): void {
    link.close();
    this.links.delete(link);
  }
}
