import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hasVisibleCharacter, NameQuery, splitNameIntoWords } from '../../src/shared/names';

const namesFile = new URL('../../../tests/names.json', import.meta.url);
const names = JSON.parse(readFileSync(namesFile, 'utf8')) as string[][];

test('treats spelling variants of a name as equal, and other names as different', () => {
  const keys = names.map((spellings) => [
    ...new Set(spellings.map((name) => splitNameIntoWords(name).join(''))),
  ]);
  expect(keys.filter((key) => key.length > 1)).toEqual([]);
  expect(new Set(keys.flat()).size).toBe(names.length);
});

test.each([
  ['Jean-Pierre Martin', 'pierre mar', true],
  ['Sean O’Brien', 'obri', true],
  ['Ann McDonald', 'Mc Donald', true],
  ['Anna Smith', 'Smith,Anna', true],
  ['Anna Smith', 'mith', false],
  ['Anna Smith', 'Smith, Bob', false],
  ['Anna Smith', ' - ', false],
])('%s is found by "%s": %s', (name, typed, isFound) => {
  const key = ` ${splitNameIntoWords(name).join(' ')}`;
  const query = new NameQuery(typed);
  expect(query.matchesWordStarts(key)).toBe(isFound);
  if (isFound) expect(query.findMatch(` other\n${key}\n`, 0, false)).toBeGreaterThan(' other'.length);
});

test('detects names that show nothing', () => {
  expect(['', ' \u200b', '\u3164\ufe0f', '\u2800\u00ad'].filter(hasVisibleCharacter)).toEqual([]);
  expect(['李', '\u200bA', '?'].every(hasVisibleCharacter)).toBe(true);
});
