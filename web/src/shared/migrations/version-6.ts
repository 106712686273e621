/**
 * Converts the database of Actors 1.0.0, which has version 5. All steps run in the upgrade's transaction, so an
 * interrupted conversion leaves the database unchanged and runs again.
 *
 * The types here describe what is stored, and do not follow later changes to `database.ts`.
 */
import type { UpgradeTransaction } from '../database-connection';

const oldestConvertibleVersion = 5;
const refusalRetentionSeconds = 24 * 3600;

interface StoredEvent {
  readonly type: string;
  readonly reader: string;
  readonly time: number;
  readonly decision?: string;
  readonly outcome?: string;
  /** What a page from before 1.0.0 showed. `seen` means a duplicate. */
  readonly answer?: string;
  /** Why a page from before 1.0.0 refused a code. */
  readonly reason?: string;
}

/** @param createStores Creates the stores of an empty database. */
export async function upgradeToVersion6(
  tx: UpgradeTransaction,
  oldVersion: number,
  createStores: () => void,
): Promise<void> {
  const unsent = (await tx.objectStore('pointage').index('sent').getAll(0)) as StoredEvent[];
  if (oldVersion < oldestConvertibleVersion) {
    // Keep only the unsent events, which exist nowhere else. The scanner downloads the rest again.
    for (const name of [...tx.db.objectStoreNames]) tx.db.deleteObjectStore(name);
    createStores();
    for (const event of unsent) await tx.objectStore('pointage').put(withAnswer(event));
    return;
  }

  for (const event of unsent.filter(lacksAnswer)) await tx.objectStore('pointage').put(withAnswer(event));
  await deleteUnconvertibleValues(tx);
  await markUndosOfUnknownTargets(tx);
  await removeLookupHashes(tx);
  await tx.objectStore('meta').delete(getPrefixRange('review-marks-'));
}

const lacksAnswer = ({ type, decision }: StoredEvent): boolean =>
  decision === undefined && ['seen', 'exit', 'refused'].includes(type);

/** Completes an unsent scan from before 1.0.0 as one that the door answered offline, in the main zone. */
function withAnswer(event: StoredEvent): object {
  if (!lacksAnswer(event)) return event;
  const { answer, reason = 'unknown', ...rest } = event;
  const scan = { ...rest, zone: 'main', offline: true, scannedBy: event.reader };
  const refusal = { ...scan, type: 'refused', discardAt: event.time + refusalRetentionSeconds };
  if (event.type === 'refused') return { ...refusal, decision: reason };
  if (answer === 'seen') return { ...refusal, decision: 'duplicate' };
  if (event.type === 'exit') return { ...scan, decision: 'left', passage: 'exit' };
  return { ...scan, decision: 'admitted', passage: 'entry' };
}

/** Deletes the copies of other devices' data that 1.0.0 inherited in an older form and never replaced. */
async function deleteUnconvertibleValues(tx: UpgradeTransaction): Promise<void> {
  const deleteIfMissing = async (member: string, store: string, range?: IDBKeyRange) => {
    for await (const cursor of tx.objectStore(store).iterate(range)) {
      if (!(member in cursor.value)) await cursor.delete();
    }
  };
  await deleteIfMissing('rules', 'readers');
  await deleteIfMissing('scans', 'peerScans');
  await deleteIfMissing('zones', 'meta', getPrefixRange('counters-'));
}

/**
 * This is the only outcome that the page still needs. Other events keep their unused `outcome`, because rewriting
 * up to 100,000 records would delay the first scan.
 */
async function markUndosOfUnknownTargets(tx: UpgradeTransaction): Promise<void> {
  for await (const cursor of tx.objectStore('pointage').index('related')) {
    const { outcome, ...event } = cursor.value as StoredEvent;
    if (event.type === 'undo' && outcome === 'unknown')
      await cursor.update({ ...event, isTargetUnknown: true });
  }
}

/** Removes the hashes of email addresses and ticket numbers, from which those values can be guessed. */
async function removeLookupHashes(tx: UpgradeTransaction): Promise<void> {
  for await (const cursor of tx.objectStore('snapshotPages')) {
    const page = cursor.value as { readonly keys: string };
    const keys = page.keys.replace(/\t#[^\t\n]*/g, '');
    if (keys !== page.keys) await cursor.update({ ...page, keys });
  }

  // There can be many thousands of certificates. A cursor would wait for each read and write in turn.
  const store = tx.objectStore('certificates');
  const certificates = (await store.getAll()) as { readonly aliases?: { readonly lookups?: unknown } }[];
  const writes = certificates.flatMap((certificate) => {
    const { lookups, ...aliases } = certificate.aliases ?? {};
    return lookups === undefined ? [] : store.put({ ...certificate, aliases });
  });
  await Promise.all(writes);
}

const getPrefixRange = (prefix: string): IDBKeyRange => IDBKeyRange.bound(prefix, `${prefix}\uffff`);
