import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { localData } from '../../src/shared/browser/site-data';
import { EarlierLinks } from '../../src/tallying/scanner/session/earlier-links';
import { loadReviewItems } from '../../src/tallying/scans/review-items';
import { recordLocalScan, recordUndo } from '../../src/tallying/scans/scans';
import { recordWalkIn } from '../../src/tallying/scans/walk-ins';
import { downloadSnapshot } from '../../src/tallying/snapshot/download';
import { openDatabase, type ActorsDb, type StoredReader } from '../../src/tallying/storage/database';
import { syncReader } from '../../src/tallying/sync/sync';
import { Door } from '../kit/door';
import { fakeNetwork, type FakeNetwork } from '../kit/fake-fetch';
import { freshDatabase, north, record, scanOf, south, storedReader } from '../kit/readers';
import { loadPreview, receivePush } from '../kit/scans';

const oldLink: StoredReader = { ...storedReader(north, 'Parking'), id: 'public-old' };
const newLink: StoredReader = { ...storedReader(south, 'Parking'), id: 'public-new' };
let db: ActorsDb;
let door: Door;
let network: FakeNetwork;

beforeEach(async () => {
  await freshDatabase();
  db = await openDatabase();
  door = new Door();
  network = fakeNetwork(door);
  for (const reader of [oldLink, newLink]) {
    door.addReader(reader.uuid, reader.name, reader.id);
    await db.put('readers', reader);
  }
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const previewUnderNewLink = async () => (await loadPreview(db, newLink, scanOf('a'))).answer;

describe('the unsent scans of an earlier link', () => {
  let links: EarlierLinks;

  beforeEach(() => {
    links = new EarlierLinks(() => newLink);
  });

  it('are listed while it is closed, and sent under it once it is reopened', async () => {
    const clock = vi.spyOn(performance, 'now').mockReturnValue(0);
    await recordLocalScan(db, oldLink, scanOf('a'));
    network.fault = { status: 403, body: { err_class: 'reader_expired' } };
    await links.upload(db);
    expect(await links.listWithUnsentScans(db)).toEqual([
      { name: 'Parking', pending: 1, refusal: 'reader_expired' },
    ]);

    network.fault = null;
    await links.upload(db);
    expect(door.log).toEqual([]);

    clock.mockReturnValue(30_000);
    await links.upload(db);
    expect(door.log).toMatchObject([{ certificate: 'a', reader: oldLink.id }]);
    expect(await links.listWithUnsentScans(db)).toEqual([]);
  });

  it('include those that waited outside a full database', async () => {
    localData.setItem(`actors.unsaved-scans.${oldLink.uuid}`, JSON.stringify([record()]));
    expect(await links.listWithUnsentScans(db)).toMatchObject([{ pending: 1 }]);

    await links.upload(db);
    expect(door.log).toHaveLength(1);
  });

  it('are sent with its walk-ins', async () => {
    await recordWalkIn(db, oldLink, {
      certificate: 'a',
      firstName: 'Ada',
      surname: '',
      email: null,
      type: null,
    });
    await links.upload(db);
    expect(door.walkIns).toEqual(['a']);
  });

  it('do not include those of this link or of another event', async () => {
    const other = { ...oldLink, campaign: { slug: 'other', name: 'Other' } };
    await db.put('readers', other);
    await recordLocalScan(db, other, scanOf('a'));
    await recordLocalScan(db, newLink, scanOf('b'));
    expect(await links.listWithUnsentScans(db)).toEqual([]);
  });
});

describe('the sent scans of an earlier link', () => {
  // The API copies the entries of a replaced ticket. It shows a reader its own UUID, and others the public ID.
  const copy = { event: 'copy', certificate: 'a', type: 'seen', answer: 'admitted', related: 'original' };
  const row = { ...copy, timestamp: 1000, received: 2000, reader_name: 'Parking', reader: oldLink.id };

  it('count once after their ticket was replaced', async () => {
    await receivePush(db, oldLink, { events: [{ ...row, reader: oldLink.uuid }] });
    await receivePush(db, newLink, { events: [row] });

    expect(await loadReviewItems(db, newLink)).toEqual([]);
    expect(await db.getAllKeys('pointage')).toEqual(['copy']);
  });

  it('count once if an older page stored the copy under the UUID', async () => {
    const stored = { event_uuid: 'copy', certificate_uuid: 'a', received: 2000, own: false };
    await db.put('pointage', record({ ...stored, sent: 1, reader: oldLink.uuid }));
    await receivePush(db, newLink, { events: [row] });

    expect(await db.getAllKeys('pointage')).toEqual(['copy']);
  });

  it('stay undone if another device with that link made them', async () => {
    await receivePush(db, oldLink, { events: [{ ...row, reader: oldLink.uuid }] });
    await receivePush(db, newLink, { events: [{ ...row, event: 'undo', type: 'undo', related: 'copy' }] });

    expect(await previewUnderNewLink()).toBe('admitted');
  });

  it.each([true, false])('stay undone with a new snapshot (undo sent: %s)', async (isUndoSent) => {
    const entry = await recordLocalScan(db, oldLink, scanOf('a'));
    await syncReader(db, oldLink);
    await recordUndo(db, oldLink, entry!.event_uuid);
    if (isUndoSent) await syncReader(db, oldLink);
    await downloadSnapshot(db, newLink, () => {});

    expect(await previewUnderNewLink()).toBe('admitted');
  });
});
