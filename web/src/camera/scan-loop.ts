import type { Decoder } from './decoder';

const retryMs = 100;
const absenceMs = 1_000;
const absentFrames = 3;

/**
 * The longest side, in pixels, of the image in a quick decoding pass. Two frames in three get a quick pass.
 */
const quickSide = 720;
/** The longest side, in pixels, of the image in a thorough pass, which finds small or blurred codes. */
const thoroughSide = 1080;
const thoroughEvery = 3;

/** Decodes video frames continuously, one at a time. */
export class ScanLoop {
  private readonly quick = document.createElement('canvas');
  private readonly thorough = document.createElement('canvas');
  private frames = 0;
  private presence = new Presence();
  private generation = 0;

  constructor(
    private readonly video: HTMLVideoElement,
    private readonly decoder: Decoder,
    private readonly onCode: (text: string) => void,
  ) {}

  start(): void {
    this.presence = new Presence();
    this.schedule(++this.generation);
  }

  stop(): void {
    this.generation++;
  }

  private schedule(generation: number): void {
    const run = () => void this.frame(generation);
    if ('requestVideoFrameCallback' in this.video) this.video.requestVideoFrameCallback(run);
    else self.setTimeout(run, retryMs);
  }

  private async frame(generation: number): Promise<void> {
    if (generation !== this.generation) return;
    try {
      const isThorough = this.frames++ % thoroughEvery === thoroughEvery - 1;
      const canvas = isThorough ? this.thorough : this.quick;
      const isDrawn = this.draw(canvas, isThorough ? thoroughSide : quickSide);
      const texts = isDrawn ? await this.decoder.decode(canvas, isThorough) : [];
      if (generation !== this.generation) return;
      for (const text of this.presence.observe(texts, performance.now())) this.onCode(text);
    } catch (error) {
      // Skip a frame that fails to decode.
      console.warn(error);
    }
    if (generation === this.generation) this.schedule(generation);
  }

  /** Draws the visible part of the video, scaled down to at most `maxSide` pixels. */
  private draw(canvas: HTMLCanvasElement, maxSide: number): boolean {
    const { videoWidth, videoHeight, clientWidth, clientHeight } = this.video;
    if (videoWidth === 0 || videoHeight === 0) return false;
    // Decode only the part that the user sees, by cropping the frame as CSS `object-fit: cover` does.
    const cover = Math.max(clientWidth / videoWidth, clientHeight / videoHeight);
    const isSized = clientWidth > 0 && clientHeight > 0;
    const cropWidth = isSized ? Math.min(videoWidth, clientWidth / cover) : videoWidth;
    const cropHeight = isSized ? Math.min(videoHeight, clientHeight / cover) : videoHeight;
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
export class Presence {
  private readonly inView = new Map<string, { seenAt: number; absences: number }>();

  /** Records the codes of one frame and returns those that just came into view. */
  observe(texts: readonly string[], nowMs: number): string[] {
    for (const [text, state] of this.inView) {
      if (texts.includes(text)) continue;
      state.absences++;
      // Forget a code only after it has been missing for 3 frames and at least 1 second. Otherwise, one
      // blurred frame would make the same code count as a new scan.
      if (state.absences >= absentFrames && nowMs - state.seenAt >= absenceMs) this.inView.delete(text);
    }
    return texts.filter((text) => {
      const isNew = !this.inView.has(text);
      this.inView.set(text, { seenAt: nowMs, absences: 0 });
      return isNew;
    });
  }
}
