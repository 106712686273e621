import { skipWaitingMessage } from './service-worker-messages';

export interface ServiceWorkerHandlers {
  readonly onOfflineReady: () => void;
  /** Called when a new version is available. Call `apply` once the user agrees. */
  readonly onUpdate: (apply: () => void) => void;
}

const updateCheckIntervalMs = 3_600_000;
const reinstallDelayMs = 10_000;

export async function registerServiceWorker(
  handlers: ServiceWorkerHandlers,
  reload = () => location.reload(),
): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  const container = navigator.serviceWorker;
  let isControlled = container.controller !== null;
  let isUpdateAccepted = false;
  let current: ServiceWorkerRegistration;
  let timer = 0;
  const offerUpdate = (worker: ServiceWorker) =>
    handlers.onUpdate(() => {
      isUpdateAccepted = true;
      worker.postMessage(skipWaitingMessage);
    });
  const watch = (worker: ServiceWorker | null): void =>
    worker?.addEventListener('statechange', () => {
      if (worker.state === 'installed' && isControlled) offerUpdate(worker);
      // The first installation failed, perhaps because one file could not be downloaded. Retry it here,
      // because the browser does not retry until the next visit.
      if (worker.state === 'redundant' && !isControlled) reinstall();
    });
  const register = () => container.register('/sw.js', { scope: '/', updateViaCache: 'none' });
  const watchRegistration = (registration: ServiceWorkerRegistration) => {
    current = registration;
    registration.addEventListener('updatefound', onUpdateFound);
    onUpdateFound();
  };
  const onUpdateFound = () => watch(current.installing);
  const reinstall = () => {
    self.clearTimeout(timer);
    timer = self.setTimeout(() => void register().then(watchRegistration, reinstall), reinstallDelayMs);
  };
  container.addEventListener('controllerchange', () => {
    if (isUpdateAccepted) reload();
    // Another tab applied the update. This tab may be scanning tickets, so let the user choose when to
    // reload.
    else if (isControlled) handlers.onUpdate(reload);
    else handlers.onOfflineReady();
    isControlled = true;
  });
  const registration = await register();
  if (registration.waiting && isControlled) offerUpdate(registration.waiting);
  watchRegistration(registration);
  // Check for an update every hour. Ignore failures, which are normal while offline.
  self.setInterval(() => void current.update().catch(() => {}), updateCheckIntervalMs);
}
