import { openDB } from 'idb';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Ledger } from '../../src/peers/ledger';
import { createKeyPair } from '../../src/peers/signatures';
import { AttendeeSearch } from '../../src/reader/attendee-search';
import { databaseName, openDatabase, type ActorsDb, type StoredReader } from '../../src/shared/database';
import { toUploadedEvent } from '../../src/shared/reader-api';
import { syncReader } from '../../src/shared/sync';
import { findCertificateByBarcode } from '../../src/shared/tally/certificates';
import { loadOccupancy } from '../../src/shared/tally/counters';
import { countPending, listPending } from '../../src/shared/tally/outbox';
import { dumpedAt, getVersion5Stores, type DumpedStore } from '../kit/database-version-5';
import { Door } from '../kit/door';
import { fakeNetwork } from '../kit/fake-fetch';
import { freshDatabase, north, scanOf } from '../kit/readers';
import { loadPreview } from '../kit/scans';

const { privateKey } = await createKeyPair();
const version5 = getVersion5Stores(privateKey);
const ticket = (number: number) => `0000000${number}-0000-4000-8000-000000000000`;
const getValues = (name: string) => version5.find((store) => store.name === name)!.values;
const reader = getValues('readers')[0] as StoredReader;

beforeEach(() => vi.setSystemTime(dumpedAt * 1000));

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function restore(version: number, stores: readonly DumpedStore[]): Promise<void> {
  await freshDatabase();
  const db = await openDB(databaseName, version, {
    upgrade(created) {
      for (const { name, keyPath, indexes, keys, values } of stores) {
        const store = created.createObjectStore(name, { keyPath });
        for (const index of indexes) store.createIndex(index.name, index.keyPath, index);
        values.forEach((value, position) => void store.add(value, keys?.[position]));
      }
    },
  });
  db.close();
}

async function upgrade(version: number, stores: readonly DumpedStore[]): Promise<ActorsDb> {
  await restore(version, stores);
  return openDatabase();
}

const preview = async (db: ActorsDb, certificate: string) =>
  (await loadPreview(db, reader, scanOf(certificate))).answer;

describe('a database of 1.0.0', () => {
  it('uploads its unsent scans and walk-ins, and the scans of linked phones', async () => {
    const db = await upgrade(5, version5);
    const door = new Door();
    door.addReader(north, 'Nord', reader.id);
    const passes = (await db.getAll('phones')).map(
      ({ pass }) => JSON.parse(pass.text) as Record<string, string>,
    );
    door.addReader(passes.find(({ name }) => name === 'Est')!.reader!, 'Est');
    fakeNetwork(door);

    await syncReader(db, reader);

    expect(door.walkIns).toEqual([ticket(4)]);
    expect(door.log).toMatchObject([
      { certificate: ticket(5), type: 'seen', answer: 'admitted', reader_name: 'Est' },
      { certificate: ticket(1), type: 'seen', answer: 'admitted', offline: true },
      { certificate: ticket(1), type: 'refused', answer: 'duplicate' },
      { certificate: ticket(2), type: 'exit', answer: 'left', offline: true },
      { certificate: ticket(3), type: 'seen', answer: 'admitted' },
      { certificate: ticket(3), type: 'undo', related: door.log[4]?.event },
      { type: 'refused', answer: 'forged' },
      { certificate: ticket(4), type: 'seen', answer: 'admitted' },
    ]);
    expect(await countPending(db, north)).toBe(0);
  });

  it('gives the same answers and occupancy offline', async () => {
    const db = await upgrade(5, version5);
    const answers = await Promise.all([1, 2, 3, 4, 5].map((number) => preview(db, ticket(number))));
    expect(answers).toEqual(['duplicate', 'admitted', 'admitted', 'duplicate', 'duplicate']);
    expect(await loadOccupancy(db, reader, dumpedAt)).toMatchObject({ inside: 3 });
  });

  it('keeps its reader, download positions, signed scans and identity', async () => {
    const db = await upgrade(5, version5);
    for (const name of ['readers', 'cursors', 'phones', 'peerScans', 'snapshotHeaders'] as const) {
      expect(await db.getAll(name), name).toEqual(getValues(name));
    }
    expect(await db.getAllKeys('meta')).toEqual([
      'counters-fete',
      `epoch-${north}`,
      `identity-${north}`,
      'marker',
    ]);
    const ledger = await Ledger.open({ reader, now: dumpedAt });
    expect(ledger.ownLog).toMatchObject({ count: 4, pass: { reader: reader.id, key: ledger.publicKey } });
  });

  it('loses the hashes of addresses, and keeps names and barcodes', async () => {
    const db = await upgrade(5, version5);
    const stored = [await db.getAll('snapshotPages'), await db.getAll('certificates')];
    expect(JSON.stringify(stored)).not.toMatch(/mailhash|feedhash|lookups/);
    const search = new AttendeeSearch({ reader });
    expect((await search.find('lovelace'))?.attendees).toHaveLength(1);
    expect(await findCertificateByBarcode(db, reader, 'bar')).toMatchObject({ certificate: ticket(1) });
    expect(await findCertificateByBarcode(db, reader, 'other')).toMatchObject({ certificate: ticket(2) });
  });

  it('remembers the undo whose target the API did not know', async () => {
    const db = await upgrade(5, version5);
    const marked = (await db.getAll('pointage')).filter(({ isTargetUnknown }) => isTargetUnknown);
    expect(marked).toMatchObject([{ type: 'undo', reader_name: 'Sud' }]);
  });

  it('gets every store and index of a new database', async () => {
    const listIndexes = (db: ActorsDb) =>
      [...db.objectStoreNames].flatMap((name) => [
        name,
        ...[...db.transaction(name).store.indexNames].map((index) => `${name}.${index as string}`),
      ]);
    const upgraded = listIndexes(await upgrade(5, version5));
    await freshDatabase();
    expect(upgraded).toEqual(expect.arrayContaining(listIndexes(await openDatabase())));
  });

  it('is unchanged after a conversion that fails', async () => {
    await restore(5, version5);
    vi.spyOn(console, 'warn').mockImplementation(() => {});
    vi.spyOn(IDBObjectStore.prototype, 'delete').mockImplementationOnce(() => {
      throw new Error('The last step failed.');
    });

    await expect(openDatabase()).rejects.toMatchObject({ name: 'AbortError' });

    const db = await openDB(databaseName);
    const [version, events] = [db.version, await db.getAll('pointage')];
    db.close();
    expect([version, events]).toEqual([5, getValues('pointage')]);
  });
});

describe('a database of version 6', () => {
  it('gets the index of bookings and keeps its scans', async () => {
    const db = await upgrade(6, version5);
    expect(await db.countFromIndex('certificates', 'booking')).toBe(0);
    expect(await db.getAll('pointage')).toEqual(getValues('pointage'));
  });
});

describe('data from before 1.0.0', () => {
  const base = { sent: 0, timestamp: 1, time: 1, reader: north, campaign: 'fete', own: true };
  const events = [
    { ...base, event_uuid: '1', certificate_uuid: 'a', type: 'seen', answer: 'local' },
    { ...base, event_uuid: '2', certificate_uuid: 'a', type: 'seen', answer: 'seen' },
    { ...base, event_uuid: '3', certificate_uuid: 'b', type: 'exit', answer: 'local' },
    { ...base, event_uuid: '4', certificate_uuid: 'c', type: 'refused', reason: 'early' },
    { ...base, event_uuid: '5', certificate_uuid: 'b', type: 'undo', related: '3' },
    { ...base, event_uuid: '6', certificate_uuid: 'd', type: 'seen', sent: 1, outcome: 'first' },
  ];
  const contents: Record<string, Pick<DumpedStore, 'keys' | 'values'>> = {
    pointage: { values: events },
    readers: { values: [{ uuid: north, name: 'Nord' }] },
    peerScans: { values: [{ phone: 'phone', number: 1, campaign: 'fete', due: 1 }] },
    meta: { keys: ['counters-fete'], values: [{ inside: 7 }] },
  };
  const allStores = version5.map((store) => ({ ...store, values: [], ...contents[store.name] }));

  it.each([
    [3, allStores.filter(({ name }) => name in contents)],
    [5, allStores],
  ])('in a database of version %i keeps the unsent scans', async (version, stores) => {
    const db = await upgrade(version, stores);

    expect((await listPending(db, north)).map(toUploadedEvent)).toMatchObject([
      { type: 'seen', answer: 'admitted', zone: 'main', offline: true },
      { type: 'refused', answer: 'duplicate' },
      { type: 'exit', answer: 'left', offline: true },
      { type: 'refused', answer: 'early' },
      { type: 'undo', related: '3' },
    ]);
    expect(await preview(db, 'a')).toBe('duplicate');
    expect([await db.count('readers'), await db.count('peerScans'), await db.count('meta')]).toEqual([
      0, 0, 0,
    ]);
  });
});
