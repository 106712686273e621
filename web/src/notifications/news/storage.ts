// What the page and its service worker share. The worker cannot read `localStorage`, so it is in a cache.
const cacheName = 'actors-news';
const key = '/news/topics';

/** The channel on which the worker tells open pages that a message has arrived. */
export const newsChannel = 'actors-news';

export async function storeTopicIds(topicIds: readonly string[]): Promise<void> {
  try {
    await (await caches.open(cacheName)).put(key, new Response(JSON.stringify(topicIds)));
  } catch {
    // Storage is blocked or full. Notifications arrive without it.
  }
}

export async function loadTopicIds(): Promise<readonly string[] | undefined> {
  try {
    const response = await caches.match(key, { cacheName });
    return (await response?.json()) as string[] | undefined;
  } catch {
    return undefined;
  }
}
