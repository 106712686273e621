import { afterEach, expect, it, vi } from 'vitest';
import { getDateFormat } from '../../src/shared/i18n';
import { getDateFormatIn } from '../../src/shared/i18n/formats';

afterEach(() => vi.unstubAllGlobals());

it.each<[string, number, Intl.DateTimeFormatOptions, string]>([
  ['fr', 1, { dateStyle: 'full' }, 'vendredi 1er janvier 2027'],
  ['fr-BE', 1, { day: 'numeric', month: 'short' }, '1er janv.'],
  ['fr', 21, { dateStyle: 'long' }, '21 janvier 2027'],
  ['fr', 1, { dateStyle: 'short' }, '01/01/2027'],
  ['en-GB', 1, { dateStyle: 'long' }, '1 January 2027'],
  ['ar-EG', 1, { timeStyle: 'short' }, '00:00'],
  ['ar-SA', 1, { dateStyle: 'long' }, '1 يناير 2027'],
])('in %s, formats day %i with %o as %s', (locale, day, options, expected) => {
  expect(getDateFormatIn(locale, options).format(new Date(2027, 0, day))).toBe(expected);
});

it.each([
  [['en-GB', 'en-US'], '3 January 2027'],
  [['en'], '3 January 2027'],
  [['en-US'], 'January 3, 2027'],
])('writes English dates for a browser with the languages %j as %s', (languages, expected) => {
  vi.stubGlobal('navigator', { languages });
  expect(getDateFormat({ dateStyle: 'long' }).format(new Date(2027, 0, 3))).toBe(expected);
});
