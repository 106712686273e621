/** Replacements for letters, such as ß and ø, that Unicode normalisation does not reduce to a base letter. */
const letterReplacements = new Map(
  'ß:ss æ:ae œ:oe ø:o ł:l đ:d ð:d þ:th ħ:h ı:i ς:σ'.split(' ').map((pair) => [pair[0], pair.slice(2)]),
);

const maxQueryLength = 200;

/** Splits a name into lower-case words without accents. The rules match those of `NameKey` in the C# code. */
export const splitNameIntoWords = (text: string): string[] =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}\p{Cf}]/gu, '')
    .replace(/[^ -~]/g, (letter) => letterReplacements.get(letter) ?? letter)
    // U+02B9 to U+02BF are apostrophes that Unicode classifies as letters.
    .split(/[^\p{L}\p{N}]|[\u02b9-\u02bf]/u)
    .filter(Boolean);

const maxCachedFolds = 10_000;
const foldCache = new Map<string, string>();

/** Normalises the non-ASCII characters of the search keys in a snapshot. The API has normalised the others. */
export const normaliseSearchKeys = (keys: string): string =>
  keys.replace(/[\u0080-\uffff]+/g, foldCharacters).replace(/ +(?= )/g, '');

function foldCharacters(characters: string): string {
  let folded = foldCache.get(characters);
  if (folded === undefined) {
    // The surrounding letters keep a word break at either end.
    folded = splitNameIntoWords(`a${characters}a`).join(' ').slice(1, -1);
    if (foldCache.size < maxCachedFolds) foldCache.set(characters, folded);
  }
  return folded;
}

/**
 * Typed text that is matched against search keys, which list normalised words, each after a space. Case, accents and
 * word breaks are ignored: "obrien" finds "O'Brien", and "Mc Donald" finds "McDonald".
 */
export class NameQuery {
  private readonly wordStarts: WordPatterns | null;
  private readonly wholeWords: WordPatterns | null;

  constructor(text: string) {
    const words = splitNameIntoWords(text.slice(0, maxQueryLength));
    this.wordStarts = createPatterns(words, '');
    this.wholeWords = createPatterns(words, '(?![^ \\t\\n])');
  }

  /** Returns whether every typed word matches the start of a word in `key`. */
  matchesWordStarts = (key: string): boolean => matches(this.wordStarts, key);

  /** Returns whether every typed word is a whole word in `key`. */
  matchesWholeWords = (key: string): boolean => matches(this.wholeWords, key);

  /** Searches many lines of keys at once. Returns an offset in the next line that may match, or -1. */
  findCandidate(keys: string, from: number, needsWholeWords: boolean): number {
    const pattern = (needsWholeWords ? this.wholeWords : this.wordStarts)?.candidate;
    if (!pattern) return -1;
    pattern.lastIndex = from;
    return pattern.exec(keys)?.index ?? -1;
  }
}

interface WordPatterns {
  readonly each: readonly RegExp[];
  /** Matches the typed words as one word. */
  readonly joined: RegExp;
  /** Matches the longest word, which is usually the rarest, or the joined words. */
  readonly candidate: RegExp;
}

/** @param words They consist of letters and digits, so they need no escaping. */
function createPatterns(words: readonly string[], suffix: string): WordPatterns | null {
  if (words.length === 0) return null;
  const toSource = (word: string) => ` ${[...word].join(' ?')}${suffix}`;
  const longest = words.reduce((a, b) => (b.length > a.length ? b : a));
  const joined = toSource(words.join(''));
  return {
    each: words.map((word) => new RegExp(toSource(word))),
    joined: new RegExp(joined),
    candidate: new RegExp(words.length === 1 ? joined : `${toSource(longest)}|${joined}`, 'g'),
  };
}

const matches = (patterns: WordPatterns | null, key: string): boolean =>
  patterns !== null && (patterns.each.every((pattern) => pattern.test(key)) || patterns.joined.test(key));
