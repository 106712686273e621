import { buildSdpAnswer, buildCandidates, extractLinkCode, type LinkCode } from './link-code';

/** The longest wait for the browser to find this phone's IP addresses (ICE candidates). */
const addressLookupTimeoutMs = 3_000;
/**
 * While connecting, give the browser the other phone's addresses again at this interval. Firefox gives up for
 * good if it gets no new address (ICE candidate) for 5 seconds.
 */
const candidateRetryMs = 2_000;

/** A WebRTC data channel to another phone on the same network. It uses no signalling, STUN or TURN server. */
export class Connection {
  /** This phone's connection details. They contain no addresses until `listen` completes. */
  ownCode: LinkCode;
  /** The other phone's connection details, or null until `connectTo` is called. */
  peerCode: LinkCode | null = null;
  private candidateRetryTimer = 0;

  private constructor(
    private readonly rtcConnection: RTCPeerConnection,
    readonly channel: RTCDataChannel,
    private readonly offer: RTCSessionDescriptionInit,
  ) {
    this.ownCode = extractLinkCode(offer.sdp!);
  }

  /** Creates a connection whose `ownCode` has no IP addresses yet. Call `listen` to add them. */
  static async createWithoutListening(): Promise<Connection> {
    const peer = new RTCPeerConnection();
    const channel = peer.createDataChannel('gossip', { negotiated: true, id: 0 });
    return new Connection(peer, channel, await peer.createOffer());
  }

  static async createListening(): Promise<Connection> {
    const connection = await Connection.createWithoutListening();
    await connection.listen();
    return connection;
  }

  get isConnected(): boolean {
    return this.channel.readyState === 'open' && this.rtcConnection.connectionState === 'connected';
  }

  get isClosed(): boolean {
    return this.channel.readyState === 'closed' || this.rtcConnection.signalingState === 'closed';
  }

  /** Gathers ICE candidates on the phone's current networks, and adds their addresses to `ownCode`. */
  async listen(): Promise<void> {
    await this.rtcConnection.setLocalDescription(this.offer);
    await new Promise<void>((resolve) => {
      const check = () => this.rtcConnection.iceGatheringState === 'complete' && resolve();
      this.rtcConnection.onicegatheringstatechange = check;
      // Stop waiting after a timeout. Without a network, Chromium never finishes gathering ICE candidates.
      self.setTimeout(resolve, addressLookupTimeoutMs);
      check();
    });
    this.ownCode = extractLinkCode(this.rtcConnection.localDescription!.sdp);
  }

  /**
   * Connects to the other phone, and keeps retrying while disconnected. The other phone may be out of range,
   * or may not scan this phone's pairing code until much later.
   */
  async connectTo(other: LinkCode): Promise<void> {
    this.peerCode = other;
    await this.rtcConnection.setRemoteDescription({
      type: 'answer',
      sdp: buildSdpAnswer(this.ownCode, other),
    });
    let round = 0;
    const addCandidates = () => {
      if (this.isClosed) return;
      this.candidateRetryTimer = self.setTimeout(addCandidates, candidateRetryMs);
      if (['connected', 'completed'].includes(this.rtcConnection.iceConnectionState)) return;
      // Chromium gives up after 15 seconds without a response. A new `round` changes the candidate IDs, which
      // makes Chromium try again.
      if (this.rtcConnection.connectionState === 'failed') round++;
      // Ignore candidates that this browser rejects.
      for (const candidate of buildCandidates(other, round))
        this.rtcConnection.addIceCandidate(candidate).catch(() => {});
    };
    addCandidates();
  }

  close(): void {
    self.clearTimeout(this.candidateRetryTimer);
    this.rtcConnection.close();
  }
}
