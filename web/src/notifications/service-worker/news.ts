import languages from 'virtual:catalogs/notifications';
import { loadTopicIds, newsChannel } from '../news/storage';
import { saveTopicIds } from '../news/subscription';
import { getReplacementOptions, parsePushPayload, toHttpUrl, type PushPayload } from '../push/push';
import { createOrderedDisplay } from '../push/push-order';
import { activateBrowserLanguage } from './language';

declare const self: ServiceWorkerGlobalScope;

const loadLanguage = () => activateBrowserLanguage(languages);
const showInOrder = createOrderedDisplay({ isPublic: true, loadLanguage, show: showMessage });

// The worker of the public topics. Subscribers are anonymous, so it does not report what they see or open.
self.addEventListener('install', (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener('push', (event) =>
  event.waitUntil(showInOrder(parsePushPayload(event.data?.text() ?? ''))),
);
self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(subscribeAgain()));
self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(self.clients.openWindow(event.notification.data as string));
});

/** Displays even an invalid payload, because browsers cancel a subscription whose messages display nothing. */
async function showMessage(payload: PushPayload | null): Promise<void> {
  const options = {
    body: payload?.body ?? '',
    ...getReplacementOptions(payload),
    icon: '/brand/icon-192.png',
    timestamp: payload?.timestamp,
    lang: payload?.locale ?? '',
    data: toHttpUrl(payload?.url ?? null, self.location.origin) ?? self.registration.scope,
  };
  await self.registration.showNotification(payload?.summary || self.location.hostname, options);
  new BroadcastChannel(newsChannel).postMessage(null);
}

async function subscribeAgain(): Promise<void> {
  const topicIds = await loadTopicIds();
  if (topicIds?.length) await saveTopicIds(self.registration.pushManager, topicIds);
}
