import { L } from '../../../shared/i18n';
import { openDatabase, runWithDatabase, setFallbackOpener, type ActorsDb } from '../../storage/database';
import {
  ignoreFullStorage,
  isDatabaseNewer,
  isStorageFull,
  isStorageProcessLost,
} from '../../storage/database-connection';
import { localData } from '../../../shared/browser/site-data';
import { notices, showDismissibleNotice } from '../ui/notices';
import { openThroughNewFrame } from './storage-recovery';

// The same random marker is stored in the database and in local storage, to detect the loss of the database.
const databaseMarkerKey = 'marker';
const localMarkerKey = 'actors.marker';
let isPersistenceDenied = false;

/** Whether the database is in memory, and is lost when the page closes. */
export let isInMemory = false;

/** Opens the database. Falls back to one in memory if IndexedDB is unavailable, as when site data is blocked. */
export async function openStorage(): Promise<ActorsDb> {
  setFallbackOpener(openThroughNewFrame);
  try {
    return await openDatabase();
  } catch (error) {
    console.warn(error);
    if (isStorageFull(error) || isDatabaseNewer(error)) throw error;
    // A database existed before and may hold unsent scans. Retry it instead of hiding it behind an empty one.
    // While the storage process is down, local storage may look empty too.
    if (localData.getItem(localMarkerKey) !== null || isStorageProcessLost(error)) return openDatabase();
    // @ts-expect-error This entry point only replaces the globals, and has no types.
    await import('fake-indexeddb/auto');
    isInMemory = true;
    showDismissibleNotice('memory', () =>
      L(
        'This browser blocks site data. You can scan, but closing or reloading the page loses unsynced scans and ends kiosk mode. The scanner will not open offline.',
      ),
    );
    return openDatabase();
  }
}

/** Shows a warning if the browser has erased the database since the last visit. */
export async function checkEviction(): Promise<void> {
  if (!isInMemory) await runWithDatabase(compareMarkers).catch(ignoreFullStorage);
}

async function compareMarkers(db: ActorsDb): Promise<void> {
  const marker = await db.get('meta', databaseMarkerKey);
  const expected = localData.getItem(localMarkerKey);
  const current = typeof marker === 'string' ? marker : crypto.randomUUID();
  if (marker !== current) await db.put('meta', current, databaseMarkerKey);
  localData.setItem(localMarkerKey, current);
  if (marker === current || expected === null) return;
  showDismissibleNotice('evicted', () =>
    L('This browser erased the scanner’s data. Unsynced scans may be lost. Tell the organiser.'),
  );
}

/** Requests persistent storage. Call it from a user gesture, because the browser may show a prompt. */
export async function askForPersistence(): Promise<void> {
  isPersistenceDenied = !((await isPersisted()) || (await navigator.storage?.persist?.().catch(() => false)));
  if (!isPersistenceDenied) notices.hide('eviction');
}

/** Shows a warning while there are unsent scans that the browser could erase. */
export async function warnIfAtRisk(pending: number): Promise<void> {
  self.onbeforeunload = isInMemory && pending > 0 ? (event) => event.preventDefault() : null;
  if (isInMemory && pending > 0) {
    notices.show('eviction', {
      text: () => L('Some scans have not synced. Keep this page open until you are back online.'),
    });
    return;
  }
  if (pending === 0 || (await isPersisted())) {
    notices.hide('eviction');
    return;
  }
  if (isPersistenceDenied) {
    notices.show('eviction', {
      text: () => L('This browser may erase unsynced scans. Go online before closing it.'),
    });
    return;
  }
  const protect = () => void askForPersistence().then(() => warnIfAtRisk(pending));
  notices.show('eviction', {
    text: () => L('This browser may erase unsynced scans.'),
    actions: [[() => L('Protect scans'), protect]],
  });
}

const isPersisted = async (): Promise<boolean> =>
  (await navigator.storage?.persisted?.().catch(() => false)) ?? false;
