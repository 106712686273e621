import { defineConfig } from 'vite';

/** The script and the style sheet of the console, under names that its Razor pages can know. */
export default defineConfig({
  publicDir: false,
  build: {
    outDir: '../api/wwwroot/_console',
    emptyOutDir: false,
    target: 'es2022',
    cssTarget: ['chrome123', 'firefox120', 'safari17.5'],
    lib: {
      entry: 'src/console/main.ts',
      name: 'staffConsole',
      formats: ['iife'],
      fileName: () => 'console.js',
      cssFileName: 'console',
    },
  },
});
