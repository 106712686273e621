import { join, resolve } from 'node:path';
import { build, type LibraryOptions, type Plugin } from 'vite';
import { buildTarget } from './browsers.ts';
import { pageCatalogs } from './catalogs.ts';
import { precacheManifest } from './precache.ts';

interface StandaloneScript {
  readonly folder: string;
  readonly file: string;
  readonly lib: LibraryOptions;
}

/** Service workers are classic scripts, because not every browser supports module workers. */
const scripts: readonly StandaloneScript[] = [
  {
    folder: '_console',
    file: 'console.js',
    lib: {
      entry: 'src/platform/console/main.ts',
      formats: ['iife'],
      name: 'staffConsole',
      cssFileName: 'console',
    },
  },
  // Portals on other sites load these two.
  { folder: 'push', file: 'client.js', lib: { entry: 'src/notifications/push/client.ts', formats: ['es'] } },
  {
    folder: 'push',
    file: 'sw.js',
    lib: { entry: 'src/notifications/service-worker/portal.ts', formats: ['iife'], name: 'actorsPush' },
  },
  {
    folder: '.',
    file: 'news-worker.js',
    lib: { entry: 'src/notifications/service-worker/news.ts', formats: ['iife'], name: 'sw' },
  },
  {
    folder: '.',
    file: 'print-worker.js',
    lib: { entry: 'src/printing/print-page/service-worker/main.ts', formats: ['iife'], name: 'sw' },
  },
  {
    folder: '.',
    file: 'join.js',
    lib: { entry: 'src/meetings/confirmation.ts', formats: ['iife'], name: 'join' },
  },
  {
    folder: '_ticket',
    file: 'ticket.js',
    lib: {
      entry: 'src/tallying/ticket-page/main.ts',
      formats: ['iife'],
      name: 'ticket',
      cssFileName: 'ticket',
    },
  },
  {
    folder: '.',
    file: 'ticket-worker.js',
    lib: { entry: 'src/tallying/ticket-page/service-worker/main.ts', formats: ['iife'], name: 'sw' },
  },
  // Last, because Actors.Web.proj takes this file as proof of a complete build.
  {
    folder: '.',
    file: 'sw.js',
    lib: { entry: 'src/site/service-worker/main.ts', formats: ['iife'], name: 'sw' },
  },
];

/** After the pages, bundles the scripts that need a fixed URL and can share no chunk with them. */
export function standaloneScripts(): Plugin {
  let outDir = '';
  return {
    name: 'standalone-scripts',
    apply: 'build',
    configResolved(config) {
      outDir = resolve(config.root, config.build.outDir);
    },
    writeBundle: {
      order: 'post',
      sequential: true,
      async handler() {
        const precache = JSON.stringify(precacheManifest(outDir));
        for (const { folder, file, lib } of scripts) {
          await build({
            configFile: false,
            logLevel: 'warn',
            publicDir: false,
            plugins: [pageCatalogs()],
            define: { __PRECACHE__: precache },
            build: {
              outDir: join(outDir, folder),
              emptyOutDir: false,
              target: buildTarget,
              cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
              reportCompressedSize: false,
              lib: { ...lib, fileName: () => file },
            },
          });
        }
      },
    },
  };
}
