import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { describeApiError } from '../../src/tallying/scanner/ui/error-messages';
import { formatAgo, formatTime } from '../../src/tallying/scanner/ui/time-format';
import { useLanguage } from '../kit/language';

afterEach(() => {
  vi.unstubAllGlobals();
  useLanguage('en');
});

describe('a rejected walk-in', () => {
  const folder = join(import.meta.dirname, '../../../api/Tallying/Doors/WalkIns');
  const source = readdirSync(folder).map((file) => readFileSync(join(folder, file), 'utf8'));
  const codes = source.join().match(/(?<=Reject\(")\w+/g) ?? [];

  it.each(['en', 'fr', 'de'])('is explained in %s for every code that the API returns', (language) => {
    const english = codes.map(describeApiError);
    useLanguage(language);
    expect(codes).toContain('name_invalid');
    for (const code of codes) {
      expect(describeApiError(code)).not.toContain(code);
      expect(english.includes(describeApiError(code))).toBe(language === 'en');
    }
  });
});

describe('formatAgo', () => {
  it.each([
    ['fr', 2, 'à l’instant'],
    ['fr', 59, 'il y a 59\u00a0s'],
    ['fr', 60, 'il y a 1 minute'],
    ['fr', 150, 'il y a 2 minutes'],
    ['fr', 7200, 'il y a 2 heures'],
    ['fr', 90_000, 'il y a 1 jour'],
    ['en', 2, 'just now'],
    ['en', 60, '1 minute ago'],
    ['en', 3600, '1 hour ago'],
    ['de', 2, 'gerade eben'],
    ['de', 150, 'vor 2 Minuten'],
  ])('in %s formats %d seconds as %s', (language, seconds, expected) => {
    useLanguage(language);
    expect(formatAgo(seconds)).toBe(expected);
  });
});

describe('formatTime', () => {
  it.each([
    [['en-GB', 'en-US'], /^1 July 2027.* 15:00$/],
    [['de-DE', 'en-US', 'en'], /^1 July 2027.* 15:00$/],
    [['en'], /^1 July 2027.* 15:00$/],
    [['en-US'], /^July 1, 2027.* 03:00\sPM$/],
  ])('on an English page in a browser set to %j matches %s', (languages, expected) => {
    vi.stubGlobal('navigator', { languages });
    expect(formatTime(new Date(2027, 6, 1, 15).getTime() / 1000, new Date(0))).toMatch(expected);
  });
});

describe('error messages', () => {
  it('translate a stored error code into the current language', () => {
    expect(describeApiError('reader_expired')).toBe('This scanner link has expired.');
    useLanguage('de');
    expect(describeApiError('reader_expired')).toBe('Dieser Scanner-Link ist abgelaufen.');
  });

  it('show a code that has no message', () => {
    expect(describeApiError('bad-request')).toBe('Server error: bad-request');
  });
});

describe('French texts', () => {
  it('have no word before a name that a vowel would elide', () => {
    const catalogue = readFileSync(join(import.meta.dirname, '../../../locales/fr.po'), 'utf8');
    const elidable = /[ "](de|que|le|la) \{(name|surname|buyer|event|zone|type|scanner|server|process)\}/gi;
    expect(catalogue.match(elidable)).toBeNull();
  });
});
