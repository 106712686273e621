import 'fake-indexeddb/auto';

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
