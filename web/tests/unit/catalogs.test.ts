import { describe, expect, it } from 'vitest';
import {
  checkCatalog,
  checkCompleteness,
  checkPlurals,
  parseCatalog,
} from '../../build/translations/catalog.mjs';
import { selectAreaTexts } from '../../build/translations/console-areas.mjs';
import { extract } from '../../build/translations/extract.mjs';
import { checkStaffEmails, selectPublicTexts } from '../../build/translations/public-texts.mjs';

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

  it.each(['Plural-Forms: nplurals=2; plural=alert(n);', `${pluralForms}\\nX-Console-Areas: scanner`])(
    'rejects the header %j',
    (header) => expect(check('es', [], header)).toHaveLength(1),
  );
});

describe('public texts', () => {
  const staffOnly = '# Comment\n\napi/*/{Console,Reports}/\napi/**/*Check.cs\n';
  const select = (sources: Record<string, string>) => {
    const messages = Object.entries(sources).flatMap(([file, source]) => extract(file, source).messages);
    return selectPublicTexts(messages, staffOnly, (file) => sources[file]!).map(({ english }) => english);
  };

  it('are those of every file that is not listed', () => {
    const sources = {
      'api/Pets/Console/List.razor': 'L("Staff") L("Shared")',
      'api/Pets/Health/DiskCheck.cs': 'L("Disk")',
      'api/Pets/NewFolder/Page.razor': 'L("New") L("Shared")',
    };
    expect(select(sources)).toEqual(['New', 'Shared']);
  });

  it('include those of a listed class that a public page calls', () => {
    const sources = {
      'api/Pets/Reports/Labels.cs': 'L("Borrowed")',
      'api/Pets/Page.razor': '@inherits PublicComponent\n@L("Own") @Labels.Describe(Language)',
    };
    expect(select(sources)).toEqual(['Borrowed', 'Own']);
  });

  it('must all be translated at a release', () => {
    const { messages } = extract('a.cs', 'L("Done"); L("Empty"); L("Absent");');
    const catalog = parseCatalog('es', 'msgid "Done"\nmsgstr "Hecho"\n\nmsgid "Empty"\nmsgstr ""\n');
    expect(checkCompleteness(catalog, messages).map(({ text }) => text)).toEqual([
      '"Empty" is missing from locales/es.po.',
      '"Absent" is missing from locales/es.po.',
    ]);
  });
});

describe('the texts of a console area', () => {
  it('are those of its pages, their components and the listed files', () => {
    const sources: Record<string, string> = {
      'api/Pets/Page.razor': '@page "/console/pets/import"\n@L("Page") <Importer /> @code { List<Owner> x; }',
      'api/Shared/Importer.razor': '@L("Child") <Rows Of="x" />',
      'api/Shared/Rows.razor': '@L("Grandchild") <Importer />',
      'api/Shared/Owner.razor': '@L("Only a type argument")',
      'api/Cars/Page.razor': '@page "/console/cars/all"\n@L("Other page") <Rows />',
      'grains/Pets/Planner.cs': 'Translatable("Listed")',
    };
    const messages = Object.entries(sources).flatMap(([file, source]) => extract(file, source).messages);
    const components = Object.keys(sources).filter((file) => file.endsWith('.razor'));

    const texts = selectAreaTexts(
      messages,
      'console/pets',
      'grains/Pets/',
      components,
      (file) => sources[file]!,
    );

    expect(texts.map(({ english }) => english)).toEqual(['Page', 'Child', 'Grandchild', 'Listed']);
  });
});

describe('an email with texts for staff', () => {
  it.each([
    ['var language = profile.DefaultLanguage; new OutgoingMail(L("Hello"), L("On {date}", d))', 1],
    ['var language = profile.GetStaffLanguage(); new OutgoingMail(L("Hello"), L("On {date}", d))', 0],
    ['var language = profile.DefaultLanguage; new OutgoingMail(L("Hello"))', 0],
    ['var language = profile.DefaultLanguage; L("On {date}", d)', 0],
  ])('must not be in the default language: %s', (source, problems) => {
    const { messages } = extract('a.cs', source);
    const publicTexts = extract('b.cs', 'L("Hello")').messages;
    expect(checkStaffEmails(messages, publicTexts, () => source)).toHaveLength(problems);
  });
});
