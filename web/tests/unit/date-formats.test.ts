import { expect, it } from 'vitest';
import { getDateFormat } from '../../src/i18n/formats';

it.each<[string, number, Intl.DateTimeFormatOptions, string]>([
  ['fr', 1, { dateStyle: 'full' }, 'vendredi 1er janvier 2027'],
  ['fr-BE', 1, { day: 'numeric', month: 'short' }, '1er janv.'],
  ['fr', 21, { dateStyle: 'long' }, '21 janvier 2027'],
  ['fr', 1, { dateStyle: 'short' }, '01/01/2027'],
  ['en-GB', 1, { dateStyle: 'long' }, '1 January 2027'],
])('in %s, formats day %i with %o as %s', (locale, day, options, expected) => {
  expect(getDateFormat(locale, options).format(new Date(2027, 0, day))).toBe(expected);
});
