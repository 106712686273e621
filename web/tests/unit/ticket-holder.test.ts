import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { holderKeys, readHolder } from '../../src/tallying/certificates/ticket-holder';

interface Table {
  readonly nameKeys: Record<string, string>;
  readonly cases: { about: string; data: Record<string, string>; name: string; isOrdered?: boolean }[];
}

const file = new URL('../../../tests/holder/cases.json', import.meta.url);
const { nameKeys, cases } = JSON.parse(readFileSync(file, 'utf8')) as Table;

describe('the holders that the API is tested with', () => {
  it('knows the same keys', () => {
    expect(holderKeys).toEqual(nameKeys);
  });

  it.each(cases)('reads $about', ({ data, name }) => {
    expect(readHolder(data).name).toBe(name);
  });

  it.each(cases.filter(({ isOrdered }) => !isOrdered))('reads $about in reverse order', ({ data, name }) => {
    expect(readHolder(Object.fromEntries(Object.entries(data).reverse())).name).toBe(name);
  });

  it('leaves the other fields to be shown below the name', () => {
    const { entries } = readHolder({ title: 'Dr', first_name: 'Ann', last_name: 'Lee', seat: ' ' });

    expect(entries).toEqual([['title', 'Dr']]);
  });
});
