import { answerOf, candidatesOf, codeOfDescription, type LinkCode } from './code';

const gatherMs = 3_000;
/** Firefox gives up for good 5 seconds after the last address that it was told. */
const knockMs = 2_000;

/** One WebRTC data channel to another phone of the same network; no server of any kind takes part. */
export class Connection {
  /** This side's; it has addresses once it listens. */
  code: LinkCode;
  /** The other side's, once it was met. */
  other: LinkCode | null = null;
  private timer = 0;

  private constructor(
    private readonly peer: RTCPeerConnection,
    readonly channel: RTCDataChannel,
    private readonly offer: RTCSessionDescriptionInit,
  ) {
    this.code = codeOfDescription(offer.sdp!);
  }

  /** No port is open yet, but the rest of its code is known and stays. */
  static async prepare(): Promise<Connection> {
    const peer = new RTCPeerConnection();
    const channel = peer.createDataChannel('gossip', { negotiated: true, id: 0 });
    return new Connection(peer, channel, await peer.createOffer());
  }

  static async listening(): Promise<Connection> {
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

  /** Opens its ports in the networks that this phone is in now. */
  async listen(): Promise<void> {
    await this.peer.setLocalDescription(this.offer);
    await new Promise<void>((resolve) => {
      const check = () => this.peer.iceGatheringState === 'complete' && resolve();
      this.peer.onicegatheringstatechange = check;
      // without any network Chromium never ends
      self.setTimeout(resolve, gatherMs);
      check();
    });
    this.code = codeOfDescription(this.peer.localDescription!.sdp);
  }

  /** Tries the other's addresses again and again while it is not connected: the other may scan much later, or be out of reach. */
  async meet(other: LinkCode): Promise<void> {
    this.other = other;
    await this.peer.setRemoteDescription({ type: 'answer', sdp: answerOf(this.code, other) });
    let round = 0;
    const knock = () => {
      if (this.isClosed) return;
      this.timer = self.setTimeout(knock, knockMs);
      if (['connected', 'completed'].includes(this.peer.iceConnectionState)) return;
      // Chromium says so after 15 seconds without an answer, and goes on when it is told a new candidate
      if (this.peer.connectionState === 'failed') round++;
      // an address that this browser does not take is one less to try
      for (const candidate of candidatesOf(other, round))
        this.peer.addIceCandidate(candidate).catch(() => {});
    };
    knock();
  }

  close(): void {
    self.clearTimeout(this.timer);
    this.peer.close();
  }
}
