import { openWithoutUpgrade, type StoredReader } from '../../tallying/storage/database';
import { byId } from '../../shared/ui/dom';
import { registerServiceWorker } from '../../shared/browser/service-worker';

type SavedScanner = Pick<StoredReader, 'uuid' | 'name' | 'campaign' | 'openedAt'>;

/** Lists the scanners that were opened on this device, and keeps them available offline. */
export async function showSavedScanners(): Promise<void> {
  registerServiceWorker({ onOfflineReady: () => {}, onUpdate: () => {} }).catch(console.error);
  const items = (await listSavedScanners()).map((reader) => {
    const item = document.importNode(byId<HTMLTemplateElement>('known-scanner').content, true);
    const link = item.querySelector('a')!;
    link.textContent = reader.name;
    link.href = `/qrcode/${encodeURIComponent(reader.campaign.slug)}/open-reader/${reader.uuid}`;
    item.querySelector('p')!.textContent = reader.campaign.name;
    return item;
  });
  byId('known-list').replaceChildren(...items);
  byId('known').hidden = items.length === 0;
}

/**
 * Reads the database without upgrading it. This page comes from the network, so it can be newer than the scanner's
 * page in the service worker's cache, which must still be able to use the database.
 */
export async function listSavedScanners(): Promise<SavedScanner[]> {
  const db = await openWithoutUpgrade();
  if (!db) return [];
  const scanners = (await db.getAll('readers').finally(() => db.close())) as SavedScanner[];
  return scanners.sort((a, b) => b.openedAt - a.openedAt);
}
