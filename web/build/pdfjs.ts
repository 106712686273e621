import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';

/** Resources that pdf.js loads on demand: character maps, standard fonts and image decoders. */
const folders = ['cmaps', 'standard_fonts', 'wasm'];

/**
 * - The licences are in the release's notices.
 * - QuickJS runs the scripts in PDFs, which the pages never do.
 * - Liberation Sans 1 is under the GPL, which licences.mjs does not allow. pdf.js asks for it only on a device
 *   that has no font like Helvetica, and then falls back to the device's sans-serif font.
 */
const omitted = /^(LICENSE|quickjs|Liberation)/;

/** Copies the pdf.js resources to /pdfjs/, so that they are served from this origin. */
export function pdfjs(): Plugin {
  const root = dirname(createRequire(import.meta.url).resolve('pdfjs-dist/package.json'));
  return {
    name: 'pdfjs',
    apply: 'build',
    generateBundle() {
      for (const folder of folders) {
        for (const name of readdirSync(join(root, folder))) {
          if (omitted.test(name)) continue;
          const source = readFileSync(join(root, folder, name));
          this.emitFile({ type: 'asset', fileName: `pdfjs/${folder}/${name}`, source });
        }
      }
    },
  };
}
