import { describe, expect, it } from 'vitest';
import { describeSearchLimit, needsOnlineSearch } from '../../src/reader/search-coverage';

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
    [{ hasSearchedOnline: true }, false, /^$/],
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
