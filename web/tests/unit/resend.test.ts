import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Synchroniser } from '../../src/tallying/sync/synchroniser';
import { syncReader } from '../../src/tallying/sync/sync';
import { findCertificate } from '../../src/tallying/storage/certificates';
import { loadSnapshot } from '../../src/tallying/snapshot/storage';
import { loadEpochState } from '../../src/tallying/sync/epoch';
import { record, scanOf } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';

let scanner: Scanner;
const sync = () => syncReader(scanner.db, scanner.session.reader);
const addSent = (change: Parameters<typeof record>[0] = {}) =>
  scanner.db.add('pointage', record({ sent: 1, time: Date.now() / 1000 - 60, ...change }));

beforeEach(async () => {
  scanner = await createScanner();
  scanner.door.epoch = 'first';
  await sync();
});

afterEach(() => vi.unstubAllGlobals());

describe('a new epoch', () => {
  it('brings back recent events once, newest first, with their stored times and answers', async () => {
    const time = Date.now() / 1000 - 600;
    const entry = await addSent({ time });
    const undo = await addSent({ type: 'undo', related: entry });
    await addSent({ decision: 'ask' });
    await addSent({ refusal: 'bad-request' });
    await addSent({ time: time - 8 * 86_400 });
    await sync();
    expect(scanner.door.log).toEqual([]);

    scanner.door.epoch = 'second';
    await sync();

    expect(scanner.door.log).toMatchObject([
      { event: undo, related: entry },
      { event: entry, timestamp: time, answer: 'admitted' },
    ]);
    expect((await loadEpochState(scanner.db, scanner.session.reader.uuid)).resend).toBeUndefined();
  });

  it('repeats events that were not confirmed', async () => {
    await addSent();
    scanner.door.epoch = 'second';
    scanner.door.undecided = true;
    expect(await sync()).toMatchObject({ unconfirmedCount: 1 });
    scanner.door.undecided = false;
    await sync();
    expect(scanner.door.log).toHaveLength(1);
  });

  it('discards changes to tickets that the database has lost', async () => {
    const { db, door, session } = scanner;
    const certificate = crypto.randomUUID();
    const synchroniser = new Synchroniser(false, () => {});
    door.snapshotTickets.push({ certificate });
    await synchroniser.run(db, session.reader);
    await db.put('certificates', { ...scanOf(certificate).certificate, revision: 9, blocked: true });

    door.epoch = 'second';
    await synchroniser.run(db, session.reader);
    await synchroniser.run(db, session.reader);

    const found = await findCertificate(db, await loadSnapshot(db, session.reader), certificate);
    expect(found?.blocked).toBe(false);
  });
});
