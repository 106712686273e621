/** Replacements for letters, such as ß and ø, that Unicode normalisation does not reduce to a base letter. */
const letterReplacements = new Map(
  'ß:ss æ:ae œ:oe ø:o ł:l đ:d ð:d þ:th ħ:h ı:i ς:σ'.split(' ').map((pair) => [pair[0], pair.slice(2)]),
);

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

/**
 * Returns whether every typed word matches the start of a word in `text`. Case, accents and word breaks are
 * ignored: "obrien" finds "O'Brien", and "Mc Donald" finds "McDonald".
 */
export function matchesName(text: string, typed: readonly string[]): boolean {
  const words = splitNameIntoWords(text);
  const matchesWordStart = (part: string) =>
    words.some((word, index) => word[0] === part[0] && words.slice(index).join('').startsWith(part));
  return typed.length > 0 && (typed.every(matchesWordStart) || matchesWordStart(typed.join('')));
}
