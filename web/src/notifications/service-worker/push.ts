import languages from 'virtual:catalogs/notifications';
import {
  decodeBase64Url,
  closeOutdatedNotifications,
  flushOutbox,
  getReplacementOptions,
  toHttpUrl,
  loadDeviceRegistration,
  pushSyncTag,
  parsePushPayload,
  reportNotificationStatus,
  reportSubscription,
  type PushPayload,
} from '../push/push';
import { createOrderedDisplay } from '../push/push-order';
import { activateBrowserLanguage } from './language';

declare const self: ServiceWorkerGlobalScope;

// These APIs are missing from some browsers and from TypeScript's built-in types.

export interface RoutedInstallEvent extends ExtendableEvent {
  addRoutes?(route: unknown): Promise<void>;
}

export interface SyncEvent extends ExtendableEvent {
  readonly tag: string;
}

interface BackgroundSyncSupport {
  readonly sync?: { register(tag: string): Promise<void> };
}

/** The part of the push payload that is stored in a notification's `data`. */
type NotificationData = Pick<PushPayload, 'id' | 'url' | 'actions'>;

const loadLanguage = () => activateBrowserLanguage(languages);
const showInOrder = createOrderedDisplay({ isPublic: false, loadLanguage, show: showNotification });
let pushesInProgress = 0;

/** Displays push notifications and reports their status to the API. */
export function listenToPushMessages(): void {
  self.addEventListener('push', (event) => event.waitUntil(onPush(event.data?.text() ?? '')));
  self.addEventListener('notificationclick', (event) => {
    event.notification.close();
    event.waitUntil(onNotificationClick(event.action, event.notification.data as NotificationData | null));
  });
  self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(onSubscriptionChange(event)));
  self.addEventListener('sync', ((event: SyncEvent) => {
    if (event.tag === pushSyncTag) event.waitUntil(flushOutboxOrThrow());
  }) as EventListener);
}

/** Every push must leave a notification visible, so only the last of a burst closes others, and never its own. */
async function onPush(text: string): Promise<void> {
  const payload = parsePushPayload(text);
  pushesInProgress++;
  try {
    await showInOrder(payload);
    if (payload) await retryIfUnsent(reportNotificationStatus(payload.id, 'shown'));
  } finally {
    pushesInProgress--;
  }
  if (pushesInProgress === 0) await closeOutdatedNotifications(self.registration, payload?.id);
}

/**
 * Displays a notification, even if the payload is invalid. Browsers cancel a subscription if its push
 * messages display nothing.
 */
async function showNotification(payload: PushPayload | null): Promise<void> {
  const base = (await loadDeviceRegistration())?.base ?? '';
  const options = {
    body: payload?.body ?? '',
    ...getReplacementOptions(payload),
    icon: toAbsoluteUrl(payload?.icon ?? null) ?? `${base}/brand/icon-192.png`,
    image: toAbsoluteUrl(payload?.image ?? null) ?? undefined,
    timestamp: payload?.timestamp,
    lang: payload?.locale ?? '',
    data: payload satisfies NotificationData | null,
    actions: payload?.actions.map(({ action, title }) => ({ action, title })) ?? [],
  };
  await self.registration.showNotification(payload?.summary || self.location.hostname, options);
}

async function onNotificationClick(action: string, shown: NotificationData | null): Promise<void> {
  if (!shown) return;
  if (action === 'ack' || action === 'forget')
    return retryIfUnsent(reportNotificationStatus(shown.id, action));
  const actionUrl = shown.actions.find((item) => item.action === action)?.url ?? null;
  const url = toAbsoluteUrl(actionUrl ?? shown.url);
  // Opening a notification marks it as read.
  await Promise.all([
    url ? focusOrOpenWindow(url) : undefined,
    retryIfUnsent(reportNotificationStatus(shown.id, 'ack')),
  ]);
}

/** Focuses a window that already shows the URL, or opens a new one. */
async function focusOrOpenWindow(url: string): Promise<void> {
  const pages = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const page = pages.find((candidate) => candidate.url === url);
  if (page) await page.focus();
  else await self.clients.openWindow(url);
}

/**
 * Sends the device's new push subscription to the API. If the browser did not supply a new subscription,
 * creates one first.
 */
async function onSubscriptionChange(event: PushSubscriptionChangeEvent): Promise<void> {
  const device = await loadDeviceRegistration();
  if (!device) return;
  const subscription =
    event.newSubscription ??
    (await self.registration.pushManager.subscribe({
      userVisibleOnly: true,
      applicationServerKey: decodeBase64Url(device.key),
    }));
  await retryIfUnsent(reportSubscription(subscription.toJSON()));
}

/** Waits for a report to the API. If it was not delivered, asks Background Sync to retry it later. */
async function retryIfUnsent(report: Promise<boolean>): Promise<void> {
  if (await report) return;
  try {
    await (self.registration as ServiceWorkerRegistration & BackgroundSyncSupport).sync?.register(
      pushSyncTag,
    );
  } catch {
    // Background Sync is disabled in the browser's settings.
  }
}

async function flushOutboxOrThrow(): Promise<void> {
  if (!(await flushOutbox())) throw new Error('The outbox could not be sent.');
}

const toAbsoluteUrl = (url: string | null): string | null => toHttpUrl(url, self.location.origin);
