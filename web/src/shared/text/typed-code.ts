/** Removes the invisible direction marks that come along when people copy a value. */
export const removeDirectionMarks = (text: string): string => text.replace(/\p{Bidi_Control}/gu, '');

/** The Arabic-Indic, Persian and full-width digits. The last four bits of each are its value. */
const otherDigits = /[\u0660-\u0669\u06f0-\u06f9\uff10-\uff19]/g;

/** Reads a code, number or date with ASCII digits and no direction marks, like `TypedCode` in the C# code. */
export const normaliseTypedCode = (text: string): string =>
  removeDirectionMarks(text).replace(otherDigits, (digit) => String(digit.charCodeAt(0) % 16));
