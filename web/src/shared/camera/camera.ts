import { localData } from '../browser/site-data';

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

const choiceKey = 'actors.camera';
const choiceLabelKey = 'actors.camera-label';

/** Streams one camera at a time into a video element. The device remembers which one its user has chosen. */
export class Camera {
  private stream: MediaStream | null = null;
  /** Incremented at each stop, so that a stream that opens afterwards is discarded. */
  private generation = 0;

  /** @param usesChoice False on a page without a switch, which always opens the rear camera. */
  constructor(
    private readonly video: HTMLVideoElement,
    private readonly onEnded: () => void,
    private readonly usesChoice = true,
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
      throw new CameraError(getErrorKind(error), error);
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
    // Counting from the chosen camera gets past one that does not open.
    const current = findChosen(cameras)?.deviceId ?? this.track?.getSettings().deviceId;
    const index = cameras.findIndex(({ deviceId }) => deviceId === current);
    const next = cameras[(index + 1) % cameras.length];
    if (next) {
      localData.setItem(choiceKey, next.deviceId);
      localData.setItem(choiceLabelKey, next.label);
    }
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
    const storedId = localData.getItem(choiceKey);
    if (storedId === null || !this.usesChoice) return requestStream(rearCamera);
    try {
      // Before the user has allowed access, the list has neither IDs nor labels.
      const deviceId = findChosen(await this.listCameras())?.deviceId ?? storedId;
      return await requestStream({ deviceId: { exact: deviceId } });
    } catch (error) {
      if (getErrorKind(error) === 'denied') throw error;
      // The chosen camera is unplugged or busy. It stays the choice, because it may return.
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

/** Finds the chosen camera by its ID, or else by its label, because a browser can give it a new ID. */
function findChosen(cameras: readonly MediaDeviceInfo[]): MediaDeviceInfo | undefined {
  return (
    cameras.find(({ deviceId }) => deviceId === localData.getItem(choiceKey)) ??
    cameras.find(({ label }) => label !== '' && label === localData.getItem(choiceLabelKey))
  );
}

function getErrorKind(error: unknown): CameraErrorKind {
  return errorKinds[error instanceof Error ? error.name : ''] ?? 'failed';
}
