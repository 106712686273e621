import type { Plugin } from 'vite';
import { acceptedTypes, allFormats } from '../src/print/formats.ts';

const names = { ru: 'Печать', fr: 'Impression', en: 'Print' };
const colour = '#0b3f46';

/** Emits one web app manifest per language, making the print page installable and a share target. */
export function printManifests(): Plugin {
  return {
    name: 'actors-print-manifests',
    apply: 'build',
    generateBundle() {
      for (const [language, name] of Object.entries(names)) {
        this.emitFile({
          type: 'asset',
          fileName: `print.${language}.webmanifest`,
          source: JSON.stringify(manifest(language, name)),
        });
      }
    },
  };
}

function manifest(language: string, name: string): object {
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
      // Must match sharePath in src/shared/shared-files.ts.
      action: '/print/share',
      method: 'POST',
      enctype: 'multipart/form-data',
      params: { files: [{ name: 'file', accept: acceptedTypes(allFormats) }] },
    },
  };
}
