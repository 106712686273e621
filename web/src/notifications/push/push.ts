import { openDB, type DBSchema, type IDBPDatabase } from 'idb';

/** This browser's registration with the API as a device that receives push notifications. */
export interface DeviceRegistration {
  /** The API's base URL, without a trailing slash. */
  readonly base: string;
  readonly id: string;
  /** The bearer token for this device's requests. It is valid for as long as the device is registered. */
  readonly token: string;
  /** The VAPID public key used for the subscription. */
  readonly key: string;
}

/** A POST request in the outbox, the IndexedDB store where requests wait to be sent to the API. */
interface OutboxRequest {
  readonly path: string;
  readonly body: string | null;
}

interface PushSchema extends DBSchema {
  device: { key: 'own'; value: DeviceRegistration };
  outbox: { key: number; value: OutboxRequest };
}

/** The Background Sync tag for sending the push outbox when the network returns. */
export const pushSyncTag = 'actors-push';

const maxOutboxSize = 500;
const requestTimeoutMs = 10_000;
let databasePromise: Promise<IDBPDatabase<PushSchema>> | null = null;

/** Opens the push database, which this origin's pages and service worker share. */
export async function openPushDatabase(): Promise<IDBPDatabase<PushSchema>> {
  databasePromise ??= openDB<PushSchema>('actors-push', 1, {
    upgrade(database) {
      database.createObjectStore('device');
      database.createObjectStore('outbox', { autoIncrement: true });
    },
    terminated() {
      databasePromise = null;
    },
  }).catch((error: unknown) => {
    databasePromise = null;
    throw error;
  });
  return databasePromise;
}

/** Returns whether IndexedDB works. It does not if the browser blocks site data. */
export const isStorageAvailable = (): Promise<boolean> => openPushDatabase().then(Boolean, () => false);

export const loadDeviceRegistration = async (): Promise<DeviceRegistration | undefined> =>
  (await isStorageAvailable()) ? (await openPushDatabase()).get('device', 'own') : undefined;

export async function saveDeviceRegistration(device: DeviceRegistration): Promise<void> {
  await (await openPushDatabase()).put('device', device, 'own');
}

/** Deletes the device registration and clears the outbox. */
export async function deleteDeviceRegistration(): Promise<void> {
  const transaction = (await openPushDatabase()).transaction(['device', 'outbox'], 'readwrite');
  await Promise.all([
    transaction.objectStore('device').clear(),
    transaction.objectStore('outbox').clear(),
    transaction.done,
  ]);
}

/**
 * Tells the API that a notification was shown, read (`ack`) or deleted (`forget`). The request goes through
 * the outbox. Returns false if a retry is needed.
 */
export const reportNotificationStatus = (id: string, verb: 'shown' | 'ack' | 'forget'): Promise<boolean> =>
  enqueueAndFlush({ path: `/push/notifications/${encodeURIComponent(id)}/${verb}`, body: null });

/** Selects the standard members of a subscription. The API would refuse any that a browser adds. */
export const toSubscriptionBody = ({ endpoint, expirationTime, keys }: PushSubscriptionJSON) => ({
  endpoint,
  expirationTime,
  keys,
});

/** Sends this device's new push subscription to the API. Returns false if a retry is needed. */
export const reportSubscription = (subscription: PushSubscriptionJSON): Promise<boolean> =>
  enqueueAndFlush({ path: '/push/subscriptions', body: JSON.stringify(toSubscriptionBody(subscription)) });

async function enqueueAndFlush(next: OutboxRequest): Promise<boolean> {
  await addToOutbox(next);
  return flushOutbox();
}

/** Adds a request to the outbox. If the outbox is full, drops its oldest requests. */
export async function addToOutbox(next: OutboxRequest): Promise<void> {
  const transaction = (await openPushDatabase()).transaction('outbox', 'readwrite');
  await transaction.store.add(next);
  const keys = await transaction.store.getAllKeys();
  await Promise.all(keys.slice(0, -maxOutboxSize).map((key) => transaction.store.delete(key)));
  await transaction.done;
}

/**
 * Sends the requests in the outbox, oldest first. Returns false if a retry is needed. A Web Lock prevents
 * pages and the service worker from sending concurrently.
 */
export async function flushOutbox(): Promise<boolean> {
  return navigator.locks.request('actors-push-outbox', async () => {
    const device = await loadDeviceRegistration();
    const database = await openPushDatabase();
    for (const key of await database.getAllKeys('outbox')) {
      const next = await database.get('outbox', key);
      if (!next || !device) break;
      const status = await postOutboxRequest(device, next);
      if (status === 401) {
        // The device is no longer registered, so the API would reject the rest of the outbox too.
        await deleteDeviceRegistration();
        return true;
      }
      if (status === 0 || status >= 500 || [408, 425, 429].includes(status)) return false;
      await database.delete('outbox', key);
    }
    return true;
  });
}

/** Sends one request and returns its HTTP status, or 0 if there was no response. */
async function postOutboxRequest(
  { base, token }: DeviceRegistration,
  { path, body }: OutboxRequest,
): Promise<number> {
  const headers = {
    Authorization: `Bearer ${token}`,
    ...(body === null ? {} : { 'Content-Type': 'application/json' }),
  };
  try {
    const signal = AbortSignal.timeout(requestTimeoutMs);
    return (await fetch(base + path, { method: 'POST', headers, body, signal })).status;
  } catch {
    return 0;
  }
}

/** Closes all notifications that Actors has displayed. */
export async function closeNotifications(worker: ServiceWorkerRegistration): Promise<void> {
  for (const { notification } of await listNotifications(worker)) notification.close();
}

/**
 * Closes the notifications that were read, dismissed, replaced or withdrawn, or have expired. It closes none
 * if the API does not answer.
 * @param keptId A notification that stays in any case.
 */
export async function closeOutdatedNotifications(
  worker: ServiceWorkerRegistration,
  keptId?: string,
): Promise<void> {
  // List them first, because one that arrives after the API's answer is missing from that answer.
  const displayed = (await listNotifications(worker)).filter(({ id }) => id !== keptId);
  const unreadIds = displayed.length > 0 ? await fetchUnreadIds() : null;
  if (!unreadIds) return;
  for (const { id, notification } of displayed) if (!unreadIds.includes(id)) notification.close();
}

/** Leaves out the notifications that a portal displays itself through the same worker. */
async function listNotifications(worker: ServiceWorkerRegistration) {
  return (await worker.getNotifications()).flatMap((notification) => {
    const data: unknown = notification.data;
    const isFromActors = isObject(data) && 'url' in data && Array.isArray(data.actions);
    return isFromActors && typeof data.id === 'string' ? [{ id: data.id, notification }] : [];
  });
}

async function fetchUnreadIds(): Promise<readonly string[] | null> {
  const device = await loadDeviceRegistration();
  if (!device) return null;
  try {
    const response = await fetch(`${device.base}/push/notifications/unread`, {
      headers: { Authorization: `Bearer ${device.token}` },
      signal: AbortSignal.timeout(requestTimeoutMs),
    });
    return response.ok ? ((await response.json()) as { items: string[] }).items : null;
  } catch {
    return null;
  }
}

export const decodeBase64Url = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (character) => character.charCodeAt(0));

/** Returns whether a subscription was created with this VAPID public key. */
export function usesVapidKey(subscription: PushSubscription, key: string): boolean {
  const subscriptionKey = subscription.options.applicationServerKey;
  return subscriptionKey !== null && new Uint8Array(subscriptionKey).join() === decodeBase64Url(key).join();
}

/** The payload of a push message. */
export type PushPayload = NonNullable<ReturnType<typeof parsePushPayload>>;

/** Parses a push payload. Returns null if it is not an Actors notification. */
export function parsePushPayload(text: string) {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return null;
  }
  if (!isObject(json)) return null;
  const id = asString(json.id);
  if (id === '') return null;
  const actions: readonly unknown[] = Array.isArray(json.actions) ? json.actions : [];
  return {
    id,
    tag: asString(json.tag) || id,
    /** When the message was sent. Pushes can arrive late and out of order. */
    timestamp: typeof json.timestamp === 'number' ? json.timestamp : undefined,
    /** When the message stops being relevant, as an ISO time. */
    validTo: asString(json.validTo) || undefined,
    /** The public topic, or null for any other audience. */
    topicId: asString(json.topicId) || null,
    /** Whether the worker shows the message again, to put it on top of an older one. */
    isRepeated: false,
    summary: asString(json.summary),
    body: asString(json.body),
    url: asString(json.url) || null,
    icon: asString(json.icon) || null,
    image: asString(json.image) || null,
    locale: asString(json.locale),
    actions: actions
      .filter(isObject)
      .map(({ action, title, url }) => ({
        action: asString(action),
        title: asString(title),
        url: asString(url) || null,
      }))
      .filter(({ action, title }) => action !== '' && title !== ''),
  };
}

/**
 * Decides which notification a push replaces. Copies of one message replace each other silently, even if
 * they reach this origin both through a portal and through public topics. A message with a topic alerts again.
 */
export function getReplacementOptions(payload: PushPayload | null): { tag: string; renotify: boolean } {
  if (payload === null) return { tag: 'actors', renotify: false };
  // A recipient's notification ID is the message ID, a dot and a hash.
  const messageId = payload.id.replace(/\..*/, '');
  if (payload.tag !== payload.id && payload.tag !== messageId) return { tag: payload.tag, renotify: true };
  return { tag: messageId, renotify: payload.isRepeated };
}

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const asString = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Resolves a URL against `base`. Returns null unless it is HTTP or HTTPS. */
export function toHttpUrl(url: string | null, base: string): string | null {
  if (url === null) return null;
  try {
    const { protocol, href } = new URL(url, base);
    return protocol === 'https:' || protocol === 'http:' ? href : null;
  } catch {
    return null;
  }
}
