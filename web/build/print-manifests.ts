import { join } from 'node:path';
import type { Plugin } from 'vite';
import { getAcceptedTypes, allFormats } from '../src/printing/print-page/files/formats.ts';
import { readCatalogs } from './translations/catalog.mjs';
import { getKey } from './translations/extract.mjs';

const repositoryRoot = join(import.meta.dirname, '../..');

/**
 * Emits one web app manifest per language, making the print page installable and a share target. The API adds the
 * organisation's name, colour and icons, and serves it as /print.{language}.webmanifest.
 */
export function printManifests(): Plugin {
  return {
    name: 'actors-print-manifests',
    apply: 'build',
    generateBundle() {
      const english = { language: 'en', translations: new Map<string, string[]>() };
      const catalogs = readCatalogs(repositoryRoot);
      for (const { language, translations } of [english, ...catalogs]) {
        this.emitFile({
          type: 'asset',
          fileName: `manifests/print.${language}.json`,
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
    share_target: {
      // Must match shareTargetPath in src/printing/print-page/storage/share-target.ts.
      action: '/print/share',
      method: 'POST',
      enctype: 'multipart/form-data',
      params: { files: [{ name: 'file', accept: getAcceptedTypes(allFormats) }] },
    },
  };
}
