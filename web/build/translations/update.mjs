// npm run translations [language …]
//
// Updates the catalogs in locales/ from the source code: adds the new texts to the French catalog, and removes unused
// texts from all of them. If languages are named, only their catalogs change. Each gets an empty entry for each
// text that it lacks among the public ones and those of its console areas, and is created if necessary.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { po } from 'gettext-parser';
import { completeLanguage, parseCatalog, readCatalogs } from './catalog.mjs';
import { findConsoleTexts } from './console-areas.mjs';
import { extractAll, getKey } from './extract.mjs';
import { findPublicTexts } from './public-texts.mjs';

const root = join(import.meta.dirname, '../../..');
const requested = process.argv.slice(2);
const { messages } = extractAll(root);
const catalogs = readCatalogs(root);
for (const language of requested) {
  if (!catalogs.some((catalog) => catalog.language === language)) catalogs.push(createCatalog(language));
}

for (const catalog of catalogs) {
  if (requested.length > 0 && !requested.includes(catalog.language)) continue;
  update(catalog, new Set(listTextsToAdd(catalog).map(getKey)));
}

function listTextsToAdd(/** @type {import('./catalog.mjs').Catalog} */ { language, consoleAreas }) {
  if (language === completeLanguage) return messages;
  if (!requested.includes(language)) return [];
  return [...findPublicTexts(root, messages), ...findConsoleTexts(root, messages, consoleAreas)];
}

function createCatalog(/** @type {string} */ language) {
  const headers = [
    `Language: ${language}`,
    'Content-Type: text/plain; charset=utf-8',
    'Plural-Forms: nplurals=2; plural=(n != 1);',
  ];
  return parseCatalog(language, `msgid ""\nmsgstr "${headers.join('\\n')}\\n"\n`);
}

/**
 * @param {import('./catalog.mjs').Catalog} catalog
 * @param {Set<string>} keysToAdd The texts that get an empty entry if they have no translation.
 */
function update(catalog, keysToAdd) {
  const { content } = catalog;
  /** @type {Map<string, import('gettext-parser').GetTextTranslation>} */
  const entries = new Map();
  for (const message of messages) {
    const key = getKey(message);
    const old = content.translations[message.context ?? '']?.[message.english];
    if (entries.has(key) || (!old?.msgstr.some(Boolean) && !keysToAdd.has(key))) continue;

    // The references have no line numbers, so that editing the code does not change the catalogs.
    const files = new Set(messages.filter((other) => getKey(other) === key).map((other) => other.file));
    const formCount = message.plural === undefined ? 1 : (catalog.plurals?.count ?? 2);
    entries.set(key, {
      msgid: message.english,
      msgstr: old?.msgstr ?? Array(formCount).fill(''),
      comments: { ...old?.comments, reference: [...files].join('\n') },
      ...(message.context === undefined ? {} : { msgctxt: message.context }),
      ...(message.plural === undefined ? {} : { msgid_plural: message.plural }),
    });
  }

  const header = content.translations['']?.[''] ?? { msgid: '', msgstr: [''] };
  const translations = { '': { '': header, ...Object.fromEntries(entries) } };
  const compiled = po.compile(
    { charset: 'utf-8', headers: content.headers, translations },
    { foldLength: 0 },
  );
  writeFileSync(join(root, catalog.file), compiled);

  const untranslated = [...entries.keys()].filter((key) => !catalog.translations.has(key)).length;
  const removed = [...catalog.translations.keys()].filter((key) => !entries.has(key));
  console.log(
    `${catalog.file}: ${entries.size} texts, ${untranslated} to translate, ${removed.length} removed`,
  );
}
