import { L } from '../i18n';
import { openDatabase, type ActorsDb } from '../shared/database';
import { localData } from '../ui/site-data';
import { notices, showDismissibleNotice } from './notices';

const markerKey = 'marker';
const localKey = 'actors.marker';
let isRefused = false;

/** The database ends with this page. */
export let isInMemory = false;

/** Where the browser gives no database, as with site data blocked, the reader works on one in memory. */
export async function openStorage(): Promise<ActorsDb> {
  try {
    return await openDatabase();
  } catch (error) {
    console.warn(error);
    // there was a database, which may hold unsent scans: it is tried again, never hidden by an empty one
    if (localData.getItem(localKey) !== null) return openDatabase();
    // @ts-expect-error the package exports no types for this entry, which only replaces the globals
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

/** Where the browser forgot the database but not this note, it has erased what was in it: the person is told. */
export async function checkEviction(): Promise<void> {
  if (isInMemory) return;
  const db = await openDatabase();
  const marker = await db.get('meta', markerKey);
  const expected = localData.getItem(localKey);
  const current = typeof marker === 'string' ? marker : crypto.randomUUID();
  if (marker !== current) await db.put('meta', current, markerKey);
  localData.setItem(localKey, current);
  if (marker === current || expected === null) return;
  showDismissibleNotice('evicted', () =>
    L('This browser erased the scanner’s data. Unsynced scans may be lost. Tell the organiser.'),
  );
}

/** Asked from a gesture, when the person has shown that this page matters. */
export async function askForPersistence(): Promise<void> {
  isRefused = !((await isPersisted()) || (await navigator.storage?.persist?.().catch(() => false)));
  if (!isRefused) notices.hide('eviction');
}

/** Speaks up before a browser may throw unsent scans away. */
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
  if (isRefused) {
    notices.show('eviction', {
      text: () =>
        L('This browser may erase unsynced scans. Install the scanner, or go online before closing it.'),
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
