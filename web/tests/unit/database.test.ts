import { beforeEach, describe, expect, it } from 'vitest';
import { openDatabase, type ActorsDb, type TallyRecord } from '../../src/tallying/storage/database';
import { loadCursor, updateCursor } from '../../src/tallying/storage/cursors';
import { refusalRetentionSeconds } from '../../src/tallying/scans/records';
import { deleteOldData } from '../../src/tallying/storage/retention';
import { freshDatabase, north, record, scanOf, storedReader } from '../kit/readers';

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
