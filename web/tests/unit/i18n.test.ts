import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { getPreferredLanguage, Translator } from '../../src/i18n';
import { words as reader } from '../../src/i18n/texts';
import { words as home } from '../../src/home/texts';
import { words as meeting } from '../../src/meeting/texts';
import { words as notifications } from '../../src/notifications/texts';
import { words as permit } from '../../src/permit/texts';
import { words as print } from '../../src/print/texts';
import { words as terminal } from '../../src/terminal/texts';

const pages: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, string>>>>>> = {
  'reader.html': reader,
  'index.html': home,
  'meeting.html': meeting,
  'notifications.html': notifications,
  'permit.html': permit,
  'print.html': print,
  'terminal.html': terminal,
};
const placeholders = (text: string) => [...text.matchAll(/\{(\w+)\}/g)].map(([, name]) => name).sort();

describe('the texts', () => {
  it.each(Object.entries(pages))('of %s exist in every language with the same placeholders', (_, words) => {
    const [first, ...others] = Object.values(words);
    expect(others).not.toEqual([]);
    for (const [key, text] of Object.entries(first!)) {
      expect(text.trim(), key).not.toBe('');
      for (const other of others) {
        expect(other[key] ?? '', key).toMatch(/\S/);
        // Singular forms may omit the count.
        if (!key.endsWith('.one')) expect(placeholders(other[key]!), key).toEqual(placeholders(text));
      }
    }
  });

  it('cover every key that the pages use', () => {
    const root = new URL('../../', import.meta.url);
    const files = readdirSync(root).filter((name) => name.endsWith('.html'));
    expect(files.sort()).toEqual(Object.keys(pages).sort());
    for (const page of files) {
      const html = readFileSync(new URL(page, root), 'utf8');
      for (const [, key] of html.matchAll(/data-(?:text|label)="([^"]+)"/g)) {
        expect(Object.keys(pages[page]!['en']!), `${page}: ${key}`).toContain(key);
      }
    }
  });
});

describe('preferredLanguage', () => {
  afterEach(() => vi.unstubAllGlobals());

  it.each([
    [['en-GB', 'fr'], null, 'en'],
    [['fr-FR', 'en'], null, 'fr'],
    [['de-DE', 'en'], null, 'en'],
    [['de-DE', 'it'], null, 'fr'],
    [['frr', 'enm'], null, 'fr'],
    [['fr-FR'], 'en', 'en'],
  ])('of a browser in %j that chose %s is %s', (languages, chosen, expected) => {
    vi.stubGlobal('navigator', { languages });
    vi.stubGlobal('localStorage', { getItem: () => chosen });
    expect(getPreferredLanguage()).toBe(expected);
  });
});

describe('Translator', () => {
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
  ] as const)('says in %s how long %d seconds are', (language, seconds, expected) => {
    expect(new Translator(language).formatAgo(seconds)).toBe(expected);
  });

  it('formats the time since the last sync', () => {
    const translator = new Translator('fr');
    expect(translator.text('sync.last', { ago: translator.formatAgo(60) })).toBe(
      'Dernière synchronisation il y a 1 minute',
    );
  });

  it("applies each language's plural rules", () => {
    expect(new Translator('fr').plural('pending', 0)).toBe('0 scan en attente');
    expect(new Translator('en').plural('pending', 0)).toBe('0 scans waiting');
    expect(new Translator('fr').plural('pending', 2)).toBe('2 scans en attente');
    expect(new Translator('en').plural('pending', 1)).toBe('1 scan waiting');
  });
});
