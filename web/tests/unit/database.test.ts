import { openDB } from 'idb';
import { beforeEach, describe, expect, it } from 'vitest';
import {
  closeDatabase,
  databaseName,
  openDatabase,
  type ActorsDb,
  type TallyRecord,
} from '../../src/shared/database';
import { toUploadedEvent } from '../../src/shared/reader-api';
import { loadOccupancy } from '../../src/shared/tally/counters';
import { loadCursor, updateCursor } from '../../src/shared/tally/cursors';
import { countPending, listPending } from '../../src/shared/tally/outbox';
import { refusalRetentionSeconds } from '../../src/shared/tally/records';
import { deleteOldData } from '../../src/shared/tally/retention';
import { previewScan } from '../../src/shared/tally/scans';
import { freshDatabase, legacyRecord, north, record, scanOf, storedReader } from '../kit/readers';

const now = 100_000_000;
const old = now - refusalRetentionSeconds - 1;
const reader = { ...storedReader(north, 'Nord'), openedAt: now };
let db: ActorsDb;

beforeEach(async () => {
  await freshDatabase();
  db = await openDatabase();
});

async function store(...records: readonly TallyRecord[]): Promise<void> {
  for (const entry of records) await db.put('pointage', entry);
}

describe('deleteOldData', () => {
  beforeEach(() => db.put('readers', reader));

  it('deletes only the refusals that are older than a day', async () => {
    await store(
      record({ event_uuid: 'old refusal', type: 'refused', sent: 1, time: old }),
      record({ event_uuid: 'old question', decision: 'closed', sent: 1, time: old, own: false }),
      record({ event_uuid: 'refusal', type: 'refused', sent: 1, time: old + 2 }),
      ...['exit', 'resolve', 'seen', 'undo'].map((type) =>
        record({ event_uuid: type, type, sent: 1, time: 1 }),
      ),
    );
    await deleteOldData(db, now);
    expect(await db.getAllKeys('pointage')).toEqual(['exit', 'refusal', 'resolve', 'seen', 'undo']);
  });

  it('keeps unsent and rejected events', async () => {
    await store(
      record({ type: 'refused', sent: 0, time: old }),
      record({ sent: 1, time: old, refusal: 'bad request' }),
    );
    await deleteOldData(db, now);
    expect(await db.count('pointage')).toBe(2);
  });

  it('deletes refusals in several batches', async () => {
    const tx = db.transaction('pointage', 'readwrite');
    for (let i = 0; i < 520; i++) await tx.store.put(record({ type: 'refused', sent: 1, time: old - i }));
    await tx.done;
    await deleteOldData(db, now);
    expect(await db.count('pointage')).toBe(0);
  });

  it.each([
    ['expired', { validityEnd: old }, null],
    ['was removed', { openedAt: old }, { code: 'reader_unknown' }],
    ['was not used for a month', { openedAt: now - 31 * 86_400 }, null],
  ])('deletes the data of a campaign whose reader %s, except unsent scans', async (_, change, refusal) => {
    await db.put('readers', { ...reader, ...change });
    await updateCursor(db, north, { logPosition: 'p9', hasAllEvents: true, refusal });
    await db.put('certificates', scanOf('a').certificate);
    await store(
      record({ sent: 1 }),
      record({ event_uuid: 'unsent' }),
      record({ sent: 1, campaign: 'no reader' }),
    );
    await deleteOldData(db, now);
    expect(await db.getAllKeys('pointage')).toEqual(['unsent']);
    expect(await db.count('certificates')).toBe(0);
    expect(await loadCursor(db, north)).toEqual({ reader: north, lastSync: null, refusal });
  });
});

describe('a database of the previous page', () => {
  const answerFor = async (certificate: string) =>
    (await previewScan(db, reader, scanOf(certificate))).answer;

  /** Creates the database as version 0.1.0 did, then opens it with the current schema. */
  async function upgrade(...records: readonly TallyRecord[]): Promise<void> {
    await freshDatabase();
    const previous = await openDB(databaseName, 3, {
      upgrade(created) {
        const tally = created.createObjectStore('pointage', { keyPath: 'event_uuid' });
        tally.createIndex('certificate_uuid', 'certificate_uuid');
        tally.createIndex('outbox', ['reader', 'sent']);
        tally.createIndex('peerChange', ['campaign', 'peerChange']);
        created.createObjectStore('cursors', { keyPath: 'reader' });
        created.createObjectStore('certificates', { keyPath: 'certificate' });
        created.createObjectStore('meta');
      },
    });
    for (const entry of records) await previous.put('pointage', entry);
    await previous.put('cursors', {
      reader: north,
      events: 'p9',
      certificates: 'p3',
      lastSync: 5,
      refusal: null,
    });
    previous.close();
    db = await openDatabase();
  }

  it('keeps the meaning of its scans', async () => {
    await upgrade(
      legacyRecord({ certificate_uuid: 'offline', answer: 'local', insideChange: 1 }),
      legacyRecord({ certificate_uuid: 'unconfirmed', answer: 'unconfirmed' }),
      legacyRecord({ certificate_uuid: 'online', answer: 'confirmed', sent: 1, outcome: 'first' }),
      legacyRecord({ certificate_uuid: 'peer', own: false, sent: 1, peerChange: 1 }),
      legacyRecord({ certificate_uuid: 'refused', type: 'refused', reason: 'early' }),
      legacyRecord({ certificate_uuid: 'revoked', answer: 'refused', sent: 1, outcome: 'revoked' }),
      legacyRecord({ certificate_uuid: 'left', answer: 'confirmed', sent: 1, outcome: 'first' }),
      legacyRecord({ certificate_uuid: 'left', type: 'exit', answer: 'local', time: 1001 }),
    );
    for (const certificate of ['offline', 'unconfirmed', 'online', 'peer'])
      expect(await answerFor(certificate), certificate).toBe('duplicate');
    for (const certificate of ['refused', 'revoked', 'left'])
      expect(await answerFor(certificate), certificate).toBe('admitted');
    expect(await loadOccupancy(db, reader, now)).toMatchObject({ inside: 2 });
    const uploads = (await listPending(db, north)).map(toUploadedEvent);
    expect(uploads).toMatchObject([
      { type: 'seen', offline: true },
      { type: 'seen', offline: true },
      { type: 'refused', reason: 'early' },
      { type: 'exit', offline: true },
    ]);
    expect(JSON.stringify(uploads)).not.toMatch(/answer|zone/);
  });

  it('reads a long history that is not indexed yet', async () => {
    await upgrade(
      ...Array.from({ length: 61 }, (_, time) => legacyRecord({ type: time % 2 ? 'exit' : 'seen', time })),
    );
    expect(await answerFor('certificate')).toBe('duplicate');
  });

  it('downloads the log and the certificates again', async () => {
    await upgrade();
    const { logPosition, feedPosition } = await loadCursor(db, north);
    expect([logPosition, feedPosition]).toEqual([undefined, undefined]);
  });
});

describe('a database with a newer schema version', () => {
  it('still takes scans from a page that was not reloaded yet', async () => {
    const version = db.version + 1;
    await closeDatabase();
    await new Promise<void>((resolve, reject) => {
      const request = indexedDB.open(databaseName, version);
      request.onerror = reject;
      request.onsuccess = () => {
        request.result.close();
        resolve();
      };
    });
    db = await openDatabase();
    await store(record({ event_uuid: 'scanned' }));
    expect(db.version).toBe(version);
    expect(await countPending(db, north)).toBe(1);
    await closeDatabase();
  });
});
