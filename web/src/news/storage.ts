/** What the page and its service worker share. The worker cannot read `localStorage`, so it is in a cache. */
interface Stored {
  topics: readonly string[];
  message: ReceivedMessage;
}

export interface ReceivedMessage {
  readonly summary: string;
  readonly body: string;
  readonly url: string | null;
  readonly receivedAt: number;
}

const cacheName = 'actors-news';

export async function store<K extends keyof Stored>(key: K, value: Stored[K]): Promise<void> {
  try {
    await (await caches.open(cacheName)).put(`/news/${key}`, new Response(JSON.stringify(value)));
  } catch {
    // Storage is blocked or full. Notifications arrive without it.
  }
}

export async function load<K extends keyof Stored>(key: K): Promise<Stored[K] | undefined> {
  try {
    const response = await caches.match(`/news/${key}`, { cacheName });
    return (await response?.json()) as Stored[K] | undefined;
  } catch {
    return undefined;
  }
}
