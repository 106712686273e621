import { L } from '../../../shared/i18n';
import { splitQuery, toKey } from '../../certificates/name-query';

/** What a search has been able to look at. */
export interface SearchCoverage {
  readonly text: string;
  readonly maySearchOnline: boolean;
  /** Whether this phone has downloaded the names of all attendees. */
  readonly hasAllNames: boolean;
  readonly isOnline: boolean;
  readonly hasSearchedOnline: boolean;
}

const minLetters = 3;

export const isEmailOrNumber = (text: string): boolean => /[@\d]/.test(text);

/** Returns whether a text looks like "table 4". Only the values of details are searched. */
export const isLabelledNumber = (text: string): boolean => /^\p{L}{3,} +\d{1,3}$/u.test(text.trim());

/** Returns whether the API looks for a text in the names. The rule follows `SearchTerms` in the C# code. */
function isSpecific(text: string): boolean {
  const words = new Set(splitQuery(text).map(toKey));
  const lengths = [...words].map((word) => word.replace(/[\u2e80-\uffff]/g, '..').length);
  return lengths.filter((length) => length > 1).reduce((sum, length) => sum + length, 0) >= minLetters;
}

/** Returns whether a text is two letters, which the API matches only with a whole given name or surname. */
const isShortName = (text: string): boolean =>
  /^\p{L}{2}$/u.test(
    splitQuery(text)
      .map(toKey)
      .join(' ')
      .replace(/[\u2e80-\uffff]/g, 'aa'),
  );

/**
 * Returns whether to ask the API unprompted. An address or a number matches only once it is typed in full.
 * @param mayKnowMore Whether the text may name a buyer or a returning walk-in, whom only the API knows.
 */
export function needsOnlineSearch(coverage: SearchCoverage, mayKnowMore = false): boolean {
  const { text, maySearchOnline, hasAllNames, isOnline, hasSearchedOnline } = coverage;
  const otherWords = splitQuery(text).filter((word) => !isEmailOrNumber(word));
  const hasName = isSpecific(otherWords.join(' ')) || isShortName(text);
  return hasName && maySearchOnline && isOnline && (!hasAllNames || mayKnowMore) && !hasSearchedOnline;
}

/** Says how to find an email address or a number that this phone does not hold. */
export const describeOnlineOnlySearch = ({ isOnline }: SearchCoverage): string =>
  isOnline
    ? L('To look for this among all attendees, select “Search online”.')
    : L('Email addresses and ticket numbers can only be searched online.');

/** Says which attendees may be missing from the results, or returns an empty string. */
export function describeSearchLimit(coverage: SearchCoverage): string {
  const { text, maySearchOnline, hasAllNames, isOnline, hasSearchedOnline } = coverage;
  if (!maySearchOnline) {
    return [
      L('This scanner has no attendee list. It finds only the names on tickets that it has scanned.'),
      L('The organiser can allow it to search by name.'),
    ].join(' ');
  }
  const isSearchable = isSpecific(text) || isEmailOrNumber(text);
  if (hasSearchedOnline && isSearchable) return '';
  if (hasAllNames) return isOnline ? '' : L('Offline, attendees added since the last sync are missing.');
  if (!isOnline)
    return L('Offline, only the names already on this phone are found. Other attendees may match.');
  if (isSearchable) return L('Only this phone has been searched so far. Other attendees may match.');
  return text.trim() === '' ? '' : L('Type at least three letters to search all attendees.');
}
