import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';

/** The fonts of badges and PDF tickets, by package. `FontLibrary` in api/Documents/Pdf lists the same families. */
const families = new Map([
  ['noto-sans', 'NotoSans'],
  ['noto-sans-arabic', 'NotoSansArabic'],
  ['noto-sans-hebrew', 'NotoSansHebrew'],
  ['noto-sans-devanagari', 'NotoSansDevanagari'],
  ['noto-sans-thai', 'NotoSansThai'],
  ['noto-emoji', 'NotoEmoji'],
]);
const weights = ['400Regular', '700Bold'];

/**
 * Copies the fonts and their licences to /fonts/. No page loads them: the API reads them from there, because the pages
 * are all that a container build takes from the npm packages.
 */
export function fonts(): Plugin {
  const require = createRequire(import.meta.url);
  return {
    name: 'fonts',
    apply: 'build',
    generateBundle() {
      for (const [name, family] of families) {
        const root = dirname(require.resolve(`@expo-google-fonts/${name}/package.json`));
        const copy = (from: string, to: string) =>
          this.emitFile({ type: 'asset', fileName: `fonts/${to}`, source: readFileSync(join(root, from)) });
        copy('LICENSE_FONT', `${family}_LICENSE.txt`);
        for (const weight of weights) copy(`${weight}/${family}_${weight}.ttf`, `${family}_${weight}.ttf`);
      }
    },
  };
}
