import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { getAcceptedTypes, allFormats } from '../src/print/formats.ts';
import { isOfferedIn, readCatalogs } from './translations/catalog.mjs';
import { getKey } from './translations/extract.mjs';

const repositoryRoot = fileURLToPath(new URL('../..', import.meta.url));
const colour = '#0b3f46';

/** Emits one web app manifest per language, making the print page installable and a share target. */
export function printManifests(): Plugin {
  return {
    name: 'actors-print-manifests',
    apply: 'build',
    generateBundle() {
      const english = { language: 'en', translations: new Map<string, string[]>() };
      const catalogs = readCatalogs(repositoryRoot).filter((catalog) => isOfferedIn(catalog, 'print'));
      for (const { language, translations } of [english, ...catalogs]) {
        this.emitFile({
          type: 'asset',
          fileName: `print.${language}.webmanifest`,
          source: JSON.stringify(createManifest(language, getAppName(translations))),
        });
      }
    },
  };
}

function getAppName(translations: ReadonlyMap<string, readonly string[]>): string {
  // The function has this name so that the extractor finds its text.
  const P = (context: string, english: string) =>
    translations.get(getKey({ context, english }))?.[0] ?? english;
  return P('app name', 'Print');
}

function createManifest(language: string, name: string): object {
  return {
    id: '/print',
    lang: language,
    name,
    short_name: name,
    start_url: '/print',
    scope: '/print',
    display: 'standalone',
    background_color: colour,
    theme_color: colour,
    icons: [
      { src: '/icons/icon-192.png', sizes: '192x192', type: 'image/png' },
      { src: '/icons/icon-512.png', sizes: '512x512', type: 'image/png' },
      { src: '/icons/maskable-512.png', sizes: '512x512', type: 'image/png', purpose: 'maskable' },
    ],
    share_target: {
      // Must match shareTargetPath in src/shared/share-target.ts.
      action: '/print/share',
      method: 'POST',
      enctype: 'multipart/form-data',
      params: { files: [{ name: 'file', accept: getAcceptedTypes(allFormats) }] },
    },
  };
}
