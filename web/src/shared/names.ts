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

/** The Hangul fillers and the empty Braille pattern are blank, although they count as letters or symbols. */
const blankCharacters = /[\u115f\u1160\u2800\u3164\uffa0]/g;

/** Returns whether a text shows anything. The rule matches that of `TextRules` in the C# code. */
export const hasVisibleCharacter = (text: string): boolean =>
  /[\p{L}\p{N}\p{P}\p{S}]/u.test(text.replace(blankCharacters, ''));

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
  private readonly wordStarts: RegExp | null;
  private readonly wholeWords: RegExp | null;

  constructor(text: string) {
    const words = splitNameIntoWords(text.slice(0, maxQueryLength));
    this.wordStarts = createPattern(words, '');
    this.wholeWords = createPattern(words, '(?![^ \\t\\n])');
  }

  /** Returns whether every typed word matches the start of a word in `key`. */
  matchesWordStarts = (key: string): boolean => this.findMatch(key, 0, false) !== -1;

  /** Returns whether every typed word is a whole word in `key`. */
  matchesWholeWords = (key: string): boolean => this.findMatch(key, 0, true) !== -1;

  /** Searches many lines of keys at once. Returns an offset in the next line that matches, or -1. */
  findMatch(keys: string, from: number, needsWholeWords: boolean): number {
    const pattern = needsWholeWords ? this.wholeWords : this.wordStarts;
    if (!pattern) return -1;
    pattern.lastIndex = from;
    return pattern.exec(keys)?.index ?? -1;
  }
}

/**
 * Creates a pattern for a line that has all the words, in any order, or has them joined into one word.
 * @param words They consist of letters and digits, so they need no escaping.
 */
function createPattern(words: readonly string[], suffix: string): RegExp | null {
  if (words.length === 0) return null;
  const toSource = (word: string) => ` ${[...word].join(' ?')}${suffix}`;
  const joined = toSource(words.join(''));
  if (words.length === 1) return new RegExp(joined, 'g');
  // The longest word is usually the rarest, so it rules out most lines. The words of a line end at its first tab.
  const longestFirst = [...new Set(words)].sort((a, b) => b.length - a.length);
  const allWords = longestFirst.map((word) => `(?=[^\\t\\n]*?${toSource(word)})`).join('');
  return new RegExp(`^${allWords} |${joined}`, 'gm');
}
