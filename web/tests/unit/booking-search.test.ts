import { afterEach, expect, it, vi } from 'vitest';
import { AttendeeSearch } from '../../src/tallying/scanner/desk/attendee-search';
import { needsOnlineSearch } from '../../src/tallying/scanner/desk/search-coverage';
import { downloadSnapshot } from '../../src/tallying/snapshot/download';
import { createScanner } from '../kit/scanner';

const id = (digit: number) => `33333333-3333-4333-8333-33333333333${digit}`;

afterEach(() => vi.unstubAllGlobals());

it('lists the unnamed tickets that were booked with a revoked match', async () => {
  const { db, door, session } = await createScanner();
  session.reader = { ...session.reader, holdsNames: true };
  await db.put('readers', session.reader);
  const booking = id(0);
  door.snapshotTickets.push(
    { certificate: id(1), booking, revoked: true, data: { name: 'Dave Singh' } },
    { certificate: id(2), booking, data: {} },
    { certificate: id(3), booking, data: { name: 'Mere' } },
    { certificate: id(4), booking: id(9), data: {} },
  );
  await downloadSnapshot(db, session.reader, () => {});

  const found = await new AttendeeSearch(session).find('singh');

  expect(found?.attendees.map(({ certificate }) => certificate.certificate)).toEqual([id(1), id(2)]);
  expect(found?.hasBookings).toBe(true);
});

it('asks the API for a name that may be that of a buyer', () => {
  const coverage = {
    text: 'scouts',
    maySearchOnline: true,
    hasAllNames: true,
    isOnline: true,
    hasSearchedOnline: false,
  };

  expect(needsOnlineSearch(coverage, true)).toBe(true);
  expect(needsOnlineSearch({ ...coverage, isOnline: false }, true)).toBe(false);
});
