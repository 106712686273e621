import {
  decodeBase64Url,
  closeNotifications,
  flushOutbox,
  deleteDeviceRegistration,
  isStorageAvailable,
  usesVapidKey,
  saveDeviceRegistration,
  loadDeviceRegistration,
} from '../shared/push';
import { request, ApiError, requestOrThrow } from '../ui/http';

export { ApiError as PushError } from '../ui/http';

/** The options that a portal page passes to the push client. */
export interface PushOptions {
  /** The base URL of the Actors API. Defaults to the page's origin. */
  readonly base?: string;
  /** A user token from POST /api/users/{id}/tokens. */
  readonly token: string;
  /** The service worker registration. Defaults to the page's active one. */
  readonly worker?: ServiceWorkerRegistration;
}

/** Whether this browser receives push notifications, or why it does not. */
export type PushState = 'on' | 'off' | 'denied' | 'install' | 'unsupported';

/** A browser that is registered for push notifications. `id` is its device ID in the API. */
export interface Subscribed {
  readonly id: string;
}

/** If this browser is subscribed for another user than the current one, its device ID. Otherwise null. */
let otherUsersDeviceId: string | null = null;

/**
 * Returns whether this browser receives notifications for the user whose token was last passed to `update`.
 * `install` means that the site must first be added to the home screen (iOS).
 */
export async function state(): Promise<PushState> {
  if (!('serviceWorker' in navigator) || !('Notification' in window) || !('PushManager' in window)) {
    return /iPhone|iPad/.test(navigator.userAgent) ? 'install' : 'unsupported';
  }
  if (!(await isStorageAvailable())) return 'unsupported';
  if (Notification.permission === 'denied') return 'denied';
  const own = await loadDeviceRegistration();
  return Notification.permission === 'granted' && own && own.id !== otherUsersDeviceId ? 'on' : 'off';
}

/** Subscribes this browser. Call it from a click handler, because the browser prompts for permission. */
export async function subscribe(options: PushOptions): Promise<Subscribed> {
  if ((await Notification.requestPermission()) !== 'granted') {
    throw new ApiError('denied', 'Notification permission was denied.');
  }
  if (!(await isStorageAvailable())) throw new ApiError('unsupported', 'The browser blocks site data.');
  const own = await loadDeviceRegistration();
  if (own && (await fetchDeviceStatus(own.id, options)) !== 'listed') {
    // This browser has a subscription that is not registered for this user. End it first, so that messages
    // meant for the previous user do not arrive.
    await endSubscription(options);
  }
  return registerSubscription(options);
}

/** Renews this user's subscription, or returns undefined if there is none. Call it on every page load. */
export async function update(options: PushOptions): Promise<Subscribed | undefined> {
  otherUsersDeviceId = null;
  const own = await loadDeviceRegistration();
  if (!own || (await state()) !== 'on') return undefined;
  if (parseUserId(own.token) !== parseUserId(options.token)) {
    otherUsersDeviceId = own.id;
    return undefined;
  }
  await flushOutbox();
  const status = await fetchDeviceStatus(own.id, options);
  if (status === 'listed') return registerSubscription(options);
  // The API no longer lists this device. Subscribe again if the subscription expired. Otherwise the user
  // removed this device on purpose, so unsubscribe.
  const subscription = await (await getWorkerRegistration(options)).pushManager.getSubscription();
  if (!subscription || status === 'expired') {
    await subscription?.unsubscribe();
    return registerSubscription(options);
  }
  await endSubscription(options);
  return undefined;
}

/** Unsubscribes this browser. Does nothing if the subscription belongs to a different user. */
export async function unsubscribe(options: Partial<PushOptions> = {}): Promise<void> {
  if (!(await isStorageAvailable())) return;
  const own = await loadDeviceRegistration();
  const belongsToOtherUser =
    own && options.token
      ? parseUserId(own.token) !== parseUserId(options.token)
      : own?.id === otherUsersDeviceId;
  if (!belongsToOtherUser) await endSubscription(options);
}

const getBaseUrl = (options: PushOptions): string => (options.base ?? location.origin).replace(/\/$/, '');

const getWorkerRegistration = async (options: Partial<PushOptions>) =>
  options.worker ?? navigator.serviceWorker.ready;

/**
 * Returns the user ID from a user token. It is the third line of the decoded payload (see UserTokens in
 * api/Notifications).
 */
const parseUserId = (token: string): string | undefined =>
  new TextDecoder().decode(decodeBase64Url(token.slice('usr_'.length, token.indexOf('.')))).split('\n')[2];

async function registerSubscription(options: PushOptions): Promise<Subscribed> {
  const base = getBaseUrl(options);
  const worker = await getWorkerRegistration(options);
  const { publicKey } = await requestOrThrow<{ publicKey: string }>(`${base}/push/public-key`, {
    token: options.token,
  });
  let subscription = await worker.pushManager.getSubscription();
  if (subscription && !usesVapidKey(subscription, publicKey)) {
    await subscription.unsubscribe();
    subscription = null;
  }
  subscription ??= await worker.pushManager.subscribe({
    userVisibleOnly: true,
    applicationServerKey: decodeBase64Url(publicKey),
  });
  const replaces = (await loadDeviceRegistration())?.id ?? null;
  const { device, token } = await requestOrThrow<{ device: Subscribed; token: string }>(
    `${base}/push/subscriptions`,
    {
      token: options.token,
      body: { ...subscription.toJSON(), replaces },
    },
  );
  await saveDeviceRegistration({ base, id: device.id, token, key: publicKey });
  return device;
}

/**
 * Returns `listed` if the device is registered for this user, `expired` if the push service ended its
 * subscription, and otherwise `unknown`.
 */
async function fetchDeviceStatus(
  id: string,
  options: PushOptions,
): Promise<'listed' | 'expired' | 'unknown'> {
  const url = `${getBaseUrl(options)}/push/subscriptions`;
  const { items, expired } = await requestOrThrow<{ items: Subscribed[]; expired?: string[] }>(url, {
    token: options.token,
  });
  if (items.some((device) => device.id === id)) return 'listed';
  return expired?.includes(id) ? 'expired' : 'unknown';
}

async function endSubscription(options: Partial<PushOptions>): Promise<void> {
  const worker = await getWorkerRegistration(options);
  await (await worker.pushManager.getSubscription())?.unsubscribe();
  await closeNotifications(worker);
  const own = await loadDeviceRegistration();
  // Tell the API, but ignore a failure. The API also finds out from the push service when it next sends a
  // message.
  if (own)
    await request(`${own.base}/push/subscriptions/${encodeURIComponent(own.id)}`, {
      method: 'DELETE',
      token: own.token,
    });
  await deleteDeviceRegistration();
}
