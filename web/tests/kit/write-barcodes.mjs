// Encodes barcodes for the browser tests: node write-barcodes.mjs <format> <text> [<format> <text> …]
// Prints one line per barcode: a JSON array with one string per row of modules, in which # is a dark module.
import { readFileSync } from 'node:fs';
import { prepareZXingModule, writeBarcode } from 'zxing-wasm/writer';

// By default, the library downloads its WebAssembly file.
const wasm = readFileSync(new URL(import.meta.resolve('zxing-wasm/writer/zxing_writer.wasm')));
prepareZXingModule({ overrides: { wasmBinary: Uint8Array.from(wasm).buffer } });

const parameters = process.argv.slice(2);
while (parameters.length > 0) {
  const [name, text = ''] = parameters.splice(0, 2);
  const format = /** @type {import('zxing-wasm/writer').WriterOptions['format'] & string} */ (name);
  const { symbol, error } = await writeBarcode(text, { format });
  if (error) throw new Error(`${format}: ${error}`);
  const modules = Array.from(symbol.data, (brightness) => (brightness === 0 ? '#' : ' ')).join('');
  const rows = Array.from({ length: symbol.height }, (_, y) =>
    modules.slice(y * symbol.width, (y + 1) * symbol.width),
  );
  console.log(JSON.stringify(rows));
}
