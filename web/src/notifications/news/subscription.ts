import { decodeBase64Url, toSubscriptionBody, usesVapidKey } from '../push/push';
import { ApiError, request, requestOrThrow, watchForSilence } from '../../shared/network/http';
import { storeTopicIds } from './storage';

export interface NewsMessage {
  readonly sentAt: string;
  readonly topicId: string | null;
  readonly topicName: string | null;
  readonly origin: string;
  readonly summary: string;
  readonly body: string;
  readonly url: string | null;
  readonly urgent: boolean;
}

export interface SubscribedTopics {
  /** Newest first. */
  readonly messages: readonly NewsMessage[];
  readonly topicIds: readonly string[];
}

const path = '/push/topic-subscription';

/** Returns this browser's topics, or null if messages cannot reach it. */
export async function fetchSubscribed(push: PushManager): Promise<SubscribedTopics | null> {
  const subscription = await push.getSubscription();
  if (!subscription || !usesVapidKey(subscription, await fetchPublicKey())) return null;
  try {
    return await requestOrThrow<SubscribedTopics>(`${path}/lookup`, {
      body: toKey(subscription),
      isPoll: true,
    });
  } catch (error) {
    if (error instanceof ApiError && error.code === 'subscription_unknown') return null;
    throw error;
  }
}

/**
 * Closes the notifications whose messages the page no longer lists, such as withdrawn ones. They are matched by
 * their time, so nothing is closed in a browser that does not report it, or while the API does not answer.
 */
export async function closeUnlistedNotifications(worker: ServiceWorkerRegistration): Promise<void> {
  // List them first, because one that arrives after the API's answer is missing from that answer.
  const displayed: readonly (Notification & { timestamp?: number })[] = await worker.getNotifications();
  const subscribed =
    displayed.length > 0 ? await fetchSubscribed(worker.pushManager).catch(() => null) : null;
  if (!subscribed) return;
  const times = subscribed.messages.map(({ sentAt }) => Date.parse(sentAt));
  for (const notification of displayed) {
    if (notification.timestamp && !times.includes(notification.timestamp)) notification.close();
  }
}

/** Applies the boxes that were ticked or unticked in a form to the topics that are stored now. */
export function mergeTopicIds(
  shown: readonly string[],
  chosen: readonly string[],
  stored: readonly string[],
): string[] {
  const added = chosen.filter((id) => !shown.includes(id));
  const kept = stored.filter((id) => chosen.includes(id) || !shown.includes(id));
  return [...new Set([...kept, ...added])];
}

/**
 * Subscribes this browser or changes its topics. Returns those of the topics that still exist.
 * @param shown The stored topics that the form showed, if any. Another tab may have changed them since.
 */
export async function saveTopicIds(
  push: PushManager,
  chosen: readonly string[],
  shown?: readonly string[],
): Promise<SubscribedTopics> {
  const stored = await fetchSubscribed(push);
  const topicIds = stored && shown ? mergeTopicIds(shown, chosen, stored.topicIds) : chosen;
  // A subscription that the API does not know may have ended at the push service, so it is not reused.
  if (stored === null) await endSubscription(push);
  const subscription = await watchForSilence(
    push.subscribe({
      userVisibleOnly: true,
      applicationServerKey: decodeBase64Url(await fetchPublicKey()),
    }),
  );
  const saved = await requestOrThrow<SubscribedTopics>(path, {
    method: 'PUT',
    body: { subscription: toSubscriptionBody(subscription.toJSON()), topicIds },
  });
  await storeTopicIds(saved.topicIds);
  return saved;
}

export async function unsubscribe(push: PushManager): Promise<void> {
  await storeTopicIds([]);
  await endSubscription(push);
}

async function endSubscription(push: PushManager): Promise<void> {
  const subscription = await push.getSubscription();
  if (!subscription) return;
  // If this request fails, the API deletes the device when the push service rejects its next message.
  await request(`${path}/remove`, { body: toKey(subscription) });
  await subscription.unsubscribe();
}

const fetchPublicKey = async (): Promise<string> =>
  (await requestOrThrow<{ publicKey: string }>('/push/public-key', { isPoll: true })).publicKey;

const toKey = (subscription: PushSubscription) => ({
  endpoint: subscription.endpoint,
  auth: subscription.toJSON().keys?.['auth'],
});
