import { Camera, CameraError, type CameraErrorKind } from './camera';
import { CodeDeduplicator } from './code-deduplicator';
import { createDecoder } from './decoder';
import { ScanLoop } from './scan-loop';
import type { CodeSet } from './zxing-options';

export interface CodeScanner {
  stop(): void;
}

/** Starts the camera and reports each code that comes into view until stopped. */
export async function startCodeScanner(
  video: HTMLVideoElement,
  onCode: (text: string) => void,
  onEnded: () => void,
  codeSet: CodeSet = 'qr',
): Promise<CodeScanner | CameraErrorKind> {
  const camera = new Camera(video, onEnded, false);
  try {
    const [decoder] = await Promise.all([createDecoder(codeSet), camera.start()]);
    const deduplicator = new CodeDeduplicator();
    const loop = new ScanLoop(video, decoder, (texts) => {
      for (const text of deduplicator.recordFrame(texts, performance.now())) onCode(text);
    });
    loop.start();
    return {
      stop: () => {
        loop.stop();
        camera.stop();
      },
    };
  } catch (error) {
    camera.stop();
    return error instanceof CameraError ? error.kind : 'failed';
  }
}
