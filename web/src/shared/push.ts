import { openDB, type DBSchema, type IDBPDatabase } from 'idb';

/** What this browser is at the server. */
export interface OwnDevice {
  /** The server's address, without a slash at its end. */
  readonly base: string;
  readonly id: string;
  /** Good for this device alone, for as long as the server knows it. */
  readonly token: string;
  /** The server's key with which it was subscribed. */
  readonly key: string;
}

/** What the server is to know. */
interface Report {
  readonly path: string;
  readonly body: string | null;
}

interface PushSchema extends DBSchema {
  device: { key: 'own'; value: OwnDevice };
  outbox: { key: number; value: Report };
}

/** By it the browser wakes the worker when the network is back. */
export const pushSyncTag = 'actors-push';

const maxReports = 500;
const timeoutMs = 10_000;
let opened: Promise<IDBPDatabase<PushSchema>> | null = null;

/** What pages and the worker of this origin know in common. */
export async function memory(): Promise<IDBPDatabase<PushSchema>> {
  opened ??= openDB<PushSchema>('actors-push', 1, {
    upgrade(database) {
      database.createObjectStore('device');
      database.createObjectStore('outbox', { autoIncrement: true });
    },
    terminated() {
      opened = null;
    },
  }).catch((error: unknown) => {
    opened = null;
    throw error;
  });
  return opened;
}

/** False where the browser blocks site data. */
export const hasStorage = (): Promise<boolean> => memory().then(Boolean, () => false);

export const ownDevice = async (): Promise<OwnDevice | undefined> =>
  (await hasStorage()) ? (await memory()).get('device', 'own') : undefined;

export async function keepDevice(device: OwnDevice): Promise<void> {
  await (await memory()).put('device', device, 'own');
}

/** Forgets what this browser was, and what it still had to say. */
export async function forgetDevice(): Promise<void> {
  const change = (await memory()).transaction(['device', 'outbox'], 'readwrite');
  await Promise.all([
    change.objectStore('device').clear(),
    change.objectStore('outbox').clear(),
    change.done,
  ]);
}

/** Tells the server what became of a notification, now or when the network is back. */
export const reportNotification = (id: string, verb: 'shown' | 'ack' | 'forget'): Promise<boolean> =>
  report({ path: `/push/notifications/${encodeURIComponent(id)}/${verb}`, body: null });

/** The browser has a new subscription: the device is the same. */
export const reportSubscription = (subscription: PushSubscriptionJSON): Promise<boolean> =>
  report({ path: '/push/subscriptions', body: JSON.stringify(subscription) });

async function report(next: Report): Promise<boolean> {
  await remember(next);
  return flush();
}

/** Written down before it is sent; of too many the oldest go. */
export async function remember(next: Report): Promise<void> {
  const change = (await memory()).transaction('outbox', 'readwrite');
  await change.store.add(next);
  const keys = await change.store.getAllKeys();
  await Promise.all(keys.slice(0, -maxReports).map((key) => change.store.delete(key)));
  await change.done;
}

/** Sends what waits, in order, one page or worker at a time; whether nothing waits any more. */
export async function flush(): Promise<boolean> {
  return navigator.locks.request('actors-push-outbox', async () => {
    const device = await ownDevice();
    const database = await memory();
    for (const key of await database.getAllKeys('outbox')) {
      const next = await database.get('outbox', key);
      if (!next || !device) break;
      const status = await send(device, next);
      if (status === 401) {
        // the server knows this device no more, and with it nothing of what it says
        await forgetDevice();
        return true;
      }
      if (status === 0 || status >= 500 || [408, 425, 429].includes(status)) return false;
      await database.delete('outbox', key);
    }
    return true;
  });
}

async function send({ base, token }: OwnDevice, { path, body }: Report): Promise<number> {
  const headers = {
    Authorization: `Bearer ${token}`,
    ...(body === null ? {} : { 'Content-Type': 'application/json' }),
  };
  try {
    const signal = AbortSignal.timeout(timeoutMs);
    return (await fetch(base + path, { method: 'POST', headers, body, signal })).status;
  } catch {
    return 0;
  }
}

/** Takes a notification off the screen; without an id, all that were pushed. */
export async function closeNotifications(worker: ServiceWorkerRegistration, id?: string): Promise<void> {
  for (const shown of await worker.getNotifications()) {
    const data: unknown = shown.data;
    if (isFields(data) && data.id && (id === undefined || data.id === id)) shown.close();
  }
}

/** Bytes of a base64url text. */
export const bytesOf = (text: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (character) => character.charCodeAt(0));

/** Whether a subscription was made with this key. */
export function isMadeWith(subscription: PushSubscription, key: string): boolean {
  const made = subscription.options.applicationServerKey;
  return made !== null && new Uint8Array(made).join() === bytesOf(key).join();
}

/** What a push carries; one with `remove` only takes a notification away. */
export type PushPayload = NonNullable<ReturnType<typeof readPayload>>;

/** Reads a push; null when it is none of ours. */
export function readPayload(text: string) {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    return null;
  }
  if (!isFields(json)) return null;
  const id = textOf(json.id);
  if (id === '') return null;
  const actions: readonly unknown[] = Array.isArray(json.actions) ? json.actions : [];
  return {
    id,
    tag: textOf(json.tag) || id,
    remove: json.remove === true,
    summary: textOf(json.summary),
    body: textOf(json.body),
    url: textOf(json.url) || null,
    icon: textOf(json.icon) || null,
    image: textOf(json.image) || null,
    locale: textOf(json.locale),
    actions: actions
      .filter(isFields)
      .map(({ action, title, url }) => ({
        action: textOf(action),
        title: textOf(title),
        url: textOf(url) || null,
      }))
      .filter(({ action, title }) => action !== '' && title !== ''),
  };
}

const isFields = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** The address that a click opens, or null where it is none of the web. */
export function openable(url: string | null, base: string): string | null {
  if (url === null) return null;
  try {
    const { protocol, href } = new URL(url, base);
    return protocol === 'https:' || protocol === 'http:' ? href : null;
  } catch {
    return null;
  }
}
