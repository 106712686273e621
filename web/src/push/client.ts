import {
  decodeBase64Url,
  closeNotifications,
  flushOutbox,
  deleteDeviceRegistration,
  isStorageAvailable,
  toSubscriptionBody,
  usesVapidKey,
  saveDeviceRegistration,
  loadDeviceRegistration,
} from '../shared/push';
import { request, ApiError, requestOrThrow, watchForSilence } from '../ui/http';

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

/** `update` sets this to the browser's device ID when it finds that another user subscribed this browser. */
let otherUsersDeviceId: string | null = null;

/**
 * Returns whether this browser receives notifications for the current user. Call `update` first, to say who
 * that user is. The result `install` means that the site must first be added to the home screen (iOS).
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
  await throwIfStorageIsFull();
  if (!(await isStorageAvailable())) throw new ApiError('unsupported', 'The browser blocks site data.');
  const own = await loadDeviceRegistration();
  if (own && (await fetchDeviceStatus(own.id, options)) !== 'listed') {
    // This browser has an old subscription, perhaps another user's. End it first, so that their messages stop
    // arriving here.
    await endSubscription(options);
  }
  return registerSubscription(options);
}

/**
 * Renews this user's subscription. Call it on every page load. Returns undefined if the user is not
 * subscribed in this browser.
 */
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
  // The API no longer lists this device. There are two cases:
  // - The subscription has expired or is gone. Subscribe again.
  // - The subscription is still active, so the user removed this device on purpose. Unsubscribe.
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
  options.worker ?? watchForSilence(navigator.serviceWorker.ready);

/** A full device cannot install the service worker, and `serviceWorker.ready` would then wait forever. */
async function throwIfStorageIsFull(): Promise<void> {
  const name = 'actors-push-probe';
  const probeBytes = 1 << 20;
  try {
    await (await caches.open(name)).put('/probe', new Response(new Uint8Array(probeBytes)));
    await caches.delete(name);
  } catch (error) {
    if (error instanceof DOMException && error.name === 'QuotaExceededError') throw error;
  }
}

/**
 * Reads the user ID from a user token, `usr_<payload>.<signature>`. The ID is the third line of the decoded
 * payload (see UserTokens in api/Notifications).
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
  subscription ??= await watchForSilence(
    worker.pushManager.subscribe({
      userVisibleOnly: true,
      applicationServerKey: decodeBase64Url(publicKey),
    }),
  );
  const replaces = (await loadDeviceRegistration())?.id ?? null;
  const { device, token } = await requestOrThrow<{ device: Subscribed; token: string }>(
    `${base}/push/subscriptions`,
    {
      token: options.token,
      body: { ...toSubscriptionBody(subscription.toJSON()), replaces },
    },
  );
  try {
    await saveDeviceRegistration({ base, id: device.id, token, key: publicKey });
  } catch (error) {
    // The browser cannot remember a new device, so notifications would arrive although it says that they are off.
    if (device.id !== replaces) {
      await request(`${base}/push/subscriptions/${encodeURIComponent(device.id)}`, {
        method: 'DELETE',
        token,
      });
      await subscription.unsubscribe();
    }
    throw error;
  }
  return device;
}

/**
 * Asks the API about a device.
 * - `listed`: it is registered for this user.
 * - `expired`: the push service has ended its subscription.
 * - `unknown`: neither of these.
 */
async function fetchDeviceStatus(
  id: string,
  options: PushOptions,
): Promise<'listed' | 'expired' | 'unknown'> {
  const url = `${getBaseUrl(options)}/push/subscriptions/${encodeURIComponent(id)}`;
  try {
    await requestOrThrow(url, { token: options.token });
    return 'listed';
  } catch (error) {
    // Check the code, not the status: a 404 from a proxy or a disabled module must not end the subscription.
    if (error instanceof ApiError && error.code === 'device_expired') return 'expired';
    if (error instanceof ApiError && error.code === 'device_unknown') return 'unknown';
    throw error;
  }
}

async function endSubscription(options: Partial<PushOptions>): Promise<void> {
  const worker = await getWorkerRegistration(options);
  await (await worker.pushManager.getSubscription())?.unsubscribe();
  await closeNotifications(worker);
  const own = await loadDeviceRegistration();
  // Tell the API to remove the device. If this fails, the API finds out anyway when the push service rejects
  // its next delivery.
  if (own)
    await request(`${own.base}/push/subscriptions/${encodeURIComponent(own.id)}`, {
      method: 'DELETE',
      token: own.token,
    });
  await deleteDeviceRegistration();
}
