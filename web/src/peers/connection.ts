import { buildSdpAnswer, buildCandidates, extractLinkCode, type LinkCode } from './link-code';

const gatherTimeoutMs = 3_000;
/**
 * How often the other phone's addresses (ICE candidates) are given to the browser again while connecting.
 * Firefox stops trying for good if it gets no candidate for 5 seconds.
 */
const candidateRetryMs = 2_000;

/** A WebRTC data channel to another phone on the same network. It uses no signalling, STUN or TURN server. */
export class Connection {
  /** This phone's connection details. They contain no addresses until `listen` completes. */
  code: LinkCode;
  /** The other phone's connection details, or null until `connectTo` is called. */
  other: LinkCode | null = null;
  private timer = 0;

  private constructor(
    private readonly peer: RTCPeerConnection,
    readonly channel: RTCDataChannel,
    private readonly offer: RTCSessionDescriptionInit,
  ) {
    this.code = extractLinkCode(offer.sdp!);
  }

  /** Creates a connection without opening ports. Call `listen` to add the addresses to its `code`. */
  static async prepare(): Promise<Connection> {
    const peer = new RTCPeerConnection();
    const channel = peer.createDataChannel('gossip', { negotiated: true, id: 0 });
    return new Connection(peer, channel, await peer.createOffer());
  }

  static async createListening(): Promise<Connection> {
    const connection = await Connection.prepare();
    await connection.listen();
    return connection;
  }

  get isConnected(): boolean {
    return this.channel.readyState === 'open' && this.peer.connectionState === 'connected';
  }

  get isClosed(): boolean {
    return this.channel.readyState === 'closed' || this.peer.signalingState === 'closed';
  }

  /** Opens ports on the networks that the phone is currently connected to. */
  async listen(): Promise<void> {
    await this.peer.setLocalDescription(this.offer);
    await new Promise<void>((resolve) => {
      const check = () => this.peer.iceGatheringState === 'complete' && resolve();
      this.peer.onicegatheringstatechange = check;
      // Without a network, Chromium never finishes gathering candidates.
      self.setTimeout(resolve, gatherTimeoutMs);
      check();
    });
    this.code = extractLinkCode(this.peer.localDescription!.sdp);
  }

  /**
   * Connects to the other phone, and keeps retrying while disconnected. Retries are needed because the other phone
   * may be out of range or may scan this phone's pairing code much later.
   */
  async connectTo(other: LinkCode): Promise<void> {
    this.other = other;
    await this.peer.setRemoteDescription({ type: 'answer', sdp: buildSdpAnswer(this.code, other) });
    let round = 0;
    const addCandidates = () => {
      if (this.isClosed) return;
      this.timer = self.setTimeout(addCandidates, candidateRetryMs);
      if (['connected', 'completed'].includes(this.peer.iceConnectionState)) return;
      // Chromium gives up after 15 seconds without a response. Change the candidate IDs to make it try again.
      if (this.peer.connectionState === 'failed') round++;
      // Ignore candidates that this browser rejects.
      for (const candidate of buildCandidates(other, round))
        this.peer.addIceCandidate(candidate).catch(() => {});
    };
    addCandidates();
  }

  close(): void {
    self.clearTimeout(this.timer);
    this.peer.close();
  }
}
