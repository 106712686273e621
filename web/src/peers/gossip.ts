import { isJsonObject, type JsonObject } from '../shared/reader-api';
import { maxPhones, type Ledger, type PhoneLog } from './ledger';
import { verifyMessage } from './signatures';

/**
 * Why a link to another phone was rejected. Phones authenticate with a pass, a credential signed by the API.
 * - `stranger`: the peer's pass could not be verified for this campaign.
 * - `ended`: the peer's pass is genuine, but has expired or was revoked.
 * - `refused`: the peer rejected this phone.
 */
export type LinkRejection = 'stranger' | 'ended' | 'refused';

/** The transport and callbacks that a gossip session uses. */
export interface Transport {
  /** The DTLS fingerprints of both ends of the connection. */
  readonly fingerprints: { readonly own: string; readonly other: string };
  send(text: string): void;
  /** Called when both phones have accepted each other's pass. */
  onJoined(): void;
  /**
   * Called when the session ends. `refusal` says why the link was rejected, or is null after a protocol violation
   * or a storage failure.
   */
  onEnded(refusal: LinkRejection | null): void;
  /**
   * Called when the peer sends something new: `scans` for scans, and `doors` for heads or a revocation list.
   */
  onUpdate(kind: 'scans' | 'doors'): void;
  /** Called when the peer sends the link codes of its spare connections. */
  onSpares(message: JsonObject): void;
}

/** The maximum number of scans in one message. It keeps messages well below the browsers' 256 KiB limit. */
const scansPerMessage = 200;
const headsPerMessage = 50;
const maxMessageLength = 262_144;
/**
 * The maximum number of received messages that await processing. A well-behaved peer stays below it, because it
 * waits for an acknowledgement before sending more scans.
 */
const maxQueuedMessages = 100;
/**
 * If a phone's new head is this much later than its previous one, the phone has just come back into reach.
 * The head is then forwarded immediately instead of with the next heartbeat.
 */
const outOfReachSeconds = 60;

/**
 * Runs the JSON protocol that replicates scans between two phones. The messages are:
 * - `hello`: the sender's pass and revocation list. The sender also signs both DTLS fingerprints with its private
 *   key, so that a copied pass is useless.
 * - `have`: accepts the peer, and lists how many scans the sender holds from each phone.
 * - `refused`: rejects the peer.
 * - `scans`: the next batch of one phone's scans.
 * - `got`: acknowledges a batch with the new scan count.
 * - `heads`: each phone's head, which is its latest signed scan count and time.
 * - `revocations`: the list of revoked readers, signed by the API.
 * - `spares`: the link codes of the spare connections used to reconnect.
 */
export class Gossip {
  /** The local copy of the other phone's scans, or null until that phone's pass is accepted. */
  peer: PhoneLog | null = null;
  lastReceivedAt = performance.now();
  /** How many scans the peer holds from each phone, or null until the peer has accepted this phone. */
  private peerCounts: Map<string, number> | null = null;
  /** For each phone ID, the issue time of the pass last sent to the peer. It avoids sending a pass twice. */
  private readonly sentPassTimes = new Map<string, number>();
  /** For each phone ID, the time of the newest head that the peer is known to have. */
  private readonly heads = new Map<string, number>();
  /** The revocation list that was last sent to the peer, as comma-separated reader IDs. */
  private sentRevocations = '';
  /** The IDs of the phones whose scans the peer did not accept. Sending resumes at the next heartbeat. */
  private readonly declinedPhones = new Set<string>();
  /**
   * The batch that the peer has not acknowledged yet: which phone made its scans, and its last scan's number.
   */
  private unacknowledged: { readonly phone: string; last: number } | null = null;
  private queue: Promise<void>;
  private queuedMessages = 0;
  private isEnded = false;

  constructor(
    private readonly ledger: Ledger,
    private readonly transport: Transport,
  ) {
    this.queue = this.sendHello().catch((error: unknown) => this.fail(error));
  }

  get isHandshakeComplete(): boolean {
    return this.peerCounts !== null && !this.isEnded;
  }

  receive(data: unknown): void {
    this.lastReceivedAt = performance.now();
    if (
      typeof data !== 'string' ||
      data.length > maxMessageLength ||
      this.queuedMessages >= maxQueuedMessages
    )
      return this.end(null);
    this.queuedMessages++;
    this.queue = this.queue
      .then(() => (this.isEnded ? undefined : this.handleMessage(JSON.parse(data) as JsonObject)))
      .catch((error: unknown) => this.fail(error))
      .finally(() => this.queuedMessages--);
  }

  /** Sends the peer any heads, revocations and scans that it lacks. Called every 20 seconds. */
  heartbeat(): void {
    this.declinedPhones.clear();
    this.shareDoors();
    this.shareScans();
  }

  /** Sends the next batch of scans that the peer lacks, unless a batch is still unacknowledged. */
  shareScans(): void {
    if (this.unacknowledged !== null || !this.checkPeerAuthorised()) return;
    // Send this phone's scans first, because they are the newest.
    const log = [this.ledger.own!, ...this.ledger.logs.values()].find(
      (each) =>
        this.shouldForward(each) &&
        each.count > this.getPeerCount(each) &&
        !this.declinedPhones.has(each.pass.phone),
    );
    if (!log) return;
    this.unacknowledged = { phone: log.pass.phone, last: log.count };
    this.sendScans(log).catch((error: unknown) => this.fail(error));
  }

  /** Sends the revocation list and the heads, if the peer does not have their latest versions. */
  shareDoors(): void {
    if (!this.checkPeerAuthorised()) return;
    const { revocations, logs } = this.ledger;
    const revoked = [...(revocations?.readers ?? [])].join();
    if (revoked !== this.sentRevocations) this.send({ kind: 'revocations', list: revocations?.signed });
    this.sentRevocations = revoked;
    const heads = [...logs.values()].flatMap((log) => {
      if (!log.head || !this.shouldForward(log) || log.head.time <= (this.heads.get(log.pass.phone) ?? 0))
        return [];
      this.heads.set(log.pass.phone, log.head.time);
      return { ...this.getPhoneFields(log), head: log.head.signed };
    });
    while (heads.length > 0) this.send({ kind: 'heads', heads: heads.splice(0, headsPerMessage) });
  }

  send(message: JsonObject): void {
    try {
      if (!this.isEnded) this.transport.send(JSON.stringify(message));
    } catch {
      // The data channel has closed. Ignore the error, because `Mesh` checks every link periodically.
    }
  }

  private async sendHello(): Promise<void> {
    const { own, other } = this.transport.fingerprints;
    const proof = await this.ledger.sign('proof', { from: own, to: other });
    const { own: log, revocations } = this.ledger;
    this.send({ kind: 'hello', pass: log?.signedPass, proof, revocations: revocations?.signed });
  }

  private async handleMessage(message: JsonObject): Promise<void> {
    if (!this.peer) return this.handleHello(message);
    if (message.kind === 'refused') return this.end('refused');
    if (!this.peerCounts) return this.handleHave(message);
    if (!this.checkPeerAuthorised()) return;
    // Ignore unknown message kinds, for forward compatibility.
    if (message.kind === 'scans') await this.handleScans(message);
    if (message.kind === 'got') this.handleGot(message);
    if (message.kind === 'heads') await this.handleHeads(message);
    if (message.kind === 'spares') this.transport.onSpares(message);
    if (message.kind === 'revocations') {
      await this.ledger.acceptRevocations(message.list);
      this.transport.onUpdate('doors');
    }
  }

  private async handleHello({ pass, proof, revocations }: JsonObject): Promise<void> {
    const { ledger, transport } = this;
    // Apply the peer's revocation list before checking its pass. If staff have restored the peer's reader,
    // this phone's older list would still reject it.
    await ledger.acceptRevocations(revocations);
    const log = await ledger.acceptPass(pass);
    const payload = log && (await verifyMessage(log.key, 'proof', proof))?.payload;
    if (
      payload?.from !== transport.fingerprints.other ||
      payload.to !== transport.fingerprints.own ||
      log === ledger.own
    )
      return this.end('stranger');
    if (!ledger.mayLink(log)) return this.end('ended');
    this.peer = log;
    this.send({ kind: 'have', have: [...ledger.logs].map(([phone, { count }]) => [phone, count]) });
  }

  private handleHave({ have }: JsonObject): void {
    this.peerCounts = new Map(
      (have as [string, unknown][])
        .slice(0, maxPhones + 1)
        .map(([phone, count]) => [phone, Number(count) || 0]),
    );
    this.transport.onJoined();
    this.heartbeat();
  }

  private async sendScans(log: PhoneLog): Promise<void> {
    const { count } = log;
    const rows = await this.ledger.read(log, this.getPeerCount(log), scansPerMessage);
    if (rows[0]) {
      this.unacknowledged!.last = rows.at(-1)!.number;
      const scans = rows.map(({ signed }) => signed);
      return this.send({ kind: 'scans', ...this.getPhoneFields(log), first: rows[0].number, scans });
    }
    // This phone has already deleted the scans that the peer lacks. Skip them as if the peer had acknowledged
    // them.
    this.handleGot({ count });
  }

  private async handleScans(message: JsonObject): Promise<void> {
    const log = await this.resolveLog(message);
    const first = Number(message.first);
    const scans = (message.scans as unknown[]).slice(0, scansPerMessage);
    const acceptedCount = log ? await this.ledger.acceptScans(log, first, scans) : 0;
    if (log)
      this.peerCounts!.set(
        log.pass.phone,
        Math.max(this.getPeerCount(log), Math.min(log.count, first + scans.length - 1)),
      );
    this.send({ kind: 'got', count: log?.count ?? 0 });
    if (acceptedCount > 0) this.transport.onUpdate('scans');
  }

  private handleGot({ count }: JsonObject): void {
    if (this.unacknowledged === null) return;
    const { phone, last } = this.unacknowledged;
    const peerCount = Math.max(Number(count) || 0, this.peerCounts!.get(phone) ?? 0);
    this.peerCounts!.set(phone, peerCount);
    if (peerCount < last) this.declinedPhones.add(phone);
    this.unacknowledged = null;
    this.shareScans();
  }

  private async handleHeads({ heads }: JsonObject): Promise<void> {
    let hasUpdate = false;
    for (const entry of (heads as unknown[]).slice(0, headsPerMessage).filter(isJsonObject)) {
      const log = await this.resolveLog(entry);
      if (!log) continue;
      const before = log.head?.time ?? 0;
      await this.ledger.acceptHead(log, entry.head);
      const time = log.head?.time ?? 0;
      if (time > before) this.heads.set(log.pass.phone, time);
      hasUpdate ||= time > before + outOfReachSeconds;
    }
    if (hasUpdate) this.transport.onUpdate('doors');
  }

  /** Returns the message fields that identify a phone: its ID and, unless it was already sent, its pass. */
  private getPhoneFields({ pass: { phone, issued }, signedPass }: PhoneLog): JsonObject {
    const isKnown = this.sentPassTimes.get(phone) === issued;
    this.sentPassTimes.set(phone, issued);
    return isKnown ? { phone } : { phone, pass: signedPass };
  }

  private async resolveLog({ phone, pass }: JsonObject): Promise<PhoneLog | undefined> {
    if (pass) await this.ledger.acceptPass(pass);
    return this.ledger.logs.get(phone as string);
  }

  private getPeerCount = (log: PhoneLog): number => this.peerCounts!.get(log.pass.phone) ?? 0;

  private shouldForward = (log: PhoneLog): boolean =>
    log !== this.peer && !this.ledger.isRevoked(log.pass.reader);

  /** Returns whether data may be exchanged. Ends the link if the peer's pass has expired or was revoked. */
  private checkPeerAuthorised(): boolean {
    if (this.isHandshakeComplete && !this.ledger.mayLink(this.peer)) this.end('ended');
    return this.isHandshakeComplete;
  }

  private fail(error: unknown): void {
    console.warn(error);
    this.end(null);
  }

  private end(refusal: LinkRejection | null): void {
    if (this.isEnded) return;
    if (refusal && refusal !== 'refused') this.send({ kind: 'refused' });
    this.isEnded = true;
    this.transport.onEnded(refusal);
  }
}
