import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hasVisibleCharacter, splitNameIntoWords } from '../../src/tallying/certificates/names';

const namesFile = new URL('../../../tests/names.json', import.meta.url);
const names = JSON.parse(readFileSync(namesFile, 'utf8')) as string[][];

test('treats spelling variants of a name as equal, and other names as different', () => {
  const keys = names.map((spellings) => [
    ...new Set(spellings.map((name) => splitNameIntoWords(name).join(''))),
  ]);
  expect(keys.filter((key) => key.length > 1)).toEqual([]);
  expect(new Set(keys.flat()).size).toBe(names.length);
});

test('detects names that show nothing', () => {
  expect(['', ' \u200b', '\u3164\ufe0f', '\u2800\u00ad'].filter(hasVisibleCharacter)).toEqual([]);
  expect(['李', '\u200bA', '?'].every(hasVisibleCharacter)).toBe(true);
});
