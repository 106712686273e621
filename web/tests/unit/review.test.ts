import { describe, expect, it } from 'vitest';
import { getDefaultTerms } from '../../src/tallying/admission/terms';
import type { TallyRecord } from '../../src/tallying/storage/database';
import { listReviewItems } from '../../src/tallying/scans/review';
import { north, record, south, storedReader } from '../kit/readers';

const reader = storedReader(north, 'Nord');
const other = { reader: south, reader_name: 'Sud', own: false, sent: 1 } as const;
const listKinds = (...records: TallyRecord[]) => listReviewItems(reader, records).map(({ kind }) => kind);

describe('listReviewItems', () => {
  const theirs = record({ ...other, time: 8 });
  const mine = record({ time: 10 });

  it('shows both readers the same conflict', () => {
    const atNorth = listReviewItems(reader, [mine, theirs]);
    const atSouth = listReviewItems(storedReader(south, 'Sud'), [
      { ...theirs, own: true },
      { ...mine, own: false },
    ]);
    for (const items of [atNorth, atSouth]) {
      expect(items).toMatchObject([
        { kind: 'conflict', first: { reader: south }, record: { reader: north } },
      ]);
    }
  });

  it('ignores refusals, other certificates and other zones', () => {
    expect(listKinds(theirs, record({ time: 10, decision: 'duplicate' }))).toEqual([]);
    expect(listKinds(theirs, record({ certificate_uuid: 'b' }))).toEqual([]);
    expect(listKinds(mine, record({ ...other, zone: 'vip' }), record({ ...other, zone: 'vip' }))).toEqual([]);
  });

  it.each([
    ['a late exit', { ...other, type: 'exit', time: 9 }],
    ['a resolution', { ...other, type: 'resolve', related: mine.event_uuid }],
    ['an undo of the first entry', { ...other, type: 'undo', related: theirs.event_uuid }],
    ['an undo by staff', { ...other, type: 'undo', related: mine.event_uuid, staff: true }],
  ])('closes a conflict after %s', (_, change) => {
    expect(listKinds(theirs, mine, record(change))).toEqual([]);
  });

  it("keeps a conflict that another reader's undo names", () => {
    expect(listKinds(theirs, mine, record({ ...other, type: 'undo', related: mine.event_uuid }))).toEqual([
      'conflict',
    ]);
  });

  it('lists offline entries that the API would have refused, and scans that it will not accept', () => {
    const items = listReviewItems(reader, [
      record({ terms: { ...getDefaultTerms(3), objection: 'blocked' }, time: 3 }),
      record({ certificate_uuid: 'u', acceptedLocally: true, decision: 'unknown', time: 2 }),
      record({ certificate_uuid: 'x', refusal: 'bad request', sent: 1, time: 1 }),
    ]);
    expect(items).toMatchObject([
      { kind: 'refused-later', reason: 'blocked' },
      { kind: 'refused-later', reason: 'unknown' },
      { kind: 'not-taken' },
    ]);
  });
});
