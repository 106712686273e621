import { Camera, CameraError, type CameraErrorKind } from '../camera/camera';
import { createQrDecoder, type QrDecoder } from '../camera/decoder';
import { ScanLoop } from '../camera/scan-loop';

export interface CodeScanner {
  stop(): void;
}

/** The decoder is created once and reused each time the camera opens. */
let decoderPromise: Promise<QrDecoder> | null = null;

/** Starts the camera and reports each code that comes into view until stopped. */
export async function startCodeScanner(
  video: HTMLVideoElement,
  onCode: (text: string) => void,
  onEnded: () => void,
): Promise<CodeScanner | CameraErrorKind> {
  const camera = new Camera(video, onEnded);
  try {
    decoderPromise ??= createQrDecoder();
    const [decoder] = await Promise.all([decoderPromise, camera.start()]);
    const loop = new ScanLoop(video, decoder, onCode);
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
