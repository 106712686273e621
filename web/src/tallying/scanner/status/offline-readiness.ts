/** `unavailable` means that this browser cannot store the page, so there is nothing to wait for. */
export type ServiceWorkerState = 'installing' | 'ready' | 'unavailable';

/** The part of the progress bar that stands for storing the page itself. */
const serviceWorkerShare = 0.1;

/**
 * Returns the value of the progress bar, from 0 to 1, or null if there is nothing to wait for.
 * @param dataProgress The progress of the download of tickets and scans, or null if none is running.
 */
export function getOfflineProgress(
  dataProgress: number | null,
  isDataComplete: boolean,
  serviceWorker: ServiceWorkerState,
): number | null {
  if (dataProgress === null && !(isDataComplete && serviceWorker === 'installing')) return null;
  const stored = serviceWorker === 'installing' ? 0 : serviceWorkerShare;
  return (dataProgress ?? 1) * (1 - serviceWorkerShare) + stored;
}
