import { isJson, type Json } from '../shared/server';
import { maxPhones, type Ledger, type Log } from './ledger';
import { verify } from './signed';

/** Why two phones have nothing to say to each other: the other has no pass here, its pass holds no more, or it said so of this one. */
export type Refusal = 'stranger' | 'ended' | 'refused';

export interface Wire {
  /** Of both ends of the encrypted connection. */
  readonly fingerprints: { readonly own: string; readonly other: string };
  send(text: string): void;
  /** Each has accepted the other's pass. */
  onJoined(): void;
  /** @param refusal null for a phone that broke the protocol, or a storage that failed */
  onEnded(refusal: Refusal | null): void;
  /** Something came that other links may lack, and that may change the screen. */
  onNews(kind: 'scans' | 'doors'): void;
  onSpares(message: Json): void;
}

/** So that a message stays far below the 256 KiB that browsers take. */
const scansPerMessage = 200;
const headsPerMessage = 50;
const maxMessageLength = 262_144;
/** An honest phone waits for an answer before it sends more scans. */
const maxWaiting = 100;
/** A door that was not heard of for so long is news when it is back, and is passed on at once. */
const absentSeconds = 60;

/**
 * What two phones say to each other, in JSON:
 * - `hello`: its pass, and both fingerprints signed with the pass's key, so that a copied pass is of no use;
 *   its list of revoked readers
 * - `have`: it accepts the other, and holds so many scans of each phone; `refused`: it does not
 * - `scans`: the next ones of one phone; `got` answers with how many it holds now
 * - `heads`: until when it knows each door; `revocations`: the server's list
 * - `spares`: codes for the time after a break
 */
export class Gossip {
  /** The other phone's, once its pass was accepted. */
  peer: Log | null = null;
  heardAt = performance.now();
  /** How many scans of each phone the other holds; null until it has accepted this one. */
  private has: Map<string, number> | null = null;
  /** What the other need not be told again. */
  private readonly passes = new Map<string, number>();
  private readonly heads = new Map<string, number>();
  private revoked = '';
  /** Phones whose scans it did not take: they are offered again at the next beat. */
  private readonly declined = new Set<string>();
  /** The scans that it is storing now, by the number of the last. */
  private unanswered: { readonly phone: string; last: number } | null = null;
  private turn: Promise<void>;
  private waiting = 0;
  private isEnded = false;

  constructor(
    private readonly ledger: Ledger,
    private readonly wire: Wire,
  ) {
    this.turn = this.greet().catch((error: unknown) => this.fail(error));
  }

  get isJoined(): boolean {
    return this.has !== null && !this.isEnded;
  }

  receive(data: unknown): void {
    this.heardAt = performance.now();
    if (typeof data !== 'string' || data.length > maxMessageLength || this.waiting >= maxWaiting)
      return this.end(null);
    this.waiting++;
    this.turn = this.turn
      .then(() => (this.isEnded ? undefined : this.take(JSON.parse(data) as Json)))
      .catch((error: unknown) => this.fail(error))
      .finally(() => this.waiting--);
  }

  /** All that is said at rest. */
  beat(): void {
    this.declined.clear();
    this.shareDoors();
    this.shareScans();
  }

  /** Sends the next scans that the other lacks, unless it is still storing the last ones. */
  shareScans(): void {
    if (this.unanswered !== null || !this.checkPasses()) return;
    // this door's own first, which are the newest
    const log = [this.ledger.own!, ...this.ledger.logs.values()].find(
      (each) => this.isFor(each) && each.count > this.hasOf(each) && !this.declined.has(each.pass.phone),
    );
    if (!log) return;
    this.unanswered = { phone: log.pass.phone, last: log.count };
    this.sendScans(log).catch((error: unknown) => this.fail(error));
  }

  shareDoors(): void {
    if (!this.checkPasses()) return;
    const { revocations, logs } = this.ledger;
    const revoked = [...(revocations?.readers ?? [])].join();
    if (revoked !== this.revoked) this.send({ kind: 'revocations', list: revocations?.signed });
    this.revoked = revoked;
    const heads = [...logs.values()].flatMap((log) => {
      if (!log.head || !this.isFor(log) || log.head.time <= (this.heads.get(log.pass.phone) ?? 0)) return [];
      this.heads.set(log.pass.phone, log.head.time);
      return { ...this.introduce(log), head: log.head.signed };
    });
    while (heads.length > 0) this.send({ kind: 'heads', heads: heads.splice(0, headsPerMessage) });
  }

  send(message: Json): void {
    try {
      if (!this.isEnded) this.wire.send(JSON.stringify(message));
    } catch {
      // the channel has closed, which its owner sees by itself
    }
  }

  private async greet(): Promise<void> {
    const { own, other } = this.wire.fingerprints;
    const proof = await this.ledger.sign('proof', { from: own, to: other });
    const { own: log, revocations } = this.ledger;
    this.send({ kind: 'hello', pass: log?.signedPass, proof, revocations: revocations?.signed });
  }

  private async take(message: Json): Promise<void> {
    if (!this.peer) return this.takeHello(message);
    if (message.kind === 'refused') return this.end('refused');
    if (!this.has) return this.takeHave(message);
    if (!this.checkPasses()) return;
    // a kind that a later version adds is passed over
    if (message.kind === 'scans') await this.takeScans(message);
    if (message.kind === 'got') this.takeGot(message);
    if (message.kind === 'heads') await this.takeHeads(message);
    if (message.kind === 'spares') this.wire.onSpares(message);
    if (message.kind === 'revocations') {
      await this.ledger.acceptRevocations(message.list);
      this.wire.onNews('doors');
    }
  }

  private async takeHello({ pass, proof, revocations }: Json): Promise<void> {
    const { ledger, wire } = this;
    // first, since the other's reader may have been reopened after this phone's list was made
    await ledger.acceptRevocations(revocations);
    const log = await ledger.acceptPass(pass);
    const said = log && (await verify(log.key, 'proof', proof))?.said;
    if (said?.from !== wire.fingerprints.other || said.to !== wire.fingerprints.own || log === ledger.own)
      return this.end('stranger');
    if (!ledger.mayLink(log)) return this.end('ended');
    this.peer = log;
    this.send({ kind: 'have', have: [...ledger.logs].map(([phone, { count }]) => [phone, count]) });
  }

  private takeHave({ have }: Json): void {
    this.has = new Map(
      (have as [string, unknown][])
        .slice(0, maxPhones + 1)
        .map(([phone, count]) => [phone, Number(count) || 0]),
    );
    this.wire.onJoined();
    this.beat();
  }

  private async sendScans(log: Log): Promise<void> {
    const { count } = log;
    const rows = await this.ledger.read(log, this.hasOf(log), scansPerMessage);
    if (rows[0]) {
      this.unanswered!.last = rows.at(-1)!.number;
      const scans = rows.map(({ signed }) => signed);
      return this.send({ kind: 'scans', ...this.introduce(log), first: rows[0].number, scans });
    }
    // they are so old that this phone has forgotten them
    this.takeGot({ count });
  }

  private async takeScans(message: Json): Promise<void> {
    const log = await this.logOf(message);
    const [first, scans] = [Number(message.first), (message.scans as unknown[]).slice(0, scansPerMessage)];
    const taken = log ? await this.ledger.acceptScans(log, first, scans) : 0;
    if (log)
      this.has!.set(log.pass.phone, Math.max(this.hasOf(log), Math.min(log.count, first + scans.length - 1)));
    this.send({ kind: 'got', count: log?.count ?? 0 });
    if (taken > 0) this.wire.onNews('scans');
  }

  private takeGot({ count }: Json): void {
    if (this.unanswered === null) return;
    const { phone, last } = this.unanswered;
    const held = Math.max(Number(count) || 0, this.has!.get(phone) ?? 0);
    this.has!.set(phone, held);
    if (held < last) this.declined.add(phone);
    this.unanswered = null;
    this.shareScans();
  }

  private async takeHeads({ heads }: Json): Promise<void> {
    let isNews = false;
    for (const entry of (heads as unknown[]).slice(0, headsPerMessage).filter(isJson)) {
      const log = await this.logOf(entry);
      if (!log) continue;
      const before = log.head?.time ?? 0;
      await this.ledger.acceptHead(log, entry.head);
      const time = log.head?.time ?? 0;
      if (time > before) this.heads.set(log.pass.phone, time);
      isNews ||= time > before + absentSeconds;
    }
    if (isNews) this.wire.onNews('doors');
  }

  /** Names a phone, with its pass unless the other was given that one. */
  private introduce({ pass: { phone, issued }, signedPass }: Log): Json {
    const isKnown = this.passes.get(phone) === issued;
    this.passes.set(phone, issued);
    return isKnown ? { phone } : { phone, pass: signedPass };
  }

  private async logOf({ phone, pass }: Json): Promise<Log | undefined> {
    if (pass) await this.ledger.acceptPass(pass);
    return this.ledger.logs.get(phone as string);
  }

  private hasOf = (log: Log): number => this.has!.get(log.pass.phone) ?? 0;

  private isFor = (log: Log): boolean => log !== this.peer && !this.ledger.isRevoked(log.pass.reader);

  /** Whether anything may cross; ends a link whose pass has run out or was revoked since it began. */
  private checkPasses(): boolean {
    if (this.isJoined && !this.ledger.mayLink(this.peer)) this.end('ended');
    return this.isJoined;
  }

  private fail(error: unknown): void {
    console.warn(error);
    this.end(null);
  }

  private end(refusal: Refusal | null): void {
    if (this.isEnded) return;
    if (refusal && refusal !== 'refused') this.send({ kind: 'refused' });
    this.isEnded = true;
    this.wire.onEnded(refusal);
  }
}
