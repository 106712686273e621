import { postPeers, type PeerCall } from '../shared/server';
import { backoffMs } from '../shared/sync';
import { formatCode, parseCode } from './code';
import type { Context } from './ledger';
import type { Link } from './link';
import type { Mesh } from './mesh';

const reportMs = 10_000;
/** While a call of this phone waits for its answer. */
const quickMs = 1_000;
const callMs = 30_000;
const maxRetryMs = 600_000;
/** With three, one phone that leaves cuts nobody off. */
const wantedLinks = 3;
const maxLinks = 12;
const maxCalls = 3;
/** One reader's link can invent any number of phones, which must not take the room of other doors. */
const maxAnswersToReader = 2;
const maxLinksToReader = maxLinks / 2;
/** A door that no chain of links has told of for so long is called, however many links there are. */
const unheardSeconds = 90;

/** Links before they are needed: while the server answers, it renews the pass and carries link codes between phones. */
export class Rendezvous {
  /** The last try with each phone. */
  private readonly tries = new Map<string, { link: Link; count: number; at: number }>();
  /** The caller's reader, for links that answer a call. */
  private readonly callers = new WeakMap<Link, PeerCall['reader']>();
  private outgoing: PeerCall[] = [];
  private failures = 0;
  private timer = 0;
  private isRunning = false;
  private isStopped = false;

  constructor(
    private readonly context: Context,
    private readonly mesh: Mesh,
    private readonly onReported: () => Promise<void>,
  ) {}

  /** Reports now, and from then on by itself. */
  request(): void {
    if (this.isRunning || this.isStopped) return;
    self.clearTimeout(this.timer);
    void this.cycle();
  }

  stop(): void {
    this.isStopped = true;
    self.clearTimeout(this.timer);
  }

  private async cycle(): Promise<void> {
    this.isRunning = true;
    const isDone = await this.report().catch((error: unknown) => console.warn(error));
    this.isRunning = false;
    this.failures = isDone ? 0 : this.failures + 1;
    const isWaiting = this.calling.some(({ connection }) => connection.other === null);
    const delay = !isDone
      ? reportMs + backoffMs(this.failures)
      : this.outgoing.length > 0
        ? 0
        : isWaiting
          ? quickMs
          : reportMs;
    this.timer = self.setTimeout(() => this.request(), delay);
  }

  private async report(): Promise<boolean> {
    const { ledger } = this.mesh;
    const calls = this.outgoing;
    this.outgoing = [];
    const reply = await postPeers(this.context.reader.uuid, ledger.publicKey, calls);
    if (reply.kind !== 'ok' || this.isStopped) return false;
    await ledger.acceptNews(reply.value);
    this.mesh.shareDoors();
    for (const call of reply.value.calls) await this.take(call);
    for (const phone of reply.value.phones) if (this.isWanted(phone)) await this.call(phone);
    for (const [phone, { link, at }] of this.tries) {
      if (link.isUp && this.countLinksTo(link.peer!.pass.reader) > maxLinksToReader) link.close();
      else if (link.isUp || performance.now() - at > 2 * maxRetryMs) this.tries.delete(phone);
    }
    await this.onReported();
    return true;
  }

  private get calling(): Link[] {
    return [...this.tries.values()].map(({ link }) => link).filter(({ isEnded, peer }) => !isEnded && !peer);
  }

  private countLinksTo(reader: string): number {
    return this.mesh.joined.filter(({ isUp, peer }) => isUp && peer?.pass.reader === reader).length;
  }

  private isWanted(phone: string): boolean {
    const linked = this.mesh.joined.filter(({ isUp }) => isUp);
    const last = this.tries.get(phone);
    const calls = this.calling.filter((link) => !this.callers.has(link)).length;
    const isTooSoon = last && performance.now() - last.at < Math.min(maxRetryMs, callMs * 2 ** last.count);
    if (isTooSoon || calls >= maxCalls || linked.length >= maxLinks) return false;
    if (linked.some(({ peer }) => peer?.pass.phone === phone)) return false;
    const knownAt = this.mesh.ledger.logs.get(phone)?.knownAt ?? 0;
    return linked.length + calls < wantedLinks || knownAt < this.context.now - unheardSeconds;
  }

  private async call(phone: string, answers?: string): Promise<Link> {
    const link = await this.mesh.open(callMs);
    const last = this.tries.get(phone);
    if (last && !last.link.peer) last.link.close();
    this.tries.set(phone, { link, count: last ? last.count + 1 : 0, at: performance.now() });
    this.outgoing.push({ phone, code: formatCode(link.connection.code), answers });
    return link;
  }

  private async take({ phone, code: text, answers, reader }: PeerCall): Promise<void> {
    const code = parseCode(text);
    if (!code) return;
    const link = this.tries.get(phone)?.link;
    const waiting = link && !link.isEnded && !link.connection.other ? link.connection : null;
    if (answers) {
      if (waiting && formatCode(waiting.code) === answers) await waiting.meet(code);
      return;
    }
    // of two phones that call each other at once, one answers
    if (waiting && this.mesh.ledger.own!.pass.phone < phone) return;
    if (this.mesh.joined.filter(({ isUp }) => isUp).length + this.calling.length >= maxLinks) return;
    const pending = this.calling.filter((other) => other !== link && this.callers.get(other) === reader);
    if (reader && pending.length >= maxAnswersToReader) return;
    const answer = await this.call(phone, text);
    this.callers.set(answer, reader);
    await answer.connection.meet(code);
  }
}
