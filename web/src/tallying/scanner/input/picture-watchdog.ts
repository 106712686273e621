import type { Camera } from '../../../shared/camera/camera';

/** `unknown` means that the watchdog is stopped, or has not seen a frame yet. */
export type PictureState = 'unknown' | 'live' | 'frozen';

// Checks are counted instead of measuring time, so that a busy or suspended page is not taken for a freeze.
const checkIntervalMs = 500;
const checksUntilFrozen = 3;
const checksUntilLost = 6;
const sampleSizePixels = 16;

/**
 * Detects a camera picture that no longer moves. After a call or the lock screen, iOS can leave the track
 * muted or ended, or the video paused. It can also stop the frames without any event.
 */
export class PictureWatchdog {
  private currentState: PictureState = 'unknown';
  private timer: number | null = null;
  private frameCallback: number | null = null;
  private hasFrameCallbackEverFired = false;
  private hasNewFrame = false;
  private missedChecks = 0;
  private lastVideoTime = 0;
  private lastSample: string | null = null;
  private readonly sampleCanvas = document.createElement('canvas');

  /** @param onLost Called when the picture has not come back by itself. The watchdog is then stopped. */
  constructor(
    private readonly video: HTMLVideoElement,
    private readonly camera: Pick<Camera, 'isInterrupted'>,
    private readonly onStateChange: () => void,
    private readonly onLost: () => void,
  ) {
    this.sampleCanvas.width = sampleSizePixels;
    this.sampleCanvas.height = sampleSizePixels;
  }

  get state(): PictureState {
    return this.currentState;
  }

  start(): void {
    this.stop();
    this.missedChecks = 0;
    this.lastSample = null;
    this.timer = self.setInterval(() => this.check(), checkIntervalMs);
    this.watchForFrame();
  }

  stop(): void {
    if (this.timer !== null) self.clearInterval(this.timer);
    this.timer = null;
    this.cancelFrameCallback();
    this.setState('unknown');
  }

  /** Reports that the track has ended. It cannot come back, so there is no need to wait. */
  reportEnded(): void {
    if (this.timer !== null && !document.hidden) this.reportLost();
  }

  private get isStopped(): boolean {
    return this.camera.isInterrupted || this.video.paused;
  }

  private check(): void {
    if (document.hidden) return;
    if (!this.isStopped && this.hasPictureMoved()) {
      this.markLive();
    } else {
      this.missedChecks++;
      if (this.isStopped || this.missedChecks >= checksUntilFrozen) this.setState('frozen');
    }
    if (this.missedChecks >= checksUntilLost) this.reportLost();
    else this.watchForFrame();
  }

  private hasPictureMoved(): boolean {
    if (this.hasNewFrame) {
      this.lastSample = null;
      return true;
    }
    // The video's clock can run on over a frozen picture, so use it only if frame callbacks do not work.
    if (!this.hasFrameCallbackEverFired && this.video.currentTime !== this.lastVideoTime) return true;
    // WebKit can stop the callbacks of a video that still plays. A live camera's pixels are never constant.
    const previousSample = this.lastSample;
    this.lastSample = this.samplePixels();
    return previousSample !== null && previousSample !== this.lastSample;
  }

  private samplePixels(): string | null {
    const context = this.sampleCanvas.getContext('2d', { willReadFrequently: true });
    if (!context || this.video.videoWidth === 0) return null;
    context.drawImage(this.video, 0, 0, sampleSizePixels, sampleSizePixels);
    return context.getImageData(0, 0, sampleSizePixels, sampleSizePixels).data.join();
  }

  private watchForFrame(): void {
    // If the browser refuses to play, the picture stays frozen and the camera is restarted.
    if (this.video.paused) this.video.play().catch(() => {});
    this.hasNewFrame = false;
    this.lastVideoTime = this.video.currentTime;
    this.cancelFrameCallback();
    if (!this.video.requestVideoFrameCallback) return;
    this.frameCallback = this.video.requestVideoFrameCallback(() => {
      this.hasFrameCallbackEverFired = true;
      this.hasNewFrame = true;
      if (!this.isStopped) this.markLive();
    });
  }

  private cancelFrameCallback(): void {
    if (this.frameCallback !== null) this.video.cancelVideoFrameCallback(this.frameCallback);
    this.frameCallback = null;
  }

  private markLive(): void {
    this.missedChecks = 0;
    this.setState('live');
  }

  private reportLost(): void {
    this.stop();
    this.onLost();
  }

  private setState(state: PictureState): void {
    if (state === this.currentState) return;
    this.currentState = state;
    this.onStateChange();
  }
}
