import type { DecodeReply } from './zxing.worker';

/** Decodes the QR codes in a video frame. */
export interface QrDecoder {
  /** Returns the decoded texts. A thorough pass finds more codes but takes several times as long. */
  decode(frame: HTMLCanvasElement, thorough: boolean): Promise<string[]>;
}

interface NativeDetector {
  new (options: { formats: readonly string[] }): {
    detect(source: CanvasImageSource): Promise<readonly { readonly rawValue: string }[]>;
  };
  getSupportedFormats(): Promise<readonly string[]>;
}

/** Returns the browser's BarcodeDetector if it can read QR codes, otherwise the WebAssembly decoder. */
export async function createQrDecoder(): Promise<QrDecoder> {
  return (await createNativeDecoder()) ?? createZxingDecoder();
}

async function createNativeDecoder(): Promise<QrDecoder | null> {
  const { BarcodeDetector } = globalThis as { BarcodeDetector?: NativeDetector };
  if (!BarcodeDetector) return null;
  try {
    if (!(await BarcodeDetector.getSupportedFormats()).includes('qr_code')) return null;
    const detector = new BarcodeDetector({ formats: ['qr_code'] });
    // Try the detector on a blank image. Some browsers claim to support QR codes but throw on the first
    // frame.
    const probe = document.createElement('canvas');
    probe.width = probe.height = 32;
    probe.getContext('2d');
    await detector.detect(probe);
    return { decode: async (frame) => (await detector.detect(frame)).map(({ rawValue }) => rawValue) };
  } catch {
    return null;
  }
}

/** Creates a decoder that runs in a worker, so that the video stays smooth. */
function createZxingDecoder(): QrDecoder {
  const worker = new Worker(new URL('./zxing.worker.ts', import.meta.url), { type: 'module' });
  const pendingRequests = new Map<
    number,
    { resolve: (texts: string[]) => void; reject: (error: Error) => void }
  >();
  let lastId = 0;

  worker.addEventListener('message', ({ data }: MessageEvent<DecodeReply>) => {
    const call = pendingRequests.get(data.id);
    pendingRequests.delete(data.id);
    if (data.error === null) call?.resolve([...data.texts]);
    else call?.reject(new Error(data.error));
  });
  worker.addEventListener('error', () => {
    for (const call of pendingRequests.values()) call.reject(new Error('the decoder stopped'));
    pendingRequests.clear();
  });

  return {
    decode(frame, thorough) {
      const pixels = frame
        .getContext('2d', { willReadFrequently: true })!
        .getImageData(0, 0, frame.width, frame.height);
      return new Promise((resolve, reject) => {
        const id = ++lastId;
        pendingRequests.set(id, { resolve, reject });
        worker.postMessage({ id, pixels, thorough }, [pixels.data.buffer]);
      });
    },
  };
}
