/** Functions for a text whose lines all end with a line feed. They avoid splitting it, which would be slow. */

/** Returns the line that contains the given offset, without its line feed. */
export const getLineAt = (text: string, offset: number): string =>
  text.slice(text.lastIndexOf('\n', offset - 1) + 1, text.indexOf('\n', offset));

/** Returns the line of `other` that has the same number as the line of `text` at the given offset. */
export function getParallelLine(text: string, offset: number, other: string): string {
  let otherStart = 0;
  for (let end = text.indexOf('\n'); end !== -1 && end < offset; end = text.indexOf('\n', end + 1)) {
    otherStart = other.indexOf('\n', otherStart) + 1;
  }
  return other.slice(otherStart, other.indexOf('\n', otherStart));
}
