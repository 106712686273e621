export type CameraErrorKind = 'denied' | 'missing' | 'busy' | 'failed';

export class CameraError extends Error {
  constructor(
    readonly kind: CameraErrorKind,
    cause: unknown,
  ) {
    super(cause instanceof Error ? cause.message : String(cause), { cause });
  }
}

const errorKinds: Readonly<Record<string, CameraErrorKind>> = {
  NotAllowedError: 'denied',
  SecurityError: 'denied',
  NotFoundError: 'missing',
  OverconstrainedError: 'missing',
  NotReadableError: 'busy',
  AbortError: 'busy',
};

/** `play` never settles if the camera delivers no frame, as during a video call. */
const maxFirstFrameWaitMs = 5_000;

/** Streams one camera at a time into a video element. */
export class Camera {
  private stream: MediaStream | null = null;
  private deviceId: string | null = null;
  /** Incremented at each stop, so that a stream that opens afterwards is discarded. */
  private generation = 0;

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly onEnded: () => void,
  ) {}

  get isOn(): boolean {
    return this.stream !== null;
  }

  /** Whether the system has taken the camera away. iOS mutes it during calls and on the lock screen. */
  get isInterrupted(): boolean {
    return this.track === undefined || this.track.muted || this.track.readyState === 'ended';
  }

  /** Whether the torch can be controlled. This depends on both the browser and the camera. */
  get hasTorch(): boolean {
    const capabilities = this.track?.getCapabilities?.() as { torch?: boolean } | undefined;
    return capabilities?.torch === true;
  }

  async start(): Promise<void> {
    this.stop();
    const { generation } = this;
    try {
      const stream = await this.openStream();
      if (generation !== this.generation) {
        for (const track of stream.getTracks()) track.stop();
        return;
      }
      this.stream = stream;
      this.video.srcObject = this.stream;
      this.track?.addEventListener('ended', this.onEnded);
      const timeout = new Promise((resolve) => setTimeout(resolve, maxFirstFrameWaitMs));
      await Promise.race([this.video.play(), timeout]);
    } catch (error) {
      if (generation !== this.generation) return;
      this.stop();
      throw new CameraError(errorKinds[error instanceof Error ? error.name : ''] ?? 'failed', error);
    }
  }

  stop(): void {
    this.generation++;
    for (const track of this.stream?.getTracks() ?? []) {
      track.removeEventListener('ended', this.onEnded);
      track.stop();
    }
    this.stream = null;
    this.video.srcObject = null;
  }

  async canSwitch(): Promise<boolean> {
    return (await this.listCameras()).length > 1;
  }

  /** Switches to the device's next camera. */
  async switchToNext(): Promise<void> {
    const cameras = await this.listCameras();
    const current = this.track?.getSettings().deviceId;
    const index = cameras.findIndex(({ deviceId }) => deviceId === current);
    this.deviceId = cameras[(index + 1) % cameras.length]?.deviceId ?? null;
    await this.start();
  }

  async setTorch(on: boolean): Promise<void> {
    await this.track?.applyConstraints({ advanced: [{ torch: on } as MediaTrackConstraintSet] });
  }

  private async openStream(): Promise<MediaStream> {
    const size = { width: { ideal: 1280 }, height: { ideal: 1280 } };
    const requestStream = (constraints: MediaTrackConstraints) =>
      navigator.mediaDevices.getUserMedia({ video: { ...constraints, ...size }, audio: false });
    const rearCamera = { facingMode: { ideal: 'environment' } };
    if (this.deviceId === null) return requestStream(rearCamera);
    try {
      return await requestStream({ deviceId: { exact: this.deviceId } });
    } catch (error) {
      // If the selected camera was unplugged, fall back to any other.
      if (!(error instanceof Error) || !['OverconstrainedError', 'NotFoundError'].includes(error.name))
        throw error;
      this.deviceId = null;
      return requestStream(rearCamera);
    }
  }

  private get track(): MediaStreamTrack | undefined {
    return this.stream?.getVideoTracks()[0];
  }

  private async listCameras(): Promise<MediaDeviceInfo[]> {
    return (await navigator.mediaDevices.enumerateDevices()).filter(({ kind }) => kind === 'videoinput');
  }
}
