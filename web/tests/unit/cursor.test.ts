import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Snapshot } from '../../src/tallying/snapshot/snapshot';
import { rememberCertificate } from '../../src/tallying/storage/certificates';
import { getLastFullSync, isIncomplete, loadCursor, updateCursor } from '../../src/tallying/storage/cursors';
import { openDatabase, type ActorsDb } from '../../src/tallying/storage/database';
import { syncCertificates, syncReader } from '../../src/tallying/sync/sync';
import { Door } from '../kit/door';
import { fakeNetwork } from '../kit/fake-fetch';
import { freshDatabase, north, scanOf, south, storedReader } from '../kit/readers';
import { receivePush } from '../kit/scans';

const reader = storedReader(north, 'Nord');
let db: ActorsDb;
let door: Door;

beforeEach(async () => {
  await freshDatabase();
  db = await openDatabase();
  door = new Door();
  door.addReader(north, 'Nord');
  fakeNetwork(door);
});

afterEach(() => vi.unstubAllGlobals());

const event = (id: string) => ({
  certificate: 'c',
  event: id,
  reader: south,
  reader_name: 'Sud',
  timestamp: 5,
  type: 'seen',
  answer: 'admitted',
});
const cursor = async () => (await loadCursor(db, north)).logPosition;

describe('the cursor', () => {
  it('moves with a synchronisation, not with a push', async () => {
    door.log.push(event('a'));
    await syncReader(db, reader);
    expect(await cursor()).toBe('p1');
    expect(await receivePush(db, reader, { events: [event('b')], cursor: '', more: false })).toBe(true);
    expect(await cursor()).toBe('p1');
    expect(await db.get('pointage', 'b')).toMatchObject({ reader_name: 'Sud', sent: 1 });
  });

  it('requires a sync when a push reports more events', async () => {
    expect(await receivePush(db, reader, { events: [], cursor: '', more: true })).toBe(false);
  });

  it('is unchanged by a malformed message', async () => {
    for (const nonsense of [null, 7, 'x', {}, { events: 3 }, { events: [{}] }]) {
      await receivePush(db, reader, nonsense);
    }
    expect(await cursor()).toBeUndefined();
    expect(await db.count('pointage')).toBe(0);
  });

  it('deduplicates known events', async () => {
    await receivePush(db, reader, { events: [event('a'), event('a')], cursor: '' });
    door.log.push(event('a'));
    await syncReader(db, reader);
    expect(await db.count('pointage')).toBe(1);
  });
});

describe('completeness', () => {
  const lacksData = async () => isIncomplete(reader, await loadCursor(db, north));
  const answerWith = (data: object) =>
    vi.stubGlobal(
      'fetch',
      vi.fn().mockResolvedValueOnce(Response.json(data)).mockRejectedValue(new TypeError()),
    );

  beforeEach(async () => {
    await syncReader(db, reader);
    expect(await lacksData()).toBe(true);
    await syncCertificates(db, reader);
    expect(await lacksData()).toBe(false);
  });

  it.each([{ more: true }, { gap: true }])('ends with a log page that says %j', async (page) => {
    const { lastSync } = await loadCursor(db, north);
    answerWith({ timestamp: 'p1', events: [event('a')], ...page });
    await syncReader(db, reader);
    expect(await lacksData()).toBe(true);
    expect(await loadCursor(db, north)).toMatchObject({ lastSync });
  });

  it('dates from the last certificate sync when only the log was refreshed', async () => {
    await updateCursor(db, north, { certificatesAt: 1_000 });
    await syncReader(db, reader);
    expect(getLastFullSync(reader, await loadCursor(db, north))).toBe(1_000);
  });

  it('is lost when the certificate download is interrupted', async () => {
    answerWith({ cursor: 'p2', more: true, certificates: [] });
    await syncCertificates(db, reader);
    expect(await lacksData()).toBe(true);
  });
});

describe('the certificates feed', () => {
  const fromCode = {
    ...scanOf('c').certificate,
    version: 5,
    validityEnd: 10,
    data: { name: 'Ada' },
    dataVersion: 5,
  };
  const fromFeed = {
    certificate: 'c',
    version: 5,
    revision: 2,
    type: 'vip',
    blocked: true,
    note: 'Check ID',
  };

  it.each([4, 5, 6])('is not overwritten by a QR code of version %d', async (version) => {
    door.feed.push({ ...fromFeed, validityEnd: 99 });
    await syncCertificates(db, reader);
    expect(await rememberCertificate(db, Snapshot.empty, { ...fromCode, version })).toMatchObject({
      type: 'vip',
      blocked: true,
      note: 'Check ID',
      revision: 2,
      validityEnd: version > 5 ? 10 : 99,
      data: { name: 'Ada' },
    });
  });

  it('unblocks a ticket with a newer revision, and ignores an older one', async () => {
    await rememberCertificate(db, Snapshot.empty, fromCode);
    door.feed.push(fromFeed, { ...fromFeed, revision: 3, blocked: false, note: null }, fromFeed);
    await syncCertificates(db, reader);
    expect(await db.get('certificates', 'c')).toMatchObject({
      blocked: false,
      note: null,
      validityEnd: null,
    });
  });

  it('keeps revocations permanently and keeps the newest data', async () => {
    const status = { certificate: 'c', revoked: false, version: 5, validityStart: null, validityEnd: null };
    door.feed.push({ ...status, data: { name: 'New' } }, { ...status, version: 4, data: { name: 'Old' } });
    door.feed.push({ ...status, certificate: 'd', revoked: true }, { ...status, certificate: 'd' });
    await syncCertificates(db, reader);
    expect(await db.get('certificates', 'c')).toMatchObject({ version: 5, data: { name: 'New' } });
    expect(await db.get('certificates', 'd')).toMatchObject({ revoked: true });
    expect((await db.get('cursors', north))?.feedPosition).toBe('p1');
  });
});
