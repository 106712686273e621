import type { CodeSet } from './zxing-options';
import type { DecodeReply } from './zxing.worker';

/** Decodes the codes in a video frame. */
export interface Decoder {
  readonly codeSet: CodeSet;
  /** Returns the decoded texts. A thorough pass finds more codes but takes several times as long. */
  decode(frame: HTMLCanvasElement, thorough: boolean): Promise<string[]>;
}

interface NativeDetector {
  new (options: { formats: readonly string[] }): {
    detect(source: CanvasImageSource): Promise<readonly { readonly rawValue: string }[]>;
  };
  getSupportedFormats(): Promise<readonly string[]>;
}

type DecodeInWorker = (frame: HTMLCanvasElement, thorough: boolean, codeSet: CodeSet) => Promise<string[]>;

let sharedWorker: DecodeInWorker | null = null;

const nativeFormats: Readonly<Record<CodeSet, readonly string[]>> = {
  qr: ['qr_code'],
  all: ['qr_code', 'code_128', 'ean_8', 'ean_13', 'upc_a', 'pdf417', 'aztec', 'data_matrix'],
};

/** Returns the browser's BarcodeDetector if it reads every format of the set, otherwise the WebAssembly one. */
export async function createDecoder(codeSet: CodeSet): Promise<Decoder> {
  const native = await createNativeDecoder(codeSet);
  if (native) return native;
  sharedWorker ??= startWorker();
  const decodeInWorker = sharedWorker;
  return { codeSet, decode: (frame, thorough) => decodeInWorker(frame, thorough, codeSet) };
}

async function createNativeDecoder(codeSet: CodeSet): Promise<Decoder | null> {
  const { BarcodeDetector } = globalThis as { BarcodeDetector?: NativeDetector };
  if (!BarcodeDetector) return null;
  try {
    const formats = nativeFormats[codeSet];
    const supported = await BarcodeDetector.getSupportedFormats();
    if (!formats.every((format) => supported.includes(format))) return null;
    const detector = new BarcodeDetector({ formats });
    // Try the detector on a blank image. Some browsers claim to support a format but throw on the first
    // frame.
    const probe = document.createElement('canvas');
    probe.width = probe.height = 32;
    probe.getContext('2d');
    await detector.detect(probe);
    return {
      codeSet,
      decode: async (frame) => (await detector.detect(frame)).map(({ rawValue }) => rawValue),
    };
  } catch {
    return null;
  }
}

/** Starts the WebAssembly decoder in a worker, so that the video stays smooth. */
function startWorker(): DecodeInWorker {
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
    // Let the next `createDecoder` start a new worker.
    sharedWorker = null;
    for (const call of pendingRequests.values()) call.reject(new Error('the decoder stopped'));
    pendingRequests.clear();
  });

  return (frame, thorough, codeSet) => {
    const pixels = frame
      .getContext('2d', { willReadFrequently: true })!
      .getImageData(0, 0, frame.width, frame.height);
    return new Promise((resolve, reject) => {
      const id = ++lastId;
      pendingRequests.set(id, { resolve, reject });
      worker.postMessage({ id, pixels, thorough, codeSet }, [pixels.data.buffer]);
    });
  };
}
