import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ReaderSession } from '../../src/tallying/scanner/session/reader-session';
import { openDatabase, type ActorsDb } from '../../src/tallying/storage/database';
import { countPending } from '../../src/tallying/sync/outbox';
import { Door } from '../kit/door';
import { fakeNetwork } from '../kit/fake-fetch';
import { freshDatabase, north, record, storedReader } from '../kit/readers';

const day = 86_400;
let db: ActorsDb;
let session: ReaderSession;
let isOpen: boolean;
let wasRejected: boolean;

// The link ended a day ago. The API opens it again when it receives a scan.
beforeEach(async () => {
  vi.stubGlobal('self', globalThis);
  vi.stubGlobal('addEventListener', () => {});
  await freshDatabase();
  db = await openDatabase();
  const network = fakeNetwork(new Door());
  const answer = fetch;
  isOpen = false;
  wasRejected = false;
  vi.stubGlobal('fetch', (url: string, init?: RequestInit) => {
    isOpen ||= typeof init?.body === 'string' && init.body.includes('"event":');
    network.fault = isOpen ? null : { status: 403, body: { err: 1, err_class: 'reader_expired' } };
    return answer(url, init);
  });
  const linkEnd = { at: Date.now() / 1000 - day, secondsAfterScan: 7 * day };
  const reader = { ...storedReader(north, 'Nord'), linkEnd };
  await db.put('readers', reader);
  session = new ReaderSession(reader, () => (wasRejected ||= session.configuration.rejection !== null));
});

afterEach(() => vi.unstubAllGlobals());

const waitForSync = () => vi.waitFor(() => expect(session.syncLoop.isRunning).toBe(false), 10_000);

describe('a link that the API holds to have ended', () => {
  it('does not stop a door whose offline scans keep it open', async () => {
    const time = Date.now() / 1000 - 2 * day;
    await db.put('pointage', record({ reader: north, own: true, sent: 0, time, timestamp: time }));

    session.syncLoop.requestSync();
    await waitForSync();

    expect(await countPending(db, north)).toBe(0);
    expect(session.reader.linkEnd).toBeUndefined();
    expect(wasRejected).toBe(false);
  });

  it('syncs as soon as it learns that it is open again', async () => {
    // Start from the API's own configuration, so that no changed setting causes the sync.
    isOpen = true;
    await session.configuration.refresh();
    await waitForSync();
    isOpen = false;
    await session.configuration.refresh();
    await waitForSync();
    expect(session.configuration.rejection?.code).toBe('reader_expired');

    isOpen = true;
    await session.configuration.refresh();

    expect(session.configuration.rejection).toBeNull();
    expect(session.syncLoop.isRunning).toBe(true);
    await waitForSync();
  });
});
