import type { ReaderOptions } from 'zxing-wasm/reader';

/** The formats to look for: only QR codes, or also those that other ticket shops use. */
export type CodeSet = 'qr' | 'all';

export function getReaderOptions(codeSet: CodeSet, thorough: boolean): ReaderOptions {
  const common = {
    tryHarder: thorough,
    tryInvert: thorough,
    tryDownscale: thorough,
    // The default mode rewrites control characters and GS1 codes for display, which would change their hash.
    textMode: 'Plain',
  } as const;
  if (codeSet === 'qr') return { ...common, formats: ['QRCode'], tryRotate: false, maxNumberOfSymbols: 2 };
  return {
    ...common,
    formats: ['QRCode', 'Code128', 'EAN8', 'EAN13', 'UPCA', 'PDF417', 'Aztec', 'DataMatrix'],
    tryRotate: true,
    maxNumberOfSymbols: 4,
    // The check digit of a linear code is weak, so require three lines of the image to agree.
    minLineCount: 3,
  };
}
