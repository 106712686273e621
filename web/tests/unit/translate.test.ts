import { afterEach, describe, expect, it } from 'vitest';
import { L, N, P } from '../../src/shared/i18n';
import { hashKey } from '../../src/shared/i18n/catalog';
import { chooseLanguage } from '../../src/shared/i18n/negotiation';
import { activateLanguage } from '../../src/shared/i18n/translate';
import { useLanguage } from '../kit/language';

afterEach(() => useLanguage('en'));

describe('translating', () => {
  it.each([
    ['en', 0, '0 new notifications'],
    ['en', 1, '1 new notification'],
    ['fr', 0, '0 nouvelle notification'],
    ['fr', 1000, '1\u202f000 nouvelles notifications'],
    ['de', 1, '1 neue Benachrichtigung'],
    ['de', 1000, '1.000 neue Benachrichtigungen'],
  ])('applies the plural rule of %s to %d', (language, count, expected) => {
    useLanguage(language);
    expect(N('{count} new notification', '{count} new notifications', count)).toBe(expected);
  });

  it('applies the English rule to a text that the catalog lacks', () => {
    useLanguage('ru');
    expect(N('{count} llama', '{count} llamas', 21)).toBe('21 llamas');
  });

  it('distinguishes contexts', () => {
    const translations = { [hashKey('Open')]: ['Ouvert'], [hashKey('verb\u0004Open')]: ['Ouvrir'] };
    activateLanguage('fr', { translations, selectPluralForm: () => 0 });
    expect([L('Open'), P('verb', 'Open'), P('other', 'Open')]).toEqual(['Ouvert', 'Ouvrir', 'Open']);
  });

  it('inserts values literally', () => {
    expect(L('{name} and {other}', { name: '{other} $&', other: 'Bo' })).toBe('{other} $& and Bo');
  });
});

describe('chooseLanguage', () => {
  const offered = ['en', 'fr', 'pt-BR', 'pt-PT'].map((code) => ({ code, name: code }));

  it.each([
    [['en-GB', 'fr'], 'en'],
    [['FR-ca', 'en'], 'fr'],
    [['es-ES', 'fr', 'en'], 'fr'],
    [['es-ES', 'it'], 'en'],
    [['frr', ''], 'en'],
    [['pt-PT'], 'pt-PT'],
    [['pt'], 'pt-BR'],
    [[], 'en'],
  ])('chooses for %j the language %s', (preferred, expected) => {
    expect(chooseLanguage(offered, preferred).code).toBe(expected);
  });
});
