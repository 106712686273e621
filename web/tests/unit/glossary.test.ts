import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readCatalog } from '../../build/translations/catalog.mjs';

// The French catalog has every text. Its keys hold the context and the English text.
const catalog = readCatalog(join(import.meta.dirname, '../../..'), 'fr');

/** Exports keep their headers, and print-api's errors name its parameter `surname`. */
const contracts = /^export column|X-Guest-Key|owner's surname/;

/** The glossary's words for people who stay away are about check-in. A meeting's outcome has its own. */
const meetingOutcomes = /^meeting outcome/;

const texts = [...catalog.translations.keys()]
  .filter((key) => !contracts.test(key) && !meetingOutcomes.test(key))
  .map((key) => key.replaceAll(/\{\w+\}/g, '{}'));

describe('the English texts (docs/reference/glossary.md)', () => {
  it.each([
    ['missing', /\babsen(t|ce|tee)|\bnot here\b(?!\.)/i],
    ['not arrived', /no-?show|not seen\b|never came|did not come/i],
    ['first name', /given name|forename/i],
    ['last name', /surname|family name/i],
    ['ticket code', /short code/i],
  ])('say "%s" and none of its synonyms', (word, synonyms) => {
    expect(texts.some((text) => text.toLowerCase().includes(word))).toBe(true);
    expect(texts.filter((text) => synonyms.test(text))).toEqual([]);
  });
});
