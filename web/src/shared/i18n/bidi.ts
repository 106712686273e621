// Keeps the parts of a text in order when it mixes both writing directions, like `BidiText` in the C# code.

const rightToLeftCharacter = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/** The list matches that of `Language.IsRightToLeft` in the C# code. */
export const isRightToLeft = (language: string): boolean => /^(ar|ckb|dv|fa|he|ps|ur|yi)\b/.test(language);

/** Keeps the groups of a phone number in order. The Unicode algorithm would show them from right to left. */
export const isolatePhoneNumbers = (text: string): string =>
  rightToLeftCharacter.test(text)
    ? text.replace(/(^|\s)(\+?\d[\d -]{6,}\d)(?![\w:@])/g, '$1\u2066$2\u2069')
    : text;

/** Wraps a value in invisible marks, unless both it and the language run from left to right. */
export function isolateIn(language: string, value: string): string {
  const mixesDirections = isRightToLeft(language) || rightToLeftCharacter.test(value);
  // Digits alone cannot be reordered, so a PIN can be copied without marks.
  if (!mixesDirections || /^\d*$/.test(value)) return value;
  // A phrase that consists of isolated values has no letter from which to take its direction.
  const isPhrase = isRightToLeft(language) && value.includes('\u2069') && rightToLeftCharacter.test(value);
  return `${isPhrase ? '\u2067' : '\u2068'}${isolatePhoneNumbers(value)}\u2069`;
}
