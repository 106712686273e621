/** Letters that Unicode does not decompose. */
const plain = new Map(
  'ß:ss æ:ae œ:oe ø:o ł:l đ:d ð:d þ:th ħ:h ı:i ς:σ'.split(' ').map((pair) => [pair[0], pair.slice(2)]),
);

/** The words of a name without case and accents. Joined, they compare as `grains/NameKey.cs` does. */
export const nameWords = (text: string): string[] =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\p{M}\p{Cf}]/gu, '')
    .replace(/[^ -~]/g, (letter) => plain.get(letter) ?? letter)
    // U+02B9 to U+02BF are apostrophes that count as letters
    .split(/[^\p{L}\p{N}]|[\u02b9-\u02bf]/u)
    .filter(Boolean);

/** Whether the typed words, each or all as one, begin at a word of the text: `obrien`, `Smith, Anna`, `Mc Donald`. */
export function matchesName(text: string, typed: readonly string[]): boolean {
  const words = nameWords(text);
  const begins = (part: string) =>
    words.some((word, at) => word[0] === part[0] && words.slice(at).join('').startsWith(part));
  return typed.length > 0 && (typed.every(begins) || begins(typed.join('')));
}
