import { scanSyncTag } from '../../common/worker-bridge';

/**
 * Asks the browser to upload the unsent scans when the network returns, even if the page is closed by then.
 */
export async function requestBackgroundSync(): Promise<void> {
  try {
    const registration = (await navigator.serviceWorker.ready) as ServiceWorkerRegistration & {
      readonly sync?: { register(tag: string): Promise<void> };
    };
    await registration.sync?.register(scanSyncTag);
  } catch {
    // Background Sync is unsupported or disabled. The page's own sync loop still runs.
  }
}
