import { describe, expect, it } from 'vitest';
import { checkCatalog, checkPlurals, parseCatalog } from '../../build/translations/catalog.mjs';
import { extract } from '../../build/translations/extract.mjs';

describe('extracting texts', () => {
  it.each([
    ['a.cs', 'language.L("Hello {name}", string.Join(", ", names))', { english: 'Hello {name}' }],
    ['a.cs', 'Translatable(\n"One, "\n + "\\"two\\"\\u00a0")', { english: 'One, "two"\u00a0' }],
    ['a.cs', 'TranslatablePlural("A day", "{count} days", n)', { english: 'A day', plural: '{count} days' }],
    ['a.razor', '<a title="@P("verb", "Print")">', { context: 'verb', english: 'Print' }],
    ['a.ts', "L('It\\'s {time}', { time: format(a, b) })", { english: "It's {time}" }],
    ['a.html', '<p class="x" data-text>\n  Fish &amp;\n chips\n</p>', { english: 'Fish & chips' }],
    ['a.html', '<button data-label="Close"></button>', { english: 'Close' }],
    ['Mail/Templates/a.txt', '{{ "Dossier {id}" | translate: id }}', { english: 'Dossier {id}' }],
  ])('finds in %s the text of %j', (file, source, message) => {
    expect(extract(file, source)).toMatchObject({ messages: [message], problems: [] });
  });

  it.each([
    ['a.cs', 'L($"Hello {name}")'],
    ['a.cs', 'L(isOn ? "On" : "Off")'],
    ['a.cs', 'L("Hello {name}")'],
    ['a.cs', 'L("Hello", "Bonjour")'],
    ['a.cs', 'N("{name} has a file", "{count} files", count)'],
    ['a.ts', 'L(`Hello ${name}`)'],
    ['a.ts', "L('Hello {name}', { nmae })"],
    ['a.html', '<p data-text></p>'],
    ['a.html', '<p data-text>Hi <b>x</b></p>'],
    ['Mail/Templates/a.txt', '{{ "Hi {name}" | translate }}'],
    ['Mail/Templates/a.txt', '{{ "Hi {name}" | translate: name, other | append: "!" }}'],
  ])('rejects in %s the call %j', (file, source) => {
    expect(extract(file, source).problems).toMatchObject([{ file, line: 1 }]);
  });

  it('finds the label and the text of one element', () => {
    const { messages } = extract('a.html', '<a data-label="Help" data-text>More</a>');
    expect(messages).toMatchObject([{ english: 'More' }, { english: 'Help' }]);
  });

  it('rejects a text that is used with and without a plural', () => {
    const { messages } = extract('a.cs', 'L("One file"); N("One file", "{count} files", count);');
    expect(checkPlurals(messages)).toHaveLength(1);
  });
});

describe('checking a catalog', () => {
  const { messages } = extract('a.cs', 'L("Hi {name}", name); N("A file", "{count} files", count);');
  const pluralForms = 'Plural-Forms: nplurals=2; plural=(n > 1);';
  const greet = (translation: string) => `msgid "Hi {name}"\nmsgstr "${translation}"\n`;
  const oneFile = 'msgid "A file"\nmsgid_plural "{count} files"\nmsgstr[0] "Un fichier"\n';
  const files = `${oneFile}msgstr[1] "{count} fichiers"\n`;
  const check = (language: string, entries: string[], header = pluralForms) => {
    const source = [`msgid ""\nmsgstr "${header}\\n"\n`, ...entries].join('\n');
    return checkCatalog(parseCatalog(language, source), messages).map((problem) => problem.text);
  };

  it('accepts a complete French catalog', () => {
    expect(check('fr', [greet('Salut {name}'), files])).toEqual([]);
  });

  it('accepts an incomplete catalog of another language', () => expect(check('es', [files])).toEqual([]));

  it.each([
    ['missing', [files]],
    ['empty', [greet(''), files]],
    ['fuzzy', [`#, fuzzy\n${greet('Salut {name}')}`, files]],
  ])('rejects a French text that is %s', (_, entries) => {
    expect(check('fr', entries)).toEqual([expect.stringContaining('has no French translation')]);
  });

  it.each(['Hola', 'Hola {nombre}', 'Hola {name} {other}', 'Hola {name} { name}'])(
    'rejects the placeholders of %j in any language',
    (translation) => {
      expect(check('es', [greet(translation)])).toEqual([expect.stringContaining('different placeholders')]);
    },
  );

  it('rejects a missing plural form', () => {
    expect(check('es', [oneFile])).toEqual([expect.stringContaining('needs 2')]);
  });

  it.each(['Plural-Forms: nplurals=2; plural=alert(n);', `${pluralForms}\\nX-Areas: scaner`])(
    'rejects the header %j',
    (header) => expect(check('es', [], header)).toHaveLength(1),
  );
});
