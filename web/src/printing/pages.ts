export interface PrintOptions {
  /**
   * The pages to print, such as `1-3,7`. Pages can repeat and be in any order, as in `7,1,1`. An empty string
   * means all pages.
   */
  readonly pages: string;
  readonly copies: number;
  readonly twoSided: boolean;
}

/** Why a page range is invalid. `form` means bad syntax. `beyond` means a page past the end of the file. */
export type PageRangeError = 'form' | 'beyond';

const rangePattern = /^([1-9]\d{0,8})(?:-([1-9]\d{0,8}))?$/;

/** Turns a page range such as `1-3,7` into `[1, 2, 3, 7]`. Returns an error if the range is invalid. */
export function expandPageRange(text: string, count: number): readonly number[] | PageRangeError {
  const parts = text.replace(/\s/g, '');
  if (parts === '') return Array.from({ length: count }, (_, i) => i + 1);
  const numbers: number[] = [];
  for (const piece of parts.split(',')) {
    const match = rangePattern.exec(piece);
    if (!match) return 'form';
    const from = Number(match[1]);
    const to = Number(match[2] ?? match[1]);
    if (to < from) return 'form';
    if (to > count) return 'beyond';
    for (let number = from; number <= to; number++) numbers.push(number);
  }
  return numbers;
}

/** Returns the number of sheets of paper needed. */
export function countSheets(pages: number, { copies, twoSided }: PrintOptions): number {
  return (twoSided ? Math.ceil(pages / 2) : pages) * copies;
}
