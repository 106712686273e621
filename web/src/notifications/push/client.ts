import {
  decodeBase64Url,
  closeNotifications,
  closeOutdatedNotifications,
  flushOutbox,
  deleteDeviceRegistration,
  isStorageAvailable,
  toSubscriptionBody,
  usesVapidKey,
  saveDeviceRegistration,
  loadDeviceRegistration,
} from './push';
import { request, ApiError, requestOrThrow, watchForSilence } from '../../shared/network/http';

export { ApiError as PushError } from '../../shared/network/http';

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
  return withSubscriptionLock(async () => {
    const own = await loadDeviceRegistration();
    if (own && !(await isDeviceListed(own.id, options))) {
      // This browser has an old subscription, perhaps another user's. End it first, so that their messages stop
      // arriving here.
      await endSubscription(options);
    }
    return registerSubscription(options);
  });
}

/**
 * Renews this user's subscription, and closes the notifications that are no longer unread. Call it on every
 * page load. Returns undefined if the user is not subscribed in this browser.
 *
 * A device that was removed, for whatever reason, is off until the user calls `subscribe` again.
 */
export async function update(options: PushOptions): Promise<Subscribed | undefined> {
  otherUsersDeviceId = null;
  if ((await state()) !== 'on') return undefined;
  return withSubscriptionLock(() => renewSubscription(options));
}

/** Unsubscribes this browser. Does nothing if the subscription belongs to a different user. */
export async function unsubscribe(options: Partial<PushOptions> = {}): Promise<void> {
  if (!(await isStorageAvailable())) return;
  await withSubscriptionLock(async () => {
    const own = await loadDeviceRegistration();
    const belongsToOtherUser =
      own && options.token
        ? parseUserId(own.token) !== parseUserId(options.token)
        : own?.id === otherUsersDeviceId;
    if (!belongsToOtherUser) await endSubscription(options);
  });
}

/** Otherwise a page that learns of the old device's removal could end the subscription that replaces it. */
const withSubscriptionLock = <T>(action: () => Promise<T>): Promise<T> =>
  navigator.locks.request('actors-push-subscription', action);

async function renewSubscription(options: PushOptions): Promise<Subscribed | undefined> {
  const own = await loadDeviceRegistration();
  if (!own) return undefined;
  if (parseUserId(own.token) !== parseUserId(options.token)) {
    otherUsersDeviceId = own.id;
    return undefined;
  }
  await flushOutbox();
  const device = (await isDeviceListed(own.id, options)) ? await registerSubscription(options) : undefined;
  // Another ID means that the device was removed between the two requests.
  if (device?.id !== own.id) {
    await endSubscription(options);
    return undefined;
  }
  await closeOutdatedNotifications(await getWorkerRegistration(options));
  return device;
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

/** Asks the API whether a device is still registered for this user. */
async function isDeviceListed(id: string, options: PushOptions): Promise<boolean> {
  const url = `${getBaseUrl(options)}/push/subscriptions/${encodeURIComponent(id)}`;
  try {
    await requestOrThrow(url, { token: options.token });
    return true;
  } catch (error) {
    // Check the code, not the status: a 404 from a proxy or a disabled module must not end the subscription.
    if (error instanceof ApiError && ['device_expired', 'device_unknown'].includes(error.code)) return false;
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
