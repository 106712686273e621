import { outboxTag, skipWaiting } from '../shared/bridge';

export interface WorkerHandlers {
  readonly onOfflineReady: () => void;
  /** Called when a new version is available. Call `apply` once the user agrees. */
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
      // Retry a failed first installation, which one failed download can cause. Browsers would otherwise wait for
      // the next visit.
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
    // The update was applied in another tab. Do not reload this one, which may be scanning.
    else if (isControlled) handlers.onUpdate(reload);
    else handlers.onOfflineReady();
    isControlled = true;
  });
  const registration = await register();
  if (registration.waiting && isControlled) offer(registration.waiting);
  follow(registration);
  // The check fails while offline, and is retried at the next interval.
  self.setInterval(() => void current.update().catch(() => {}), updateCheckMs);
}

/**
 * Registers a Background Sync, so that the outbox is sent when the network returns, even if the page is
 * closed.
 */
export async function requestBackgroundSync(): Promise<void> {
  try {
    const registration = (await navigator.serviceWorker.ready) as ServiceWorkerRegistration & {
      readonly sync?: { register(tag: string): Promise<void> };
    };
    await registration.sync?.register(outboxTag);
  } catch {
    // Background Sync is unsupported or disabled. The page's own sync loop still runs.
  }
}
