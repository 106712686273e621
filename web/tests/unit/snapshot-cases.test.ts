import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hashBarcode } from '../../src/tallying/certificates/barcode-hash';
import { normaliseSearchKeys, splitNameIntoWords } from '../../src/tallying/certificates/names';
import { getPageNumber } from '../../src/tallying/snapshot/format';

interface Cases {
  readonly lookupKey: string;
  readonly words: { text: string; sent: string; words: string[] }[];
  readonly pages: { uuid: string; pages: number; page: number }[];
  readonly barcodes: { text: string; hash: string }[];
}

const readJson = (path: string): unknown =>
  JSON.parse(readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8'));

const cases = readJson('tests/snapshot/cases.json') as Cases;

test.each(cases.words)(
  'gets the same words for $text from the server as from the keyboard',
  ({ text, sent, words }) => {
    expect(normaliseSearchKeys(`${sent}\n`)).toBe(`${words.map((word) => ` ${word}`).join('')}\n`);
    expect(splitNameIntoWords(text)).toEqual(words);
  },
);

test.each(cases.pages)('finds $uuid on the same one of $pages pages', ({ uuid, pages, page }) => {
  expect(getPageNumber(uuid, pages)).toBe(page);
});

test.each(cases.barcodes)('hashes the barcode $text like the server', async ({ text, hash }) => {
  expect(await hashBarcode(cases.lookupKey, text)).toBe(hash);
});
