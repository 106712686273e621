import { isJsonObject, type JsonObject } from '../common/json';
import { protocolVersion } from '../api/scan-format';
import { maxPhones, type Ledger, type PhoneLog } from './ledger';
import { verifyMessage } from './signatures';

/**
 * Why a link to another phone was rejected. Phones authenticate with a pass, a credential signed by the API.
 * - `stranger`: the peer's pass could not be verified for this campaign, or the peer uses another protocol version.
 * - `ended`: the peer's pass is genuine, but has expired or was revoked.
 * - `refused`: the peer rejected this phone.
 */
export type LinkRejection = 'stranger' | 'ended' | 'refused';

/** The transport and callbacks that a gossip session uses. */
export interface GossipTransport {
  /** The DTLS fingerprints of both ends of the connection. */
  readonly fingerprints: { readonly own: string; readonly other: string };
  send(text: string): void;
  /** Called when both phones have accepted each other's pass. */
  onHandshakeComplete(): void;
  /**
   * Called when the session ends. `rejection` says why the link was rejected. It is null after a protocol
   * violation or a storage failure.
   */
  onEnded(rejection: LinkRejection | null): void;
  /**
   * Called after data from the peer has been handled. `kind` says what arrived:
   * - `scans`: scans that this phone did not have.
   * - `doors`: a revocation list, or the signed scan count of a phone that has come back into reach.
   */
  onUpdate(kind: 'scans' | 'doors'): void;
  /** Called when the peer sends the link codes of the spare connections that it keeps for reconnecting. */
  onSpares(message: JsonObject): void;
}

/** The maximum number of scans in one message. It keeps messages well below the browsers' 256 KiB limit. */
const scansPerMessage = 200;
const headsPerMessage = 50;
const maxMessageLength = 262_144;
/**
 * The session ends if more messages than this are waiting to be handled. A well-behaved peer stays below the
 * limit, because it sends only one batch of scans at a time.
 */
const maxQueuedMessages = 100;
/**
 * If a phone's new head (signed scan count) is over 60 seconds newer than its previous one, the phone has
 * just come back into reach. That head is forwarded at once, without waiting for the next heartbeat.
 */
const outOfReachSeconds = 60;

/**
 * Runs the JSON protocol that replicates scans between two phones. The messages are:
 * - `hello`: the sender's protocol version, pass and revocation list. The sender also signs the connection's DTLS
 *   fingerprints, which proves that it owns the pass and has not copied it.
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
  peerLog: PhoneLog | null = null;
  lastReceivedAt = performance.now();
  /** How many scans the peer holds from each phone, or null until the peer has accepted this phone. */
  private peerScanCounts: Map<string, number> | null = null;
  /** The `issued` time of the last pass sent to the peer, by phone ID. Avoids sending a pass twice. */
  private readonly sentPassTimes = new Map<string, number>();
  /** The time of the newest head that the peer already has, by phone ID. */
  private readonly peerHeadTimes = new Map<string, number>();
  /** The revocation list that was last sent to the peer, as comma-separated reader IDs. */
  private sentRevocations = '';
  /** The IDs of the phones whose scans the peer did not accept. Sending resumes at the next heartbeat. */
  private readonly declinedPhoneIds = new Set<string>();
  /**
   * The batch of scans that awaits the peer's acknowledgement, or null. `phone` made the scans, and `last` is
   * the sequence number of the last one.
   */
  private unacknowledgedBatch: { readonly phone: string; last: number } | null = null;
  private messageQueue: Promise<void>;
  private queuedMessageCount = 0;
  private isEnded = false;

  constructor(
    private readonly ledger: Ledger,
    private readonly transport: GossipTransport,
  ) {
    this.messageQueue = this.sendHello().catch((error: unknown) => this.endAfterError(error));
  }

  get isHandshakeComplete(): boolean {
    return this.peerScanCounts !== null && !this.isEnded;
  }

  receive(data: unknown): void {
    this.lastReceivedAt = performance.now();
    if (
      typeof data !== 'string' ||
      data.length > maxMessageLength ||
      this.queuedMessageCount >= maxQueuedMessages
    )
      return this.end(null);
    this.queuedMessageCount++;
    this.messageQueue = this.messageQueue
      .then(() => (this.isEnded ? undefined : this.handleMessage(JSON.parse(data) as JsonObject)))
      .catch((error: unknown) => this.endAfterError(error))
      .finally(() => this.queuedMessageCount--);
  }

  /** Sends the peer any heads, revocations and scans that it lacks. Called every 20 seconds. */
  sendHeartbeat(): void {
    this.declinedPhoneIds.clear();
    this.shareHeadsAndRevocations();
    this.shareScans();
  }

  /** Sends the next batch of scans that the peer lacks, unless a batch is still unacknowledged. */
  shareScans(): void {
    if (this.unacknowledgedBatch !== null || !this.checkPeerAuthorised()) return;
    // Send this phone's scans first, because they are the newest.
    const log = [this.ledger.ownLog!, ...this.ledger.logs.values()].find(
      (each) =>
        this.shouldForward(each) &&
        each.count > this.getPeerScanCount(each) &&
        !this.declinedPhoneIds.has(each.pass.phone),
    );
    if (!log) return;
    this.unacknowledgedBatch = { phone: log.pass.phone, last: log.count };
    this.sendScans(log).catch((error: unknown) => this.endAfterError(error));
  }

  /**
   * Sends the revocation list and each phone's head (signed scan count), unless the peer already has them.
   */
  shareHeadsAndRevocations(): void {
    if (!this.checkPeerAuthorised()) return;
    const { revocations, logs } = this.ledger;
    const revoked = [...(revocations?.readers ?? [])].join();
    if (revoked !== this.sentRevocations) this.send({ kind: 'revocations', list: revocations?.signed });
    this.sentRevocations = revoked;
    const heads = [...logs.values()].flatMap((log) => {
      if (
        !log.head ||
        !this.shouldForward(log) ||
        log.head.time <= (this.peerHeadTimes.get(log.pass.phone) ?? 0)
      )
        return [];
      this.peerHeadTimes.set(log.pass.phone, log.head.time);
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
    const { ownLog: log, revocations } = this.ledger;
    this.send({
      kind: 'hello',
      protocol: protocolVersion,
      pass: log?.signedPass,
      proof,
      revocations: revocations?.signed,
    });
  }

  private async handleMessage(message: JsonObject): Promise<void> {
    if (!this.peerLog) return this.handleHello(message);
    if (message.kind === 'refused') return this.end('refused');
    if (!this.peerScanCounts) return this.handleScanCounts(message);
    if (!this.checkPeerAuthorised()) return;
    // Ignore unknown message kinds, for forward compatibility.
    if (message.kind === 'scans') await this.handleScans(message);
    if (message.kind === 'got') this.handleAcknowledgement(message);
    if (message.kind === 'heads') await this.handleHeads(message);
    if (message.kind === 'spares') this.transport.onSpares(message);
    if (message.kind === 'revocations') {
      await this.ledger.acceptRevocations(message.list);
      this.transport.onUpdate('doors');
    }
  }

  private async handleHello({ protocol, pass, proof, revocations }: JsonObject): Promise<void> {
    if (protocol !== protocolVersion) return this.end('stranger');
    const { ledger, transport } = this;
    // Apply the peer's revocation list before checking the peer's pass. Otherwise, this phone's older list
    // could reject a reader that staff have since restored.
    await ledger.acceptRevocations(revocations);
    const log = await ledger.acceptPass(pass);
    const payload = log && (await verifyMessage(log.key, 'proof', proof))?.payload;
    if (
      payload?.from !== transport.fingerprints.other ||
      payload.to !== transport.fingerprints.own ||
      log === ledger.ownLog
    )
      return this.end('stranger');
    if (!ledger.hasValidPass(log)) return this.end('ended');
    this.peerLog = log;
    this.send({ kind: 'have', have: [...ledger.logs].map(([phone, { count }]) => [phone, count]) });
  }

  private handleScanCounts({ have }: JsonObject): void {
    this.peerScanCounts = new Map(
      (have as [string, unknown][])
        .slice(0, maxPhones + 1)
        .map(([phone, count]) => [phone, Number(count) || 0]),
    );
    this.transport.onHandshakeComplete();
    this.sendHeartbeat();
  }

  private async sendScans(log: PhoneLog): Promise<void> {
    const { count } = log;
    const rows = await this.ledger.readScans(log, this.getPeerScanCount(log), scansPerMessage);
    if (rows[0]) {
      this.unacknowledgedBatch!.last = rows.at(-1)!.number;
      const scans = rows.map(({ signed }) => signed);
      return this.send({ kind: 'scans', ...this.getPhoneFields(log), first: rows[0].number, scans });
    }
    // This phone has already deleted the scans that the peer lacks. Act as if the peer had acknowledged
    // them, so that `shareScans` does not try to send them again.
    this.handleAcknowledgement({ count });
  }

  private async handleScans(message: JsonObject): Promise<void> {
    const log = await this.findLogForMessage(message);
    const first = Number(message.first);
    const scans = (message.scans as unknown[]).slice(0, scansPerMessage);
    const acceptedCount = log ? await this.ledger.acceptScans(log, first, scans) : 0;
    if (log)
      this.peerScanCounts!.set(
        log.pass.phone,
        Math.max(this.getPeerScanCount(log), Math.min(log.count, first + scans.length - 1)),
      );
    this.send({ kind: 'got', count: log?.count ?? 0 });
    if (acceptedCount > 0) this.transport.onUpdate('scans');
  }

  private handleAcknowledgement({ count }: JsonObject): void {
    if (this.unacknowledgedBatch === null) return;
    const { phone, last } = this.unacknowledgedBatch;
    const peerCount = Math.max(Number(count) || 0, this.peerScanCounts!.get(phone) ?? 0);
    this.peerScanCounts!.set(phone, peerCount);
    if (peerCount < last) this.declinedPhoneIds.add(phone);
    this.unacknowledgedBatch = null;
    this.shareScans();
  }

  private async handleHeads({ heads }: JsonObject): Promise<void> {
    let hasUpdate = false;
    for (const entry of (heads as unknown[]).slice(0, headsPerMessage).filter(isJsonObject)) {
      const log = await this.findLogForMessage(entry);
      if (!log) continue;
      const before = log.head?.time ?? 0;
      await this.ledger.acceptHead(log, entry.head);
      const time = log.head?.time ?? 0;
      if (time > before) this.peerHeadTimes.set(log.pass.phone, time);
      hasUpdate ||= time > before + outOfReachSeconds;
    }
    if (hasUpdate) this.transport.onUpdate('doors');
  }

  /** Returns a phone's ID for use in a message. Adds the phone's pass if it has not been sent yet. */
  private getPhoneFields({ pass: { phone, issued }, signedPass }: PhoneLog): JsonObject {
    const isKnown = this.sentPassTimes.get(phone) === issued;
    this.sentPassTimes.set(phone, issued);
    return isKnown ? { phone } : { phone, pass: signedPass };
  }

  private async findLogForMessage({ phone, pass }: JsonObject): Promise<PhoneLog | undefined> {
    if (pass) await this.ledger.acceptPass(pass);
    return this.ledger.logs.get(phone as string);
  }

  private getPeerScanCount = (log: PhoneLog): number => this.peerScanCounts!.get(log.pass.phone) ?? 0;

  private shouldForward(log: PhoneLog): boolean {
    return log !== this.peerLog && !this.ledger.isRevoked(log.pass.reader);
  }

  /** Returns whether data may be exchanged. Ends the link if the peer's pass has expired or was revoked. */
  private checkPeerAuthorised(): boolean {
    if (this.isHandshakeComplete && !this.ledger.hasValidPass(this.peerLog)) this.end('ended');
    return this.isHandshakeComplete;
  }

  private endAfterError(error: unknown): void {
    console.warn(error);
    this.end(null);
  }

  private end(rejection: LinkRejection | null): void {
    if (this.isEnded) return;
    if (rejection && rejection !== 'refused') this.send({ kind: 'refused' });
    this.isEnded = true;
    this.transport.onEnded(rejection);
  }
}
