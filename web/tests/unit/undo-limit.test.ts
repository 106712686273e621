import { beforeEach, describe, expect, it } from 'vitest';
import { recordLocalScan, recordUndo } from '../../src/tallying/scans/scans';
import { exceedsUndoLimit } from '../../src/tallying/scans/undo-limit';
import { openDatabase, type TallyRecord } from '../../src/tallying/storage/database';
import { freshDatabase, north, record, scanOf, south, storedReader } from '../kit/readers';
import { receivePush } from '../kit/scans';

describe('the undo limit', () => {
  const reader = storedReader(north, 'Nord');
  const now = Date.now() / 1000;
  const overADayAgo = now - 25 * 3_600;

  beforeEach(freshDatabase);

  it.each([
    ['entry', [false, false, true, false]],
    ['both', [false, false, false, false]],
  ] as const)('is two per ticket for entry readers only (%s)', async (direction, expected) => {
    const db = await openDatabase();
    const results: boolean[] = [];
    for (const ticket of ['a', 'a', 'a', 'b']) {
      const scan = (await recordLocalScan(db, reader, scanOf(ticket)))!;
      results.push(await exceedsUndoLimit(db, { ...reader, direction }, scan.event_uuid));
      await recordUndo(db, reader, scan.event_uuid);
    }
    expect(results).toEqual(expected);
  });

  it.each<[string, boolean, Partial<TallyRecord>, Partial<TallyRecord>]>([
    ['of another door', true, { own: false, reader: 'south' }, { own: false, reader: 'south' }],
    ['that are old but unsent', true, { time: overADayAgo, sent: 0 }, {}],
    ['that are old but arrived today', true, { time: overADayAgo, received: now }, {}],
    ['that arrived over a day ago', false, { received: overADayAgo }, {}],
    ['by staff', false, { staff: true }, {}],
    ['that the API rejected', false, { related: undefined }, {}],
    ['of exits', false, {}, { type: 'exit' }],
    ['of unanswered questions', false, {}, { decision: 'ask' }],
  ])('after two undos %s is reached: %s', async (_, expected, undoChange, targetChange) => {
    const db = await openDatabase();
    for (const target of [record(targetChange), record(targetChange)]) {
      const undo = record({ type: 'undo', related: target.event_uuid, sent: 1, time: now, ...undoChange });
      await db.add('pointage', target);
      await db.add('pointage', undo);
    }
    const scan = record();
    await db.add('pointage', scan);
    expect(await exceedsUndoLimit(db, reader, scan.event_uuid)).toBe(expected);
  });

  it.each([
    ['undone', true],
    ['unknown', false],
  ])('after two undos of missing scans with the outcome %s is reached: %s', async (outcome, expected) => {
    const db = await openDatabase();
    const undo = { certificate: 'certificate', type: 'undo', reader: south, timestamp: now, outcome };
    const events = ['a', 'b'].map((related) => ({ ...undo, event: `undo of ${related}`, related }));
    await receivePush(db, reader, { events });
    const scan = record();
    await db.add('pointage', scan);
    expect(await exceedsUndoLimit(db, reader, scan.event_uuid)).toBe(expected);
  });
});
