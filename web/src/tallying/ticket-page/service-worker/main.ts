import { getTicketCacheKey, isTicketGone, ticketAssets, ticketCacheName } from '../ticket-cache';

declare const self: ServiceWorkerGlobalScope;

/** How long an attendee at a crowded entrance waits for the network before the saved ticket is shown. */
const networkTimeoutMs = 3_000;

// The ticket page's service worker, with the scope /ticket/. It lets a ticket reopen without a network.
self.addEventListener('install', (event) => event.waitUntil(self.skipWaiting()));

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== 'GET' || origin !== self.location.origin) return;
  const key = request.mode === 'navigate' ? getTicketCacheKey(request.url) : null;
  if (key !== null) event.respondWith(loadTicket(event, key));
  else if (ticketAssets.includes(pathname)) event.respondWith(loadAsset(event, pathname));
});

/** Prefers the server's answer, because the ticket may have been changed or cancelled. */
async function loadTicket(event: FetchEvent, key: string): Promise<Response> {
  const cache = await caches.open(ticketCacheName);
  const saved = await cache.match(key);
  const fresh = fetch(event.request).then(async (response) => {
    if (isTicketGone(response)) await cache.delete(key);
    else await save(cache, key, response);
    return response;
  });
  if (!saved) return fresh;

  const answer = fresh.then(
    (response) => (response.ok || isTicketGone(response) ? response : saved),
    () => saved,
  );
  // An answer that comes after the timeout still updates or removes the copy.
  event.waitUntil(answer);
  const timeout = new Promise<Response>((resolve) => setTimeout(() => resolve(saved), networkTimeoutMs));
  return Promise.race([answer, timeout]);
}

/** Answers from the cache at once, and refreshes the file for the next visit. */
async function loadAsset(event: FetchEvent, path: string): Promise<Response> {
  const cache = await caches.open(ticketCacheName);
  const saved = await cache.match(path);
  const fresh = fetch(path).then(async (response) => {
    await save(cache, path, response);
    return response;
  });
  if (!saved) return fresh;
  event.waitUntil(fresh.catch(() => {}));
  return saved;
}

async function save(cache: Cache, key: string, response: Response): Promise<void> {
  // Saving fails if the storage is full. The page must still open.
  if (response.ok) await cache.put(key, response.clone()).catch(() => {});
}
