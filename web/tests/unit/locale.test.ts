import { afterEach, expect, test, vi } from 'vitest';
import { Translator } from '../../src/i18n';

afterEach(() => vi.unstubAllGlobals());

test.each([
  [['en-GB', 'en-US'], /^1 July 2027.* 15:00$/],
  [['de-DE', 'en-US', 'en'], /^1 July 2027.* 15:00$/],
  [['en'], /^1 July 2027.* 15:00$/],
  [['en-US'], /^July 1, 2027.* 03:00\sPM$/],
])('an English page writes a time for %j as %s', (languages, written) => {
  vi.stubGlobal('navigator', { languages });
  expect(new Translator('en').formatTime(new Date(2027, 6, 1, 15).getTime() / 1000, new Date(0))).toMatch(
    written,
  );
});
