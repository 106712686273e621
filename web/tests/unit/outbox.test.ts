import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { closeDatabase, openDatabase, type ActorsDb } from '../../src/tallying/storage/database';
import { sendQuestion, syncReader } from '../../src/tallying/sync/sync';
import { updateCursor } from '../../src/tallying/storage/cursors';
import { countPending, listPending } from '../../src/tallying/sync/outbox';
import { recordLocalScan, recordUndo } from '../../src/tallying/scans/scans';
import { Door } from '../kit/door';
import { fakeNetwork, type FakeNetwork } from '../kit/fake-fetch';
import { freshDatabase, north, record, scanOf, south, storedReader } from '../kit/readers';
import { addQuestion } from '../kit/scans';

const reader = storedReader(north, 'Nord');
let db: ActorsDb;
let door: Door;
let network: FakeNetwork;

beforeEach(async () => {
  await freshDatabase();
  db = await openDatabase();
  door = new Door();
  door.addReader(north, 'Nord');
  door.addReader(south, 'Sud');
  network = fakeNetwork(door);
});

afterEach(() => vi.unstubAllGlobals());

/** Simulates a crash of the page or worker, which only the database survives. */
async function crash(): Promise<void> {
  await closeDatabase();
  db = await openDatabase();
}

const scan = async (certificate: string) => (await recordLocalScan(db, reader, scanOf(certificate)))!;

describe('the outbox', () => {
  it('sends a scan that was stored before a crash', async () => {
    const { event_uuid } = await scan('a');
    await crash();
    expect(await countPending(db, north)).toBe(1);
    expect(await syncReader(db, reader)).toMatchObject({ kind: 'synced' });
    expect(await countPending(db, north)).toBe(0);
    expect(await db.get('pointage', event_uuid)).toMatchObject({ sent: 1, decision: 'admitted' });
  });

  it('resends a scan idempotently after a lost response', async () => {
    await scan('a');
    network.fault = 'answer-lost';
    expect((await syncReader(db, reader)).kind).toBe('offline');
    expect(await countPending(db, north)).toBe(1);
    await crash();
    network.fault = null;
    await syncReader(db, reader);
    expect(await countPending(db, north)).toBe(0);
    expect(door.log).toHaveLength(1);
    expect(door.log[0]?.answer).toBe('admitted');
  });

  it('holds a scan made before a clock change until the API time is known', async () => {
    await db.add('pointage', record({ clockOrigin: 1 }));
    const server = fetch;
    vi.stubGlobal('fetch', (url: string, init?: RequestInit) =>
      url.includes('/configuration') ? Promise.resolve(new Response('', { status: 503 })) : server(url, init),
    );
    expect((await syncReader(db, reader)).kind).toBe('unknown');
    expect(network.posts).toEqual([]);
  });

  it('keeps all scans while offline, after 5xx and after malformed responses', async () => {
    await scan('a');
    const portal = { status: 200 };
    const unavailable = { status: 503, body: { title: 'unavailable' } };
    for (const fault of [
      'offline',
      portal,
      unavailable,
      { status: 429, body: {} },
      { status: 404 },
    ] as const) {
      network.fault = fault;
      expect((await syncReader(db, reader)).kind).not.toBe('synced');
      expect(await countPending(db, north)).toBe(1);
    }
  });

  it('keeps scans that are unconfirmed or missing from the response', async () => {
    await scan('a');
    door.undecided = true;
    expect(await syncReader(db, reader)).toMatchObject({ kind: 'synced', unconfirmedCount: 1 });
    expect(await listPending(db, north)).toMatchObject([{ sent: 0, decision: 'admitted' }]);
    door.undecided = false;
    await syncReader(db, reader);
    expect(await countPending(db, north)).toBe(0);
  });

  it("keeps a rejected reader's scans and the reason until the reader is accepted again", async () => {
    await scan('a');
    network.fault = {
      status: 403,
      body: { err: 1, err_class: 'reader-expired', err_desc: 'too late', data: null },
    };
    expect(await syncReader(db, reader)).toMatchObject({ kind: 'refused', status: 403 });
    expect(await countPending(db, north)).toBe(1);
    expect((await db.get('cursors', north))?.refusal).toEqual({ code: 'reader-expired' });
    network.fault = null;
    await syncReader(db, reader);
    expect((await db.get('cursors', north))?.refusal).toBeNull();
  });

  it('isolates an invalid scan, keeps its record and sends the others', async () => {
    const scans = await Promise.all(Array.from({ length: 40 }, (_, index) => scan(`c${index}`)));
    network.poison.add(scans[17]!.event_uuid);
    expect((await syncReader(db, reader)).kind).toBe('synced');
    expect(door.log).toHaveLength(39);
    expect(await countPending(db, north)).toBe(0);
    expect(await db.get('pointage', scans[17]!.event_uuid)).toMatchObject({ refusal: 'bad-request' });
  });

  it('does not reject a scan because of an invalid cursor', async () => {
    const { event_uuid } = await scan('a');
    await updateCursor(db, north, { logPosition: 'pzzz' });
    network.badCursor = 'pzzz';
    expect((await syncReader(db, reader)).kind).toBe('synced');
    expect(await db.get('pointage', event_uuid)).toMatchObject({ sent: 1, decision: 'admitted' });
  });

  it('sends and fetches more scans than fit in one batch', async () => {
    for (let i = 0; i < 510; i++) {
      const event = { certificate: `x${i}`, event: `e${i}`, timestamp: i };
      door.log.push({ ...event, reader: south, reader_name: 'Sud', type: 'seen', answer: 'admitted' });
    }
    const tx = db.transaction('pointage', 'readwrite');
    for (let i = 0; i < 510; i++) await tx.store.put(record({ certificate_uuid: `o${i}` }));
    await tx.done;
    expect(await syncReader(db, reader)).toMatchObject({ kind: 'synced' });
    expect(await db.count('pointage')).toBe(1_020);
    expect(await countPending(db, north)).toBe(0);
    const sending = network.posts.filter(({ events }) => events.length > 0);
    expect(sending.map(({ more }) => more === true)).toEqual([true, false]);
    expect(Math.max(...network.posts.map(({ events }) => events.length))).toBeLessThanOrEqual(500);
  });

  it('does not run concurrently', async () => {
    await scan('a');
    const results = await Promise.all([syncReader(db, reader), syncReader(db, reader)]);
    expect(results.map(({ kind }) => kind).sort()).toEqual(['busy', 'synced']);
    expect((await syncReader(db, reader)).kind).toBe('synced');
  });

  it('sends only its own reader’s scans', async () => {
    await scan('a');
    await syncReader(db, storedReader(south, 'Sud'));
    expect(await countPending(db, north)).toBe(1);
  });

  it('sends a question with the unsent events of its ticket only', async () => {
    await scan('b');
    const { event_uuid: entry } = await scan('a');
    await recordUndo(db, reader, entry);
    await recordUndo(db, reader, entry);
    const question = await addQuestion(db, reader, scanOf('a'));
    expect(await sendQuestion(db, reader, question, 2000)).toMatchObject({ kind: 'ok' });
    expect(network.posts[0]).toMatchObject({ protocol: 2, more: true, unsent: 1 });
    expect(network.posts[0]!.events).toHaveLength(3);
    expect(network.posts[0]!.events).toContainEqual(
      expect.objectContaining({ event: entry, answer: 'admitted', zone: 'main', offline: true }),
    );
    expect(await db.get('pointage', question.event_uuid)).toMatchObject({ decision: 'admitted' });
    expect(await countPending(db, north)).toBe(1);
  });
});
