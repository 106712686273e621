import { normaliseTypedCode } from '../../shared/text/typed-code';

/** Replacements for letters, such as ß and ø, that Unicode normalisation does not reduce to a base letter. */
const letterReplacements = new Map(
  'ß:ss æ:ae œ:oe ø:o ł:l đ:d ð:d þ:th ħ:h ı:i ς:σ'.split(' ').map((pair) => [pair[0], pair.slice(2)]),
);

/** Splits a name into lower-case words without accents. The rules match those of `NameKey` in the C# code. */
export const splitNameIntoWords = (text: string): string[] =>
  normaliseTypedCode(text)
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
