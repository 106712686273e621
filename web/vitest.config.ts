import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    include: ['tests/unit/**/*.test.ts'],
    setupFiles: ['tests/kit/setup.ts'],
    testTimeout: 60_000,
    expect: { requireAssertions: true },
    // Each file still gets a fresh worker, but a thread starts faster than a process.
    pool: 'threads',
    // The default leaves one core idle, which is half of a two-core machine.
    maxWorkers: '100%',
  },
});
