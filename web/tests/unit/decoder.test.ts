import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { prepareZXingModule as prepareReader, readBarcodes } from 'zxing-wasm/reader';
import { prepareZXingModule as prepareWriter, writeBarcode, type WriterOptions } from 'zxing-wasm/writer';
import { createDecoder } from '../../src/shared/camera/decoder';
import { getReaderOptions, type CodeSet } from '../../src/shared/camera/zxing-options';

type Format = NonNullable<WriterOptions['format']>;

function loadWasm(part: string) {
  const path = createRequire(import.meta.url).resolve(`zxing-wasm/${part}/zxing_${part}.wasm`);
  return { overrides: { wasmBinary: new Uint8Array(readFileSync(path)).buffer } };
}

prepareReader(loadWasm('reader'));
prepareWriter(loadWasm('writer'));

const side = 800;
const modulePixels = 3;

/** Draws a code a little off the centre of a white frame. */
async function drawFrame(format: Format, text: string, isRotated: boolean): Promise<ImageData> {
  const { symbol } = await writeBarcode(text, { format });
  const width = symbol.width * modulePixels;
  const height = Math.max(symbol.height * modulePixels, symbol.width > 2 * symbol.height ? 120 : 0);
  const data = new Uint8ClampedArray(side * side * 4).fill(255);
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      const row = Math.floor((y * symbol.height) / height);
      const value = symbol.data[row * symbol.width + Math.floor(x / modulePixels)]!;
      const left = x + Math.floor((side - width) / 2) + 10;
      const top = y + Math.floor((side - height) / 2) + 10;
      const offset = 4 * (isRotated ? left * side + (side - top) : top * side + left);
      data.fill(value, offset, offset + 3);
    }
  }
  return { data, width: side, height: side, colorSpace: 'srgb' };
}

const decode = async (frame: ImageData, codeSet: CodeSet) =>
  (await readBarcodes(frame, getReaderOptions(codeSet, true))).map(({ text }) => text);

afterEach(() => vi.unstubAllGlobals());

describe('the WebAssembly decoder', () => {
  it.each<[Format, string, string?]>([
    ['QRCode', 'aB-c_d/é\u001dx'],
    ['Code128', 'aB3-x_Y/9+z'],
    ['EAN8', '96385074'],
    ['EAN13', '4006381333931'],
    ['UPCA', '036000291452', '0036000291452'],
    ['PDF417', 'Ticket|aB3;x'],
    ['Aztec', 'Ticket|aB3;x'],
    ['DataMatrix', 'Ticket\u001daB3;x'],
  ])('reads %s exactly, upright and rotated', async (format, text, expected = text) => {
    for (const isRotated of [false, true])
      expect(await decode(await drawFrame(format, text, isRotated), 'all')).toEqual([expected]);
  });

  it('reads only QR codes unless the event has barcodes', async () => {
    expect(await decode(await drawFrame('Code128', 'aB3-x', false), 'qr')).toEqual([]);
    expect(await decode(await drawFrame('QRCode', 'aB3-x', true), 'qr')).toEqual(['aB3-x']);
  });
});

describe('createDecoder', () => {
  it('uses the native detector only if it reads every format', async () => {
    const startWorker = vi.fn(function () {
      return new EventTarget();
    });
    vi.stubGlobal('Worker', startWorker);
    vi.stubGlobal('document', { createElement: () => ({ getContext() {} }) });
    vi.stubGlobal(
      'BarcodeDetector',
      class {
        static getSupportedFormats = () => Promise.resolve(['qr_code', 'code_128', 'ean_13']);
        detect = () => Promise.resolve([]);
      },
    );
    await createDecoder('qr');
    expect(startWorker).not.toHaveBeenCalled();
    await createDecoder('all');
    await createDecoder('all');
    expect(startWorker).toHaveBeenCalledOnce();
  });
});
