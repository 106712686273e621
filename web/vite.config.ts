import { defineConfig } from 'vite';
import { buildTarget, oldBrowserMessage } from './build/browsers.ts';
import { pageCatalogs } from './build/catalogs.ts';
import { fonts } from './build/fonts.ts';
import { icons } from './build/icons.ts';
import { layout } from './build/layout.ts';
import { pdfjs } from './build/pdfjs.ts';
import { printManifests } from './build/print-manifests.ts';
import { standaloneScripts } from './build/standalone-scripts.ts';
import { ticketIcons } from './build/ticket-icons.ts';

export default defineConfig({
  base: '/',
  publicDir: false,
  plugins: [
    layout(),
    oldBrowserMessage(),
    pageCatalogs(),
    icons(),
    pdfjs(),
    fonts(),
    printManifests(),
    ticketIcons(),
    standaloneScripts(),
  ],
  build: {
    outDir: '../api/wwwroot',
    emptyOutDir: true,
    target: buildTarget,
    // The content security policy forbids data: URLs for scripts, styles and fonts.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rollupOptions: {
      input: {
        home: 'index.html',
        reader: 'reader.html',
        'scanner-check': 'scanner-check.html',
        print: 'print.html',
        terminal: 'terminal.html',
        meeting: 'meeting.html',
        news: 'news.html',
        notifications: 'notifications.html',
        permit: 'permit.html',
        event: 'src/tallying/event-page/event.css',
      },
      output: {
        // Nearly every page needs these small modules, and they compress much better as one file.
        codeSplitting: {
          groups: [
            {
              name: 'common',
              test: /preload-helper|src[\\/]shared[\\/](i18n[\\/]|\w+[\\/](hex|dom|http|site-data)\.ts)/,
            },
          ],
        },
        // The API renders the pages that link to this style sheet, so it needs a fixed URL.
        assetFileNames: ({ names }) =>
          names.includes('event.css') ? '_ticket/event.css' : 'assets/[name]-[hash][extname]',
      },
    },
  },
  worker: { format: 'es' },
});
