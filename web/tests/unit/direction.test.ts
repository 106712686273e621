import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { L } from '../../src/shared/i18n';
import { parseBirthDateOrCode, parsePermitNumber } from '../../src/permits/input';
import { normaliseTerminalCode } from '../../src/printing/print-page/claim/print-dialog';
import { parseShortCode } from '../../src/tallying/certificates/certificate';
import { useLanguage } from '../kit/language';

describe('placeholders', () => {
  afterEach(() => useLanguage('en'));

  it.each([
    ['de', 'Ada', 'Ada'],
    ['de', 'ليلى', '\u2068ليلى\u2069'],
    ['ar', '1234-ABCD', '\u20681234-ABCD\u2069'],
    ['ar', '123456', '123456'],
    ['de', 'ليلى +33 1 23 45 67', '\u2068ليلى \u2066+33 1 23 45 67\u2069\u2069'],
    ['de', 'ليلى 10:00 - 12:00', '\u2068ليلى 10:00 - 12:00\u2069'],
    ['ar', '\u2068ليلى\u2069, 3', '\u2067\u2068ليلى\u2069, 3\u2069'],
  ])('in %s keep the order of %s', (language, value, expected) => {
    useLanguage(language);
    expect(L('<{value}>', { value })).toBe(`<${expected}>`);
  });
});

describe('typed codes', () => {
  it.each(['٣١١٢١٩٩٠', '۳۱۱۲۱۹۹۰', '\u20683112\u200f1990\u2069'])('are read from %s', (typed) => {
    expect(parseShortCode(typed)).toBe('31121990');
    expect(parsePermitNumber(typed)).toBe('31121990');
    expect(normaliseTerminalCode(typed, '')).toBe('31121990');
    expect(parseBirthDateOrCode(typed, new Date('2030-01-01'))).toBe('1990-12-31');
  });
});

describe('public style sheets', () => {
  const root = join(import.meta.dirname, '../../src');
  const sheets = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
    (file) => file.endsWith('.css') && !file.startsWith(join('platform', 'console')),
  );

  it.each(sheets)('%s has only logical properties', (sheet) => {
    const declarations =
      readFileSync(join(root, sheet), 'utf8').match(/(?<=^ +)[\w-]+:\s[^;{}]+(?=;)/gm) ?? [];
    expect(declarations.filter(favoursOneSide)).toEqual([]);
  });

  it.each([
    'margin-left: 0',
    'text-align: right',
    'padding: 0 calc(1px + 2%) 0 0',
    'border-radius: 1px 0 0 1px',
  ])('may not have %s', (declaration) => expect(favoursOneSide(declaration)).toBe(true));
});

function favoursOneSide(declaration: string): boolean {
  // A phone's notch does not move with the language.
  if (/^padding-(left|right): env\(safe-area-inset-\1\)$/.test(declaration)) return false;
  if (/\b(left|right)\b/.test(declaration)) return true;
  const words = declaration.match(/(?:[^\s(]|\((?:[^()]|\([^()]*\))*\))+/g) ?? [];
  const [property = '', first, second = first, third = first, fourth = second] = words;
  if (property === 'border-radius:') return first !== second || third !== fourth;
  return /^(margin|padding|inset|border-(width|style|color)):$/.test(property) && second !== fourth;
}
