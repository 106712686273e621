import {
  bytesOf,
  closeNotifications,
  flush,
  forgetDevice,
  hasStorage,
  isMadeWith,
  keepDevice,
  ownDevice,
} from '../shared/push';
import { ask, AskError, need } from '../ui/ask';

export { AskError as PushError } from '../ui/ask';

/** What a portal's page gives. */
export interface PushOptions {
  /** The address of this service; the page's own when left out. */
  readonly base?: string;
  /** A token of the user, from POST /api/users/{id}/tokens. */
  readonly token: string;
  /** The page's service worker; the one that is in charge when left out. */
  readonly worker?: ServiceWorkerRegistration;
}

/** Whether this browser is told of anything, or why not. */
export type PushState = 'on' | 'off' | 'denied' | 'install' | 'unsupported';

/** A browser that is subscribed. */
export interface Subscribed {
  readonly id: string;
}

/** The device of this browser, if `update` found that it is another user's. */
let foreignDevice: string | null = null;

/** How this browser stands for the user of the last `update`. On iPhones a site has to be on the home screen first. */
export async function state(): Promise<PushState> {
  if (!('serviceWorker' in navigator) || !('Notification' in window) || !('PushManager' in window)) {
    return /iPhone|iPad/.test(navigator.userAgent) ? 'install' : 'unsupported';
  }
  if (!(await hasStorage())) return 'unsupported';
  if (Notification.permission === 'denied') return 'denied';
  const own = await ownDevice();
  return Notification.permission === 'granted' && own && own.id !== foreignDevice ? 'on' : 'off';
}

/** Subscribes this browser; to be called from a click, for the browser asks the person. */
export async function subscribe(options: PushOptions): Promise<Subscribed> {
  if ((await Notification.requestPermission()) !== 'granted') {
    throw new AskError('denied', 'The person, or the browser for him, said no.');
  }
  if (!(await hasStorage())) throw new AskError('unsupported', 'The browser blocks site data.');
  const own = await ownDevice();
  if (own && (await statusOf(own.id, options)) !== 'listed') {
    // a new endpoint, so that nothing that is on its way to the former owner arrives
    await endSubscription(options);
  }
  return renew(options);
}

/** To be called at each opening of a page: renews the subscription that this user asked for here. Undefined without one. */
export async function update(options: PushOptions): Promise<Subscribed | undefined> {
  foreignDevice = null;
  const own = await ownDevice();
  if (!own || (await state()) !== 'on') return undefined;
  if (userOf(own.token) !== userOf(options.token)) {
    foreignDevice = own.id;
    return undefined;
  }
  await flush();
  const status = await statusOf(own.id, options);
  if (status === 'listed') return renew(options);
  // a subscription that expired is renewed; one that its user removed from elsewhere is not
  const subscription = await (await workerOf(options)).pushManager.getSubscription();
  if (!subscription || status === 'expired') {
    await subscription?.unsubscribe();
    return renew(options);
  }
  await endSubscription(options);
  return undefined;
}

/** Ends the subscription of this browser, unless it is another user's. */
export async function unsubscribe(options: Partial<PushOptions> = {}): Promise<void> {
  if (!(await hasStorage())) return;
  const own = await ownDevice();
  const isForeign =
    own && options.token ? userOf(own.token) !== userOf(options.token) : own?.id === foreignDevice;
  if (!isForeign) await endSubscription(options);
}

const baseOf = (options: PushOptions): string => (options.base ?? location.origin).replace(/\/$/, '');

const workerOf = async (options: Partial<PushOptions>) => options.worker ?? navigator.serviceWorker.ready;

/** The third line of a token's claims; see UserTokens in api/Notifications. */
const userOf = (token: string): string | undefined =>
  new TextDecoder().decode(bytesOf(token.slice('usr_'.length, token.indexOf('.')))).split('\n')[2];

async function renew(options: PushOptions): Promise<Subscribed> {
  const base = baseOf(options);
  const worker = await workerOf(options);
  const { publicKey } = await need<{ publicKey: string }>(`${base}/push/public-key`, {
    token: options.token,
  });
  let subscription = await worker.pushManager.getSubscription();
  if (subscription && !isMadeWith(subscription, publicKey)) {
    await subscription.unsubscribe();
    subscription = null;
  }
  subscription ??= await worker.pushManager.subscribe({
    userVisibleOnly: true,
    applicationServerKey: bytesOf(publicKey),
  });
  const replaces = (await ownDevice())?.id ?? null;
  const { device, token } = await need<{ device: Subscribed; token: string }>(`${base}/push/subscriptions`, {
    token: options.token,
    body: { ...subscription.toJSON(), replaces },
  });
  await keepDevice({ base, id: device.id, token, key: publicKey });
  return device;
}

/** Whether a device is one of this user's, or was until its push service dropped it. */
async function statusOf(id: string, options: PushOptions): Promise<'listed' | 'expired' | 'unknown'> {
  const url = `${baseOf(options)}/push/subscriptions`;
  const { items, expired } = await need<{ items: Subscribed[]; expired?: string[] }>(url, {
    token: options.token,
  });
  if (items.some((device) => device.id === id)) return 'listed';
  return expired?.includes(id) ? 'expired' : 'unknown';
}

async function endSubscription(options: Partial<PushOptions>): Promise<void> {
  const worker = await workerOf(options);
  await (await worker.pushManager.getSubscription())?.unsubscribe();
  await closeNotifications(worker);
  const own = await ownDevice();
  // where it does not arrive, the browser is subscribed no more: the push service tells the server
  if (own)
    await ask(`${own.base}/push/subscriptions/${encodeURIComponent(own.id)}`, {
      method: 'DELETE',
      token: own.token,
    });
  await forgetDevice();
}
