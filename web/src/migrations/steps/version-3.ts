import { rewrite, type UpgradeTransaction } from './step';

interface StoredEvent {
  readonly type: string;
  readonly reader: string;
  readonly own: boolean;
  /** What the page showed. `local` means that it let the attendee through without the API. */
  readonly answer?: string;
  readonly related?: string;
  /** For a duplicate, the earlier entry. */
  readonly first?: { readonly reader: string };
}

/** Leads to the database of Actors 0.1, whose phones share their scans and know each other by public IDs. */
export async function addLinkedPhones(tx: UpgradeTransaction): Promise<void> {
  const events = tx.objectStore('pointage');
  events.createIndex('unshared', 'unshared');
  events.createIndex('peerChange', ['campaign', 'peerChange']);

  const peerScans = tx.db.createObjectStore('peerScans', { keyPath: ['phone', 'number'] });
  peerScans.createIndex('due', ['campaign', 'due']);
  peerScans.createIndex('time', 'time');
  tx.db.createObjectStore('phones', { keyPath: 'phone' }).createIndex('campaign', 'campaign');

  await completeUnsentEvents(tx);
  await replaceSecretsWithPublicIds(tx);
}

async function completeUnsentEvents(tx: UpgradeTransaction): Promise<void> {
  const events = tx.objectStore('pointage');
  const unsent = (await events.index('sent').getAll(0)) as StoredEvent[];
  for (const event of unsent.filter(({ type }) => type !== 'refused')) {
    const target = event.related ? ((await events.get(event.related)) as StoredEvent | undefined) : undefined;
    const insideChange = target ? -countInside(target) : countInside(event);
    await events.put({ ...event, insideChange, unshared: event.reader });
  }
}

/** Returns how a scan changed the number of attendees inside. */
function countInside({ type, answer }: StoredEvent): number {
  if (answer !== 'local' && answer !== 'confirmed') return 0;
  return type === 'exit' ? -1 : 1;
}

/** Other doors were named by their secret UUIDs. Under those, their later undos would not match their scans. */
async function replaceSecretsWithPublicIds(tx: UpgradeTransaction): Promise<void> {
  const secrets = new Set((await tx.objectStore('readers').getAllKeys()) as string[]);
  // Reads all events, because WebKit fails to open a cursor on the index here, even in a new database.
  await rewrite(tx, 'pointage', ({ reader }: StoredEvent) => void secrets.add(reader));
  const hashing = [...secrets].map(async (secret) => [secret, await computePublicId(secret)] as const);
  const publicIds = new Map(await keepActive(tx, Promise.all(hashing)));

  await rewrite(tx, 'readers', (reader: { readonly uuid: string }) => ({
    ...reader,
    id: publicIds.get(reader.uuid),
  }));
  await rewrite(tx, 'pointage', (event: StoredEvent) => {
    const { own, reader, first } = event;
    if (!own) return { ...event, reader: publicIds.get(reader) };
    if (!first || first.reader === reader) return undefined;
    return { ...event, first: { ...first, reader: publicIds.get(first.reader) ?? '' } };
  });
  await tx.objectStore('meta').delete(IDBKeyRange.bound('contacts-', 'contacts-\uffff'));
}

/** A public ID is a version 8 UUID. The page has already stored some if it synced with an upgraded API. */
async function computePublicId(reader: string): Promise<string> {
  if (reader[14] === '8') return reader;
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(`reader:${reader}`));
  const bytes = new Uint8Array(digest, 0, 16);
  bytes[6] = (bytes[6]! & 0x0f) | 0x80;
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** Waits for other work. A transaction commits as soon as it has no request, so this keeps making some. */
async function keepActive<T>(tx: UpgradeTransaction, work: Promise<T>): Promise<T> {
  let isSettled = false;
  void Promise.allSettled([work]).then(() => (isSettled = true));
  while (!isSettled) await tx.objectStore('readers').count();
  return work;
}
