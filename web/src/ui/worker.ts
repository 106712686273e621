import { outboxTag, skipWaiting } from '../shared/bridge';

export interface WorkerHandlers {
  readonly onOfflineReady: () => void;
  /** A new version waits until the person agrees. */
  readonly onUpdate: (apply: () => void) => void;
}

const updateCheckMs = 3_600_000;
const reinstallMs = 10_000;

export async function registerWorker(
  handlers: WorkerHandlers,
  reload = () => location.reload(),
): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  const container = navigator.serviceWorker;
  let isControlled = container.controller !== null;
  let isAgreed = false;
  let current: ServiceWorkerRegistration;
  let timer = 0;
  const offer = (worker: ServiceWorker) =>
    handlers.onUpdate(() => {
      isAgreed = true;
      worker.postMessage(skipWaiting);
    });
  const watch = (worker: ServiceWorker | null): void =>
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'installed' && isControlled) offer(worker);
      // one file that did not arrive fails the first installation, and browsers try again only at the next visit
      if (worker.state === 'redundant' && !isControlled) reinstall();
    });
  const register = () => container.register('/sw.js', { scope: '/', updateViaCache: 'none' });
  const follow = (registration: ServiceWorkerRegistration) => {
    current = registration;
    registration.addEventListener('updatefound', onUpdateFound);
    onUpdateFound();
  };
  const onUpdateFound = () => watch(current.installing);
  const reinstall = () => {
    self.clearTimeout(timer);
    timer = self.setTimeout(() => void register().then(follow, reinstall), reinstallMs);
  };
  container.addEventListener('controllerchange', () => {
    if (isAgreed) reload();
    // another tab agreed; here somebody may be scanning
    else if (isControlled) handlers.onUpdate(reload);
    else handlers.onOfflineReady();
    isControlled = true;
  });
  const registration = await register();
  if (registration.waiting && isControlled) offer(registration.waiting);
  follow(registration);
  // offline it fails, and the next check will find the new version
  self.setInterval(() => void current.update().catch(() => {}), updateCheckMs);
}

/** Has the worker send the outbox when the network is back, page open or not, where browsers can. */
export async function requestBackgroundSync(): Promise<void> {
  try {
    const registration = (await navigator.serviceWorker.ready) as ServiceWorkerRegistration & {
      readonly sync?: { register(tag: string): Promise<void> };
    };
    await registration.sync?.register(outboxTag);
  } catch {
    // missing, or refused by the person's settings: the page's own triggers remain
  }
}
