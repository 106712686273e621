import { load, store, type ReceivedMessage } from '../news/storage';
import { saveTopicIds } from '../news/subscription';
import { getReplacementOptions, parsePushPayload, toHttpUrl } from '../shared/push';

declare const self: ServiceWorkerGlobalScope;

// The worker of the public topics. Subscribers are anonymous, so it does not report what they see or open.
self.addEventListener('install', (event) => event.waitUntil(self.skipWaiting()));
self.addEventListener('push', (event) => event.waitUntil(showMessage(event.data?.text() ?? '')));
self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(subscribeAgain()));
self.addEventListener('notificationclick', (event) => {
  event.notification.close();
  event.waitUntil(openMessage(event.notification.data as ReceivedMessage));
});

/** Displays even an invalid payload, because browsers cancel a subscription whose messages display nothing. */
async function showMessage(text: string): Promise<void> {
  const payload = parsePushPayload(text);
  const message: ReceivedMessage = {
    summary: payload?.summary || self.location.hostname,
    body: payload?.body ?? '',
    url: toHttpUrl(payload?.url ?? null, self.location.origin),
    receivedAt: Date.now(),
  };
  const options = {
    body: message.body,
    ...getReplacementOptions(payload),
    icon: '/brand/icon-192.png',
    lang: payload?.locale ?? '',
    data: message,
  };
  await self.registration.showNotification(message.summary, options);
  await store('message', message);
}

async function openMessage(message: ReceivedMessage): Promise<void> {
  await Promise.all([
    store('message', message),
    self.clients.openWindow(message.url ?? self.registration.scope),
  ]);
}

async function subscribeAgain(): Promise<void> {
  const topicIds = await load('topics');
  if (topicIds?.length) await saveTopicIds(self.registration.pushManager, topicIds);
}
