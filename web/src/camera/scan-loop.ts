import type { QrDecoder } from './decoder';

const fallbackFrameIntervalMs = 100;
const minAbsenceMs = 1_000;
const minAbsentFrames = 3;

/** Two out of three frames are scaled down to this size (longest side), so that they decode quickly. */
const quickPassSizePixels = 720;
/** Every third frame is decoded thoroughly at this larger size, to find small or blurred codes. */
const thoroughPassSizePixels = 1080;
const framesPerThoroughPass = 3;

/** Decodes video frames continuously, one at a time. */
export class ScanLoop {
  private readonly quickCanvas = document.createElement('canvas');
  private readonly thoroughCanvas = document.createElement('canvas');
  private frameCount = 0;
  private deduplicator = new CodeDeduplicator();
  /** Incremented at each start and stop, so that frames from an earlier run are discarded. */
  private generation = 0;

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly decoder: QrDecoder,
    private readonly onCode: (text: string) => void,
  ) {}

  start(): void {
    this.deduplicator = new CodeDeduplicator();
    this.scheduleNextFrame(++this.generation);
  }

  stop(): void {
    this.generation++;
  }

  private scheduleNextFrame(generation: number): void {
    const run = () => void this.processFrame(generation);
    if ('requestVideoFrameCallback' in this.video) this.video.requestVideoFrameCallback(run);
    else self.setTimeout(run, fallbackFrameIntervalMs);
  }

  private async processFrame(generation: number): Promise<void> {
    if (generation !== this.generation) return;
    try {
      const isThorough = this.frameCount++ % framesPerThoroughPass === framesPerThoroughPass - 1;
      const canvas = isThorough ? this.thoroughCanvas : this.quickCanvas;
      const isDrawn = this.drawFrame(canvas, isThorough ? thoroughPassSizePixels : quickPassSizePixels);
      const texts = isDrawn ? await this.decoder.decode(canvas, isThorough) : [];
      if (generation !== this.generation) return;
      for (const text of this.deduplicator.recordFrame(texts, performance.now())) this.onCode(text);
    } catch (error) {
      console.warn(error);
    }
    if (generation === this.generation) this.scheduleNextFrame(generation);
  }

  /** Draws the visible part of the video, scaled down to at most `maxSide` pixels. */
  private drawFrame(canvas: HTMLCanvasElement, maxSide: number): boolean {
    const { videoWidth, videoHeight, clientWidth, clientHeight } = this.video;
    if (videoWidth === 0 || videoHeight === 0) return false;
    // Decode only the part that the user sees, by cropping the frame as CSS `object-fit: cover` does.
    const coverScale = Math.max(clientWidth / videoWidth, clientHeight / videoHeight);
    const isSized = clientWidth > 0 && clientHeight > 0;
    const cropWidth = isSized ? Math.min(videoWidth, clientWidth / coverScale) : videoWidth;
    const cropHeight = isSized ? Math.min(videoHeight, clientHeight / coverScale) : videoHeight;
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

/** Deduplicates QR codes across video frames. A code is reported again only after it has left the view. */
export class CodeDeduplicator {
  private readonly visibleCodes = new Map<string, { seenAt: number; missedFrames: number }>();

  /** Records the codes of one frame and returns those that just came into view. */
  recordFrame(texts: readonly string[], nowMs: number): string[] {
    for (const [text, state] of this.visibleCodes) {
      if (texts.includes(text)) continue;
      state.missedFrames++;
      // Forget a code only after it has been missing for 3 frames and at least 1 second. Otherwise, one
      // blurred frame would make the same code count as a new scan.
      if (state.missedFrames >= minAbsentFrames && nowMs - state.seenAt >= minAbsenceMs)
        this.visibleCodes.delete(text);
    }
    return texts.filter((text) => {
      const isNew = !this.visibleCodes.has(text);
      this.visibleCodes.set(text, { seenAt: nowMs, missedFrames: 0 });
      return isNew;
    });
  }
}
