import { skipWaitingMessage } from '../../shared/browser/service-worker-messages';
import { broadcastDatabaseChange, scanSyncTag, parseReaderPath } from '../../tallying/common/worker-bridge';
import { databaseVersion } from '../../migrations/chain';
import { listReaders, openDatabase, openWithoutUpgrade } from '../../tallying/storage/database';
import { hasScansToRelay } from '../../tallying/peers/relay';
import { syncReader } from '../../tallying/sync/sync';
import { countPending } from '../../tallying/sync/outbox';
import { countOpenQuestions } from '../../tallying/scans/questions';
import {
  listenToPushMessages,
  type RoutedInstallEvent,
  type SyncEvent,
} from '../../notifications/service-worker/push';

declare const self: ServiceWorkerGlobalScope;
declare const __PRECACHE__: { readonly version: string; readonly urls: readonly string[] };

const cacheNamePrefix = 'actors-shell-';
/**
 * The API fills this in (see BrandedPages.cs). When the organisation changes its name, logo or colour, this
 * script changes too, and the browser installs it with new copies of the pages.
 */
const brandVersion = '__BRAND_VERSION__';
/**
 * The API fills this in with the paths of the pages whose module is switched off. They answer 404, which would
 * fail the installation, and the notifications page needs this service worker too.
 */
const hiddenPages = '__HIDDEN_PAGES__';
const cacheName = `${cacheNamePrefix}${__PRECACHE__.version}-${brandVersion}`;
/** The brand's files, at the URLs that build/layout.ts and src/shared/ui/header.html give them. */
const brandUrls = ['theme.css', 'logo.png', 'icon-192.png'].map((file) => `/brand/${file}?v=${brandVersion}`);

self.addEventListener('install', (event) => {
  // Let API requests bypass the service worker, in browsers that support `addRoutes`.
  void (event as RoutedInstallEvent).addRoutes?.({
    condition: { or: [{ urlPattern: '/pointage/*' }, { urlPattern: '/qrcode/*/read-metadata/*' }] },
    source: 'network',
  });
  event.waitUntil(precache());
});

self.addEventListener('activate', (event) =>
  event.waitUntil(Promise.all([dropOldCaches(), self.clients.claim().then(reloadOutdatedScanners)])),
);

self.addEventListener('message', (event) => {
  if (event.data === skipWaitingMessage) event.waitUntil(self.skipWaiting());
});

self.addEventListener('fetch', (event) => {
  const { request } = event;
  const { origin, pathname, search } = new URL(request.url);
  if (request.method !== 'GET' || origin !== self.location.origin) return;
  if (request.mode === 'navigate' && parseReaderPath(pathname)) {
    // Serve the page from the cache, so that it opens immediately and offline.
    event.respondWith(cacheFirst('/reader.html', request));
    // Some browsers lack Background Sync, so also upload waiting scans whenever a reader page opens.
    event.waitUntil(sendUnsentScans());
  } else if (request.mode === 'navigate' && /^\/scanner-check\/?$/.test(pathname)) {
    event.respondWith(cacheFirst('/scanner-check.html', request));
  } else if (request.mode === 'navigate' && pathname === '/') {
    event.respondWith(networkFirst('/index.html', request));
  } else if (__PRECACHE__.urls.includes(pathname) && !pathname.endsWith('.html')) {
    event.respondWith(cacheFirst(pathname, request));
  } else if (brandUrls.includes(pathname + search)) {
    event.respondWith(cacheFirst(pathname + search, request));
  }
});

self.addEventListener('sync', ((event: SyncEvent) => {
  if (event.tag === scanSyncTag) event.waitUntil(sendUnsentScans({ failIfPending: true }));
}) as EventListener);

listenToPushMessages();

/**
 * Downloads all of the app's files into this version's cache. `no-cache` prevents the browser's HTTP cache
 * from supplying a file from an older version.
 */
async function precache(): Promise<void> {
  const cache = await caches.open(cacheName);
  const urls = [...__PRECACHE__.urls.filter((url) => !hiddenPages.includes(url)), ...brandUrls];
  await cache.addAll(urls.map((url) => new Request(url, { cache: 'no-cache' })));
}

/** Deletes the caches of older versions of the app. Other caches stay. */
async function dropOldCaches(): Promise<void> {
  const old = (await caches.keys()).filter((name) => name.startsWith(cacheNamePrefix) && name !== cacheName);
  await Promise.all(old.map((name) => caches.delete(name)));
}

/**
 * Reloads the open scanner pages if the database is about to be upgraded. A page that stayed open in another tab could
 * go on writing values in the form that the upgrade has converted.
 */
async function reloadOutdatedScanners(): Promise<void> {
  const db = await openWithoutUpgrade();
  db?.close();
  if (!db || db.version >= databaseVersion) return;
  for (const client of await self.clients.matchAll({ type: 'window' })) {
    // Do not wait for it, because a navigation waits for the end of the activation.
    if (parseReaderPath(new URL(client.url).pathname)) client.navigate(client.url).catch(console.warn);
  }
}

const getCachedResponse = async (path: string): Promise<Response | undefined> =>
  (await caches.open(cacheName)).match(path);

const cacheFirst = async (path: string, request: Request): Promise<Response> =>
  (await getCachedResponse(path)) ?? fetch(request);

async function networkFirst(path: string, request: Request): Promise<Response> {
  try {
    return await fetch(request);
  } catch (error) {
    const response = await getCachedResponse(path);
    if (response) return response;
    throw error;
  }
}

/**
 * Uploads the waiting scans of every reader on this device.
 * @param options With `failIfPending`, throws if scans are still waiting. Background Sync then tries again.
 */
async function sendUnsentScans({ failIfPending = false } = {}): Promise<void> {
  const db = await openDatabase();
  // An open question counts as unsent, because a later sync may have to withdraw it.
  const countUnsent = async (reader: string) =>
    (await countPending(db, reader)) + (await countOpenQuestions(db, reader));
  let unsentCount = 0;
  for (const reader of await listReaders()) {
    if (!reader.tally) continue;
    if ((await countUnsent(reader.uuid)) === 0 && !(await hasScansToRelay(db, reader))) continue;
    const result = await syncReader(db, reader);
    if (result.kind === 'synced') broadcastDatabaseChange();
    // Do not count the scans of a reader that the API rejects. A retry would fail too.
    if (result.kind !== 'refused') unsentCount += await countUnsent(reader.uuid);
  }
  if (failIfPending && unsentCount > 0) throw new Error(`${unsentCount} scans are still unsent.`);
}
