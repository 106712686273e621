import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readCatalog } from '../../build/translations/catalog.mjs';

const root = join(import.meta.dirname, '../../..');
const catalog = readCatalog(root, 'fr');
const texts = [...catalog.translations].flatMap(([key, forms]) => forms.map((french) => ({ key, french })));

describe('the French vocabulary of meetings', () => {
  it.each([
    ['another word for rendez-vous', /réunion|\bRDV\b/i],
    ['another word for agent', /animat(eur|rice)|modérat(eur|rice)/i],
    ['a feminine word before rendez-vous', /\b(la|une|aucune|cette|sa|nouvelles?|toutes les) rendez-vous/i],
    ['a feminine word after rendez-vous', /rendez-vous (est |sont |a été )?(\p{L}+ée|close|ouverte)s?\b/iu],
  ])('never has %s', (_, pattern) => {
    expect(texts.filter(({ french }) => pattern.test(french))).toEqual([]);
  });

  it('calls the people of a meeting agent and usager', () => {
    const aboutMeetings = texts.filter(({ key }) => /meeting|conference/i.test(key));
    expect(aboutMeetings).not.toEqual([]);
    expect(
      aboutMeetings.filter(({ french }) => /hôte|(^|l’|les |un )invités?(?!\p{L})/iu.test(french)),
    ).toEqual([]);
  });
});
