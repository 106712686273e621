import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { readCatalogs } from '../../build/translations/catalog.mjs';

const months = 'January,February,March,April,May,June,July,August,September,October,November,December';
const shortMonths = 'Jan,Feb,Mar,Apr,May,Jun,Jul,Aug,Sep,Oct,Nov,Dec';
const weekdays = 'Sunday,Monday,Tuesday,Wednesday,Thursday,Friday,Saturday';
const systems = { calendar: 'gregory', numberingSystem: 'latn' };

/** These dates cover every month and every day of the week. */
const dates = Array.from({ length: 12 }, (_, month) => new Date(2027, month, 3, 14, 5));
const withPlainSpaces = (text: string) => text.replace(/\s/g, ' ');

describe.each(readCatalogs(join(import.meta.dirname, '../../..')))('$file agrees with CLDR', (catalog) => {
  const { language, plurals, translations } = catalog;
  const read = (context: string, english: string) => translations.get(`${context}\u0004${english}`)![0]!;
  const formatWithIntl = (options: Intl.DateTimeFormatOptions) =>
    dates.map((date) => withPlainSpaces(date.toLocaleString(language, { ...systems, ...options })));

  /** Applies a date pattern as .NET does. */
  const formatWithPattern = (pattern: string) =>
    dates.map((date) => {
      const monthContext = /\bd\b/.test(pattern) ? 'month names' : 'month names without a day';
      const fields: Record<string, string | undefined> = {
        d: '3',
        dd: '03',
        dddd: read('day names', weekdays).split(',')[date.getDay()],
        MM: String(date.getMonth() + 1).padStart(2, '0'),
        MMM: read('month names', shortMonths).split(',')[date.getMonth()],
        MMMM: read(monthContext, months).split(',')[date.getMonth()],
        yyyy: '2027',
        HH: '14',
        mm: '05',
      };
      return withPlainSpaces(pattern.replace(/'[^']*'|\w+/g, (token) => fields[token] ?? token.slice(1, -1)));
    });

  it.each<[string, string, Intl.DateTimeFormatOptions]>([
    ['a long date', 'dddd d MMMM yyyy', { dateStyle: 'full' }],
    ['a day', 'd MMMM yyyy', { dateStyle: 'long' }],
    ['a day', 'd MMMM', { day: 'numeric', month: 'long' }],
    ['a day', 'd MMM', { day: 'numeric', month: 'short' }],
    ['a month', 'MMMM yyyy', { month: 'long', year: 'numeric' }],
    ['a time', 'HH:mm', { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }],
  ])('on %s (%s)', (kind, english, options) => {
    expect(formatWithPattern(read(`.NET format of ${kind}`, english))).toEqual(formatWithIntl(options));
  });

  it('on a short date, with the number or the name of its month', () => {
    expect([
      formatWithIntl({ day: '2-digit', month: '2-digit', year: 'numeric' }),
      formatWithIntl({ day: 'numeric', month: 'short', year: 'numeric' }),
    ]).toContainEqual(formatWithPattern(read('.NET format of a short date', 'd MMM yyyy')));
  });

  it('on the abbreviations of weekdays', () => {
    const names = read('day names', 'Sun,Mon,Tue,Wed,Thu,Fri,Sat').split(',');
    expect(dates.map((date) => names[date.getDay()])).toEqual(formatWithIntl({ weekday: 'short' }));
  });

  it('on numbers', () => {
    const formatted = `12${read('thousands separator', ',')}345${read('decimal separator', '.')}6`;
    expect(withPlainSpaces(formatted)).toBe(withPlainSpaces((12_345.6).toLocaleString(language, systems)));
  });

  // French and Spanish have another form for exact millions, which the catalogs leave out.
  it('on the plural forms and their order', () => {
    const counts = Array.from({ length: 1200 }, (_, count) => count);
    const rules = new Intl.PluralRules(language);
    const categories: string[] = counts.map((count) => rules.select(count));
    const used = ['zero', 'one', 'two', 'few', 'many', 'other'].filter((name) => categories.includes(name));
    const select = runInNewContext(`(n) => Number(${plurals!.expression})`) as (count: number) => number;
    expect(counts.map((count) => used[select(count)])).toEqual(categories);
    expect(plurals!.count).toBe(used.length);
  });
});
