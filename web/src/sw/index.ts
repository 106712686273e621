import { announceChange, outboxTag, parseReaderPath, skipWaiting } from '../shared/bridge';
import { listReaders, openDatabase } from '../shared/database';
import { hasScansToRelay } from '../shared/relay';
import { syncReader } from '../shared/sync';
import { countPending } from '../shared/tally';
import { listenToPushes, type RoutedInstallEvent, type SyncEvent } from './push';

declare const self: ServiceWorkerGlobalScope;
declare const __PRECACHE__: { readonly version: string; readonly urls: readonly string[] };

const prefix = 'actors-shell-';
const cacheName = prefix + __PRECACHE__.version;

self.addEventListener('install', (event) => {
  // what the server alone answers need not wake the worker first, where the browser can tell that by itself
  void (event as RoutedInstallEvent).addRoutes?.({
    condition: { or: [{ urlPattern: '/pointage/*' }, { urlPattern: '/qrcode/*/read-metadata/*' }] },
    source: 'network',
  });
  event.waitUntil(precache());
});

self.addEventListener('activate', (event) =>
  event.waitUntil(Promise.all([dropOldCaches(), self.clients.claim()])),
);

self.addEventListener('message', (event) => {
  if (event.data === skipWaiting) event.waitUntil(self.skipWaiting());
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== 'GET' || origin !== self.location.origin) return;
  if (request.mode === 'navigate' && parseReaderPath(pathname)) {
    // it opens at once and without a network; what it shows it fetches itself
    event.respondWith(cachedElseNetwork('/reader.html', request));
    // where there is no Background Sync, a started worker is the chance to send what waits
    event.waitUntil(sendPending());
  } else if (request.mode === 'navigate' && pathname === '/') {
    event.respondWith(networkElseCached('/index.html', request));
  } else if (__PRECACHE__.urls.includes(pathname) && !pathname.endsWith('.html')) {
    event.respondWith(cachedElseNetwork(pathname, request));
  }
});

self.addEventListener('sync', ((event: SyncEvent) => {
  if (event.tag === outboxTag) event.waitUntil(sendPending({ failIfPending: true }));
}) as EventListener);

listenToPushes();

/** All or nothing; past the HTTP cache, so that no older file gets into this version. */
async function precache(): Promise<void> {
  const cache = await caches.open(cacheName);
  await cache.addAll(__PRECACHE__.urls.map((url) => new Request(url, { cache: 'no-cache' })));
}

/** Only caches of this prefix are ours to delete. */
async function dropOldCaches(): Promise<void> {
  const old = (await caches.keys()).filter((name) => name.startsWith(prefix) && name !== cacheName);
  await Promise.all(old.map((name) => caches.delete(name)));
}

const cached = async (path: string): Promise<Response | undefined> =>
  (await caches.open(cacheName)).match(path);

const cachedElseNetwork = async (path: string, request: Request): Promise<Response> =>
  (await cached(path)) ?? fetch(request);

async function networkElseCached(path: string, request: Request): Promise<Response> {
  try {
    return await fetch(request);
  } catch (error) {
    const response = await cached(path);
    if (response) return response;
    throw error;
  }
}

/** Sends the outbox of every tallying reader of this device; a rejection has the browser try again later. */
async function sendPending({ failIfPending = false } = {}): Promise<void> {
  const db = await openDatabase();
  let left = 0;
  for (const reader of await listReaders()) {
    if (!reader.tally) continue;
    if ((await countPending(db, reader.uuid)) === 0 && !(await hasScansToRelay(db, reader))) continue;
    const result = await syncReader(db, reader);
    if (result.kind === 'synced') announceChange();
    // what the server refuses is not sent sooner by asking again
    if (result.kind !== 'refused') left += await countPending(db, reader.uuid);
  }
  if (failIfPending && left > 0) throw new Error(`${left} scans wait for the network`);
}
