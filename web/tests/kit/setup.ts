import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { afterAll, vi } from 'vitest';

// This module runs before each test file. Files share a worker, so each gets new modules, databases and locks.
vi.resetModules();
globalThis.indexedDB = new IDBFactory();

const held = new Set<string>();

/** A minimal single-threaded fake of Web Locks. A request for a held lock does not wait. */
const locks = {
  async request(name: string, _options: unknown, work: (lock: object | null) => unknown): Promise<unknown> {
    if (held.has(name)) return work(null);
    held.add(name);
    try {
      return await work({ name });
    } finally {
      held.delete(name);
    }
  },
};

Object.defineProperty(globalThis, 'navigator', { value: { onLine: true, locks }, configurable: true });

// Node.js warns when its own `localStorage` is read. The tests that need one supply a fake.
Reflect.deleteProperty(globalThis, 'localStorage');

const realTimers = { setTimeout, setInterval };
const timers: NodeJS.Timeout[] = [];

function recordTimers<T extends typeof setTimeout | typeof setInterval>(start: T): T {
  return new Proxy(start, {
    apply(target, _, parameters: unknown[]) {
      const timer = Reflect.apply(target, globalThis, parameters) as NodeJS.Timeout;
      timers.push(timer);
      return timer;
    },
  });
}

Object.assign(globalThis, { setTimeout: recordTimers(setTimeout), setInterval: recordTimers(setInterval) });

// A timer that outlived its file would use the next file's stubs.
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  Object.assign(globalThis, realTimers);
  for (const timer of timers) clearTimeout(timer);
});
