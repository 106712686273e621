// The grammar of page selections. The API has the same one in grains/Printing/Files/PageRangeSyntax.cs, and
// both implementations run the cases in tests/page-ranges/cases.json.

import { removeDirectionMarks } from '../../shared/text/typed-code';

export interface PageRange {
  readonly first: number;
  readonly last: number;
}

const maxTextLength = 1_000;
/** Larger numbers are read as this one, which is beyond the end of every file. */
const maxPage = 2 ** 31 - 1;
/** The hyphens, dashes and minus signs of keyboards and word processors, and the French "à". */
const dashes = /[-\u2010-\u2015\u2212\uff0dà]/;
/** The ASCII, Arabic, ideographic and full-width commas, and the semicolon. */
const commas = /[,\u060c\u3001\uff0c;]/;
/** The zeros of the ASCII, Arabic, Persian, Devanagari and full-width digits. */
const zeros = [0x30, 0x660, 0x6f0, 0x966, 0xff10];

/**
 * Parses a selection such as `1-5, 8`. Returns an empty list for all pages, and null if the text is invalid.
 * White space may surround a number, but not split it: `1 2` could mean one page or two.
 */
export function parsePageRanges(text: string): readonly PageRange[] | null {
  if (text.length > maxTextLength) return null;
  if (trim(text) === '') return [];
  const ranges: PageRange[] = [];
  for (const item of removeDirectionMarks(text).split(commas)) {
    const bounds = item.split(dashes).map(parsePageNumber);
    const first = bounds[0];
    const last = bounds.at(-1);
    if (bounds.length > 2 || !first || !last || first > last) return null;
    ranges.push({ first, last });
  }
  return ranges;
}

/** Writes ranges in canonical form: ASCII without white space or leading zeros. */
export const formatRanges = (ranges: readonly PageRange[]): string =>
  ranges.map(({ first, last }) => (first === last ? `${first}` : `${first}-${last}`)).join(',');

/** Returns the canonical form of a selection. Invalid text is returned unchanged, so that it stays invalid. */
export function canonicalisePageRanges(text: string): string {
  const ranges = parsePageRanges(text);
  return ranges ? formatRanges(ranges) : text;
}

/** Returns a page number, or null if the text is not a number from 1. */
function parsePageNumber(text: string): number | null {
  let number = 0;
  for (const character of trim(text)) {
    const code = character.charCodeAt(0);
    const zero = zeros.find((candidate) => code >= candidate && code <= candidate + 9);
    if (zero === undefined) return null;
    number = Math.min(maxPage, number * 10 + code - zero);
  }
  return number > 0 ? number : null;
}

/** Removes what Unicode and .NET call white space. JavaScript's own `trim` differs in two characters. */
const trim = (text: string): string => text.replace(/^\p{White_Space}+|\p{White_Space}+$/gu, '');
