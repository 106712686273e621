import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { canonicalisePageRanges, parsePageRanges } from '../../src/printing/common/page-ranges';
import { expandPageRange } from '../../src/printing/common/pages';

interface Cases {
  readonly maxTextLength: number;
  readonly valid: { text: string; canonical: string; count: number; highest: number }[];
  readonly invalid: string[];
}

const file = new URL('../../../tests/page-ranges/cases.json', import.meta.url);
const cases = JSON.parse(readFileSync(file, 'utf8')) as Cases;
const pageCount = 20;

describe('the page selections that the API is tested with', () => {
  it.each(cases.valid)('reads $text as $canonical', ({ text, canonical, count, highest }) => {
    const pages = expandPageRange(text, pageCount);

    expect(canonicalisePageRanges(text)).toBe(canonical);
    if (highest > pageCount) expect(pages).toBe('beyond');
    else expect(pages).toHaveLength(count === 0 ? pageCount : count);
  });

  it.each(cases.invalid)('refuses %j', (text) => {
    expect(expandPageRange(canonicalisePageRanges(text), pageCount)).toBe('form');
  });

  it('refuses a text that is too long', () => {
    expect(parsePageRanges('1'.repeat(cases.maxTextLength))).not.toBeNull();
    expect(parsePageRanges('1'.repeat(cases.maxTextLength + 1))).toBeNull();
  });
});
