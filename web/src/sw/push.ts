import {
  bytesOf,
  closeNotifications,
  flush,
  openable,
  ownDevice,
  pushSyncTag,
  readPayload,
  reportNotification,
  reportSubscription,
  type PushPayload,
} from '../shared/push';

declare const self: ServiceWorkerGlobalScope;

// events and methods that not every browser has, nor the types of the language

export interface RoutedInstallEvent extends ExtendableEvent {
  addRoutes?(route: unknown): Promise<void>;
}

export interface SyncEvent extends ExtendableEvent {
  readonly tag: string;
}

interface Syncing {
  readonly sync?: { register(tag: string): Promise<void> };
}

/** What a notification remembers of its push. */
type Shown = Pick<PushPayload, 'id' | 'url' | 'actions'>;

/** Shows what is pushed and tells the server what became of it. */
export function listenToPushes(): void {
  self.addEventListener('push', (event) => event.waitUntil(onPush(event.data?.text() ?? '')));
  self.addEventListener('notificationclick', (event) => {
    event.notification.close();
    event.waitUntil(onClick(event.action, event.notification.data as Shown | null));
  });
  self.addEventListener('pushsubscriptionchange', (event) => event.waitUntil(onSubscriptionChange(event)));
  self.addEventListener('sync', ((event: SyncEvent) => {
    if (event.tag === pushSyncTag) event.waitUntil(flushOrFail());
  }) as EventListener);
}

async function onPush(text: string): Promise<void> {
  const payload = readPayload(text);
  if (payload?.remove) return remove(payload.id);
  await show(payload);
  if (payload) await sent(reportNotification(payload.id, 'shown'));
}

/** Only Chromium tolerates a push that shows nothing. Others get one only if the server did not recognise them. */
async function remove(id: string): Promise<void> {
  await closeNotifications(self.registration, id);
  if (navigator.userAgent.includes('Chrome/')) return;
  const title = navigator.language.startsWith('fr') ? 'Notification lue' : 'Notification read';
  await self.registration.showNotification(title, { tag: 'actors', silent: true });
}

/** Always something: a browser that is pushed to and shows nothing takes the subscription away. */
async function show(payload: PushPayload | null): Promise<void> {
  const base = (await ownDevice())?.base ?? '';
  const options = {
    body: payload?.body ?? '',
    tag: payload?.tag ?? 'actors',
    icon: absolute(payload?.icon ?? null) ?? `${base}/icons/icon-192.png`,
    image: absolute(payload?.image ?? null) ?? undefined,
    lang: payload?.locale ?? '',
    data: payload satisfies Shown | null,
    actions: payload?.actions.map(({ action, title }) => ({ action, title })) ?? [],
  };
  await self.registration.showNotification(payload?.summary || self.location.hostname, options);
}

async function onClick(action: string, shown: Shown | null): Promise<void> {
  if (!shown) return;
  if (action === 'ack' || action === 'forget') return sent(reportNotification(shown.id, action));
  const own = shown.actions.find((item) => item.action === action)?.url ?? null;
  const url = absolute(own ?? shown.url);
  // who opens it has read it
  await Promise.all([url ? open(url) : undefined, sent(reportNotification(shown.id, 'ack'))]);
}

/** The page that shows it already, else a new one. */
async function open(url: string): Promise<void> {
  const pages = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  const page = pages.find((candidate) => candidate.url === url);
  if (page) await page.focus();
  else await self.clients.openWindow(url);
}

/** The device stays the same; where the browser made no new subscription by itself, it is made as the old one was. */
async function onSubscriptionChange(event: PushSubscriptionChangeEvent): Promise<void> {
  const device = await ownDevice();
  if (!device) return;
  const subscription =
    event.newSubscription ??
    (await self.registration.pushManager.subscribe({
      userVisibleOnly: true,
      applicationServerKey: bytesOf(device.key),
    }));
  await sent(reportSubscription(subscription.toJSON()));
}

/** What could not be said now is said when the browser wakes us, at the next push, or by the next page. */
async function sent(report: Promise<boolean>): Promise<void> {
  if (await report) return;
  try {
    await (self.registration as ServiceWorkerRegistration & Syncing).sync?.register(pushSyncTag);
  } catch {
    // refused by the person's settings
  }
}

async function flushOrFail(): Promise<void> {
  if (!(await flush())) throw new Error('the server was not reached');
}

const absolute = (url: string | null): string | null => openable(url, self.location.origin);
