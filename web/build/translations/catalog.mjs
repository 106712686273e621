import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { po } from 'gettext-parser';
import { findPlaceholders, getKey } from './extract.mjs';

/**
 * @import { Message, Problem } from './extract.mjs'
 *
 * @typedef {object} Catalog The content of a PO file.
 * @property {string} language The BCP 47 tag, which is the file's name.
 * @property {string} file The path, relative to the repository.
 * @property {string[]} consoleAreas The parts of the console that the `X-Console-Areas` header lists.
 * @property {{ count: number, expression: string } | null} plurals Null if `Plural-Forms` is invalid.
 * @property {Map<string, string[]>} translations The plural forms by key, without empty and fuzzy entries.
 * @property {import('gettext-parser').GetTextTranslations} content
 */

/** The language that must translate every text. The others fall back to English. */
export const completeLanguage = 'fr';

/** The names that `X-Console-Areas` can list. docs/translating.md describes them. */
const consoleAreas = ['console', 'console/print'];

/**
 * The catalogs by path. A build asks for them a dozen times, and parsing them again took half of its time.
 * @type {Map<string, Catalog>}
 */
const parsedCatalogs = new Map();

/**
 * Reads all catalogs in `locales/`.
 * @param {string} root The repository's folder.
 */
export const readCatalogs = (root) =>
  readdirSync(join(root, 'locales'))
    .filter((name) => name.endsWith('.po'))
    .sort()
    .map((name) => readCatalog(root, basename(name, '.po')));

/**
 * Reads the catalog of one language. Callers share the result, and must not change it.
 * @param {string} root The repository's folder.
 * @param {string} language
 */
export function readCatalog(root, language) {
  const path = join(root, 'locales', `${language}.po`);
  const catalog = parsedCatalogs.get(path) ?? parseCatalog(language, readFileSync(path, 'utf8'));
  parsedCatalogs.set(path, catalog);
  return catalog;
}

/**
 * @param {string} language
 * @param {string} source The content of a PO file.
 * @returns {Catalog}
 */
export function parseCatalog(language, source) {
  const file = `locales/${language}.po`;
  const content = parsePo(file, source);
  const translations = new Map();
  for (const entry of Object.values(content.translations).flatMap((context) => Object.values(context))) {
    if (entry.msgid !== '' && entry.msgstr.some(Boolean) && !entry.comments?.flag?.includes('fuzzy')) {
      translations.set(getKey({ context: entry.msgctxt, english: entry.msgid }), entry.msgstr);
    }
  }

  // The expression becomes JavaScript in the pages, so only arithmetic on n is accepted.
  const pluralForms = /^nplurals *= *([1-6]); *plural *= *([n\d ()%?:&|<>=!]+);?$/.exec(
    content.headers?.['Plural-Forms'] ?? '',
  );
  return {
    language,
    file,
    consoleAreas: content.headers?.['X-Console-Areas']?.split(' ').filter(Boolean) ?? [],
    plurals: pluralForms && { count: Number(pluralForms[1]), expression: pluralForms[2] ?? '' },
    translations,
    content,
  };
}

/**
 * Returns an error for each of the texts that a catalog lacks.
 * @param {Catalog} catalog
 * @param {Message[]} messages
 * @returns {Problem[]}
 */
export const checkCompleteness = (catalog, messages) =>
  [...new Map(messages.map((message) => [getKey(message), message]))]
    .filter(([key]) => !catalog.translations.has(key))
    .map(([, { file, line, english }]) => ({
      file,
      line,
      text: `"${english}" is missing from ${catalog.file}.`,
    }));

/**
 * Returns the errors in a catalog.
 * @param {Catalog} catalog
 * @param {Message[]} messages The texts of the whole product.
 * @returns {Problem[]}
 */
export function checkCatalog(catalog, messages) {
  /** @type {Problem[]} */
  const problems = checkHeaders(catalog).map((text) => ({ file: catalog.file, text }));
  for (const message of new Map(messages.map((message) => [getKey(message), message])).values()) {
    const forms = catalog.translations.get(getKey(message));
    if (forms) {
      const problem = checkTranslation(message, forms, catalog.plurals?.count ?? forms.length);
      if (problem) problems.push({ file: catalog.file, text: `"${message.english}" ${problem}` });
    } else if (catalog.language === completeLanguage) {
      const remedy = `Run "npm --prefix web run translations", then translate it in ${catalog.file}.`;
      const text = `"${message.english}" has no French translation. ${remedy}`;
      problems.push({ file: message.file, line: message.line, text });
    }
  }
  return problems;
}

/**
 * Returns an error for each English text that is used with different plurals, because a catalog has only one entry
 * for it.
 * @param {Message[]} messages
 * @returns {Problem[]}
 */
export function checkPlurals(messages) {
  const last = new Map(messages.map((message) => [getKey(message), message]));
  return messages.flatMap(({ file, line, ...message }) => {
    const other = last.get(getKey(message));
    const text = `"${message.english}" has a different plural in ${other?.file}.`;
    return other?.plural === message.plural ? [] : [{ file, line, text }];
  });
}

function parsePo(/** @type {string} */ file, /** @type {string} */ source) {
  try {
    return po.parse(source);
  } catch (error) {
    throw new Error(`${file} is not a valid PO file. ${String(error)}`, { cause: error });
  }
}

function checkHeaders(/** @type {Catalog} */ catalog) {
  const problems = catalog.consoleAreas
    .filter((area) => !consoleAreas.includes(area))
    .map((area) => `X-Console-Areas lists "${area}". The areas are: ${consoleAreas.join(', ')}.`);
  if (!/^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$/.test(catalog.language) || catalog.language === 'en') {
    problems.push('The file name must be a language tag other than "en", such as de.po or pt-BR.po.');
  }
  if (!catalog.plurals) {
    problems.push('The Plural-Forms header is missing or invalid. Example: "nplurals=2; plural=(n != 1);".');
  }
  return problems;
}

/**
 * @param {Message} message
 * @param {string[]} forms
 * @param {number} pluralCount The number of plural forms in the language.
 */
function checkTranslation({ english, plural }, forms, pluralCount) {
  const formCount = plural === undefined ? 1 : pluralCount;
  if (forms.length !== formCount || forms.includes('')) return `needs ${formCount} translated form(s).`;

  const wanted = findPlaceholders(plural ?? english);
  for (const form of forms) {
    const found = findPlaceholders(form);
    // A plural form can spell out its number, as in "one file".
    const isOptional = (/** @type {string} */ name) => plural !== undefined && name === '{count}';
    const isMissing = wanted.some((name) => !found.includes(name) && !isOptional(name));
    const hasStrayBrace = countBraces(form, found) !== countBraces(plural ?? english, wanted);
    if (isMissing || hasStrayBrace || found.some((name) => !wanted.includes(name))) {
      return `has different placeholders in its translation "${form}".`;
    }
  }
  return null;
}

/** Counts the braces outside placeholders, to detect a misspelt placeholder such as `{ name}`. */
function countBraces(/** @type {string} */ text, /** @type {string[]} */ placeholders) {
  const rest = placeholders.reduce((remaining, name) => remaining.replaceAll(name, ''), text);
  return rest.match(/[{}]/g)?.length ?? 0;
}
