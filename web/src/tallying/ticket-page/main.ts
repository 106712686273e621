// The API renders the ticket page (TicketPage.razor in api/Tallying). This script saves it for offline use, and
// keeps its validity warnings up to date.
import { getTicketCacheKey, ticketAssets, ticketCacheName } from './ticket-cache';
import { getApiTime, request } from '../../shared/network/http';
import './ticket.css';

const warningIntervalMs = 5_000;
const maxFreshAgeMs = 60_000;
const clockTimeoutMs = 3_000;

/** Returns once the ticket can be reopened without a network. */
async function saveTicket(key: string): Promise<void> {
  const registration = await navigator.serviceWorker.register('/ticket-worker.js', { scope: '/ticket/' });
  const cache = await caches.open(ticketCacheName);
  // The service worker saw none of the requests of the first visit.
  await Promise.all([
    ...ticketAssets.map(async (path) => (await cache.match(path)) ?? cache.add(path)),
    savePage(cache, key),
  ]);
  await waitUntilActive(registration);
}

async function savePage(cache: Cache, key: string): Promise<void> {
  if (await cache.match(key)) return;
  const response = await fetch(location.href);
  if (!response.ok) throw new Error(`The ticket page returned ${response.status}.`);
  await cache.put(key, response);
}

/** `navigator.serviceWorker.ready` cannot be used, because it may resolve to the scanner's service worker. */
function waitUntilActive(registration: ServiceWorkerRegistration): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (registration.active) resolve();
    };
    (registration.installing ?? registration.waiting)?.addEventListener('statechange', check);
    check();
  });
}

/** A saved copy or an open tab can be days old, so the ticket may have become valid or expired since. */
function updateValidityWarnings(renderedAt: number): void {
  // Without a network, a device clock that is behind cannot be corrected. The page is not from the future, though.
  const now = Math.max(getApiTime(), renderedAt);
  for (const warning of document.querySelectorAll<HTMLElement>('.validity h2')) {
    warning.hidden = now < Number(warning.dataset.from) || now >= Number(warning.dataset.until);
  }
}

async function followValidity(renderedAt: number): Promise<void> {
  // Either the page is a saved copy, or the device's clock is wrong. Any response has the API's time.
  if (Math.abs(Date.now() - renderedAt) > maxFreshAgeMs)
    await request('/_ticket/ticket.js', { method: 'HEAD', timeoutMs: clockTimeoutMs });
  updateValidityWarnings(renderedAt);
  setInterval(() => updateValidityWarnings(renderedAt), warningIntervalMs);
}

const validity = document.querySelector<HTMLElement>('[data-rendered-at]');
if (validity) void followValidity(Number(validity.dataset.renderedAt));

// Only the page of a valid ticket has this note.
const savedNote = document.getElementById('saved');
const cacheKey = getTicketCacheKey(location.href);
if (savedNote && cacheKey !== null && 'serviceWorker' in navigator) {
  // Saving fails in some private windows. The page then works online only, and does not claim otherwise.
  saveTicket(cacheKey).then(
    () => (savedNote.hidden = false),
    () => {},
  );
}
