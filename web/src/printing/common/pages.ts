import { parsePageRanges } from './page-ranges';

export interface PrintOptions {
  /**
   * The pages to print, such as `1-3,7`. Pages can repeat and be in any order, as in `7,1,1`. An empty string
   * means all pages.
   */
  readonly pages: string;
  readonly copies: number;
  readonly twoSided: boolean;
  /** Whether a two-sided sheet flips on its short edge. If it is absent, the long edge applies. */
  readonly shortEdge?: boolean;
  /** True for colour, false for black and white. If it is null or absent, the printer's default applies. */
  readonly colour?: boolean | null;
}

/** What a terminal's printer can do. */
export interface PrinterAbilities {
  readonly twoSided: boolean;
  /**
   * True if the terminal prints in colour or in black and white, as the job asks. False if it prints only in
   * black and white. Null if it cannot tell or cannot choose, as when it prints through the browser.
   */
  readonly colour: boolean | null;
  /** IPP media names, such as `iso_a4_210x297mm`, with the default first. The API keeps the first 16. */
  readonly paperSizes: readonly string[];
}

/** Why a page range is invalid. `form` means bad syntax. `beyond` means a page past the end of the file. */
export type PageRangeError = 'form' | 'beyond';

/** Turns a page range such as `1-3,7` into `[1, 2, 3, 7]`. Returns an error if the range is invalid. */
export function expandPageRange(text: string, count: number): readonly number[] | PageRangeError {
  const ranges = parsePageRanges(text);
  if (!ranges) return 'form';
  if (ranges.length === 0) return Array.from({ length: count }, (_, i) => i + 1);
  if (ranges.some(({ last }) => last > count)) return 'beyond';
  const numbers: number[] = [];
  for (const { first, last } of ranges) {
    for (let number = first; number <= last; number++) numbers.push(number);
  }
  return numbers;
}

/** Returns the number of sheets of paper needed. */
export function countSheets(pages: number, { copies, twoSided }: PrintOptions): number {
  return (twoSided ? Math.ceil(pages / 2) : pages) * copies;
}
