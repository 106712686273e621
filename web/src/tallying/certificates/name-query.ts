import { splitNameIntoWords } from './names';

/** Where the typed words occur in a search key, best first. */
export const ranks = ['wholeWords', 'wordStarts', 'anywhere'] as const;
export type Rank = (typeof ranks)[number];

const maxQueryLength = 200;
const maxWords = 8;

/** A word that would become shorter is taken literally. Otherwise, "Joe" would find every John. */
const minStemLength = 3;

/** The letters ä, å, ö, ø and ü are also written ae, aa, oe and ue, so the second letter is optional. */
const spellings: Partial<Record<string, string>> = { a: 'a(?: ?[ae])*', o: 'o(?: ?e)*', u: 'u(?: ?e)*' };

export const toKey = (text: string): string => splitNameIntoWords(text).join('');

/** Returns the typed words that count, as they were typed. */
export const splitQuery = (text: string): string[] =>
  text
    .slice(0, maxQueryLength)
    .split(/[\s,]/)
    .filter((word) => toKey(word) !== '')
    .slice(0, maxWords);

/**
 * The rule of all searches by name: each typed word occurs in one of a ticket's values, in any order. Case, accents,
 * punctuation and the spelling of umlauts do not count. It follows `NameQuery` in the C# code, and both run
 * tests/search/cases.json.
 */
export class NameQuery {
  private readonly words: RegExp[];
  private readonly patterns: Record<Rank, RegExp>;

  constructor(text: string) {
    const words = splitQuery(text);
    this.words = words.map((word) => new RegExp(toSource(word)));
    this.patterns = {
      wholeWords: createLinePattern(words, ' ', '(?![^ \\n])'),
      wordStarts: createLinePattern(words, ' ', ''),
      anywhere: createLinePattern(words, '', ''),
    };
  }

  matches(values: readonly string[]): boolean {
    const keys = values.map(toKey).join('\n');
    return this.words.every((word) => word.test(keys));
  }

  /**
   * Ranks a search key, which lists normalised words, each after a space. A key does not show where a value ends, so
   * `matches` must confirm the result.
   */
  getRank(key: string): Rank | undefined {
    if (this.findCandidate(key, 0, 'anywhere') === -1) return undefined;
    return ranks.find((rank) => this.findCandidate(key, 0, rank) !== -1);
  }

  /** Searches many lines of keys at once. Returns an offset in the next line of at least this rank, or -1. */
  findCandidate(keys: string, from: number, rank: Rank): number {
    if (this.words.length === 0) return -1;
    const pattern = this.patterns[rank];
    pattern.lastIndex = from;
    return pattern.exec(keys)?.index ?? -1;
  }
}

/** A key consists of letters and digits, so it needs no escaping. */
function toSource(word: string): string {
  const key = toKey(word);
  const stem = key.replace(/a[ae]+|[ou]e+/g, (letters) => letters.charAt(0));
  const isIdentifier = word.includes('@') || /\d/.test(key);
  if (isIdentifier || stem.length < minStemLength) return [...key].join(' ?');
  return [...stem].map((letter) => spellings[letter] ?? letter).join(' ?');
}

/** Creates a pattern for a line that has all the words, in any order, or has them joined into one word. */
function createLinePattern(words: readonly string[], before: string, after: string): RegExp {
  const toBounded = (word: string) => before + toSource(word) + after;
  const joined = toBounded(words.join(''));
  if (words.length === 1) return new RegExp(joined, 'g');
  // The longest word is usually the rarest, so it rules out most lines.
  const longestFirst = [...new Set(words)].sort((a, b) => b.length - a.length);
  const allWords = longestFirst.map((word) => `(?=.*?${toBounded(word)})`).join('');
  return new RegExp(`^${allWords} |${joined}`, 'gm');
}
