import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';

const folder = 'tests/unit';

/** A module mock lasts as long as its worker, so each of these files needs a worker of its own. */
const filesWithMocks = readdirSync(join(import.meta.dirname, folder))
  .filter((name) => name.endsWith('.test.ts'))
  .map((name) => `${folder}/${name}`)
  .filter((file) => /vi\.(mock|doMock)\(/.test(readFileSync(join(import.meta.dirname, file), 'utf8')));

export default defineConfig({
  test: {
    setupFiles: ['tests/kit/setup.ts'],
    testTimeout: 60_000,
    expect: { requireAssertions: true },
    // A thread starts faster than a process.
    pool: 'threads',
    // The default leaves one core idle, which is half of a two-core machine.
    maxWorkers: '100%',
    // Node.js loads these modules itself, so their parsed catalogs outlive the reset between test files.
    server: { deps: { external: [/\/build\/translations\//] } },
    projects: [
      // Starting a worker takes longer than most files. The setup file resets what a file can leave behind.
      {
        extends: true,
        test: {
          name: 'shared',
          include: [`${folder}/**/*.test.ts`],
          exclude: filesWithMocks,
          isolate: false,
        },
      },
      { extends: true, test: { name: 'with mocks', include: filesWithMocks } },
    ],
  },
});
