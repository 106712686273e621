import type { Decoder } from './decoder';

/** The pace of decoding in browsers whose `requestVideoFrameCallback` is missing or never fires. */
const fallbackFrameIntervalMs = 100;
/** How long to wait for a `requestVideoFrameCallback` that has worked so far. */
const frameCallbackTimeoutMs = 500;
const framesPerThoroughPass = 3;

/**
 * How frames are prepared. Two out of three are scaled down to `quickPixels` (longest side), so that they
 * decode quickly. The third is decoded thoroughly at `thoroughPixels`, to find small or blurred codes.
 * Linear codes need more pixels for their thin bars. They also need the blank margin at both ends, so
 * `cropFactor` includes a little more than the user sees.
 */
const framing = {
  qr: { quickPixels: 720, thoroughPixels: 1080, cropFactor: 1 },
  all: { quickPixels: 960, thoroughPixels: 1920, cropFactor: 1.2 },
} as const;

/** Decodes video frames continuously, one at a time. */
export class ScanLoop {
  private readonly quickCanvas = document.createElement('canvas');
  private readonly thoroughCanvas = document.createElement('canvas');
  private frameCount = 0;
  private isFrameCallbackWorking = true;
  /** Incremented at each start and stop, so that frames from an earlier run are discarded. */
  private generation = 0;

  constructor(
    private readonly video: HTMLVideoElement,
    public decoder: Decoder,
    private readonly onFrame: (texts: readonly string[]) => void,
  ) {}

  start(): void {
    this.scheduleNextFrame(++this.generation);
  }

  stop(): void {
    this.generation++;
  }

  private scheduleNextFrame(generation: number): void {
    if (!this.video.requestVideoFrameCallback) {
      self.setTimeout(() => void this.processFrame(generation), fallbackFrameIntervalMs);
      return;
    }
    const run = (isFromFrameCallback: boolean) => {
      self.clearTimeout(timer);
      this.video.cancelVideoFrameCallback(callback);
      this.isFrameCallbackWorking = isFromFrameCallback;
      void this.processFrame(generation);
    };
    const timeoutMs = this.isFrameCallbackWorking ? frameCallbackTimeoutMs : fallbackFrameIntervalMs;
    const timer = self.setTimeout(() => run(false), timeoutMs);
    const callback = this.video.requestVideoFrameCallback(() => run(true));
  }

  private async processFrame(generation: number): Promise<void> {
    if (generation !== this.generation) return;
    try {
      const isThorough = this.frameCount++ % framesPerThoroughPass === framesPerThoroughPass - 1;
      const canvas = isThorough ? this.thoroughCanvas : this.quickCanvas;
      const { quickPixels, thoroughPixels, cropFactor } = framing[this.decoder.codeSet];
      const isDrawn = this.drawFrame(canvas, isThorough ? thoroughPixels : quickPixels, cropFactor);
      const texts = isDrawn ? await this.decoder.decode(canvas, isThorough) : [];
      if (generation !== this.generation) return;
      this.onFrame(texts);
    } catch (error) {
      console.warn(error);
    }
    if (generation === this.generation) this.scheduleNextFrame(generation);
  }

  /** Draws the visible part of the video, scaled down to at most `maxSide` pixels. */
  private drawFrame(canvas: HTMLCanvasElement, maxSide: number, cropFactor: number): boolean {
    const { videoWidth, videoHeight, clientWidth, clientHeight } = this.video;
    if (videoWidth === 0 || videoHeight === 0) return false;
    // Decode only the part that the user sees, by cropping the frame as CSS `object-fit: cover` does.
    const coverScale = Math.max(clientWidth / videoWidth, clientHeight / videoHeight);
    const isSized = clientWidth > 0 && clientHeight > 0;
    const cropWidth = isSized ? Math.min(videoWidth, (cropFactor * clientWidth) / coverScale) : videoWidth;
    const cropHeight = isSized
      ? Math.min(videoHeight, (cropFactor * clientHeight) / coverScale)
      : videoHeight;
    const [x, y] = [(videoWidth - cropWidth) / 2, (videoHeight - cropHeight) / 2];
    const scale = Math.min(1, maxSide / Math.max(cropWidth, cropHeight));
    const width = Math.round(cropWidth * scale);
    const height = Math.round(cropHeight * scale);
    if (canvas.width !== width || canvas.height !== height) {
      canvas.width = width;
      canvas.height = height;
    }
    const context = canvas.getContext('2d', { willReadFrequently: true });
    context?.drawImage(this.video, x, y, cropWidth, cropHeight, 0, 0, width, height);
    return context !== null;
  }
}
