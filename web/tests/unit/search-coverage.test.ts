import { describe, expect, it } from 'vitest';
import { formatDetail } from '../../src/tallying/scanner/desk/attendee-row';
import {
  describeOnlineOnlySearch,
  describeSearchLimit,
  isLabelledNumber,
  needsOnlineSearch,
} from '../../src/tallying/scanner/desk/search-coverage';

const newScanner = {
  text: 'durand',
  maySearchOnline: true,
  hasAllNames: false,
  isOnline: true,
  hasSearchedOnline: false,
};

describe('the coverage of a search', () => {
  it.each([
    [{}, true, /Only this phone/],
    [{ text: '李明' }, true, /Only this phone/],
    [{ text: 'durand@exa' }, false, /Only this phone/],
    [{ text: 'martin 1938' }, true, /Only this phone/],
    [{ text: 'ABC-1938' }, false, /Only this phone/],
    [{ hasSearchedOnline: true }, false, /^$/],
    [{ text: 'Jo' }, true, /three letters/],
    [{ text: '李' }, true, /three letters/],
    [{ text: 'J' }, false, /three letters/],
    [{ text: 'du', hasSearchedOnline: true }, false, /three letters/],
    [{ isOnline: false }, false, /Other attendees may match/],
    [{ maySearchOnline: false }, false, /no attendee list/],
    [{ hasAllNames: true }, false, /^$/],
    [{ hasAllNames: true, isOnline: false }, false, /since the last sync/],
  ])('decides whether to ask the API, and says what may be missing (%j)', (change, asks, limit) => {
    const coverage = { ...newScanner, ...change };
    expect(needsOnlineSearch(coverage)).toBe(asks);
    expect(describeSearchLimit(coverage)).toMatch(limit);
  });
});

it('asks for a connection only while offline', () => {
  expect(describeOnlineOnlySearch(newScanner)).toMatch(/select “Search online”/);
  expect(describeOnlineOnlySearch({ ...newScanner, isOnline: false })).toMatch(/only be searched online/);
});

it('tells a label with a number from a ticket number', () => {
  expect(['table 4', 'AB-1234', '1234 567', 'a4@example.org'].filter(isLabelledNumber)).toEqual(['table 4']);
});

it('shows only short details with their label', () => {
  const details = Object.entries({ Table: '3', Diet: 'Vegan', company: 'IBM' });
  expect(details.map(formatDetail)).toEqual(['Table 3', 'Vegan', 'IBM']);
});
