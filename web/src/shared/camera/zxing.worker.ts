import { prepareZXingModule, readBarcodes } from 'zxing-wasm/reader';
import wasmUrl from 'zxing-wasm/reader/zxing_reader.wasm?url';
import { getReaderOptions, type CodeSet } from './zxing-options';

interface DecodeRequest {
  readonly id: number;
  readonly pixels: ImageData;
  readonly thorough: boolean;
  readonly codeSet: CodeSet;
}

export interface DecodeReply {
  readonly id: number;
  readonly texts: readonly string[];
  readonly error: string | null;
}

// Load the module while the camera starts, so that the first scan does not wait for it.
void prepareZXingModule({ overrides: { locateFile: () => wasmUrl }, fireImmediately: true });

self.addEventListener('message', ({ data }: MessageEvent<DecodeRequest>) => {
  void decode(data).then((reply) => self.postMessage(reply));
});

async function decode({ id, pixels, thorough, codeSet }: DecodeRequest): Promise<DecodeReply> {
  try {
    const results = await readBarcodes(pixels, getReaderOptions(codeSet, thorough));
    const texts = results.filter(({ isValid }) => isValid).map(({ text }) => text);
    return { id, texts, error: null };
  } catch (error) {
    return { id, texts: [], error: String(error) };
  }
}
