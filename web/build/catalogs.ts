import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { Plugin } from 'vite';
import { hashKey } from '../src/shared/i18n/catalog.ts';
import { listIncludes } from './layout.ts';
import { readCatalogs, type Catalog } from './translations/catalog.mjs';
import { extract, getKey } from './translations/extract.mjs';

const importPrefix = 'virtual:catalogs/';
const languageNameKey = getKey({ context: 'name of this language', english: 'English' });

/** Matches the relative path in static and dynamic imports, except in imports of types only. */
const relativeImport = /^(?:import|export)(?! type\b)[^;']*'(\.[^']+)'|\bimport\('(\.[^']+)'\)/gm;

/**
 * Provides the module `virtual:catalogs/<name>`, which lists the languages. The name is that of their files. Each
 * language loads a separate file, with only the texts of the importing module, its imports and its HTML page.
 */
export function pageCatalogs(): Plugin {
  const modules = new Map<string, string>();
  let webRoot = '';
  let catalogs: Catalog[] = [];
  return {
    name: 'actors-page-catalogs',
    configResolved(config) {
      webRoot = config.root;
      catalogs = readCatalogs(join(webRoot, '..'));
    },
    resolveId(id, importer) {
      if (modules.has(`\0${id}`)) return `\0${id}`;
      if (!id.startsWith(importPrefix) || importer === undefined) return null;
      const fileName = id.slice(importPrefix.length);

      const entry = relative(webRoot, importer).replaceAll(sep, '/');
      const keys = findKeys(webRoot, entry);
      if (new Set([...keys].map(hashKey)).size < keys.size)
        this.error(`Two texts of ${entry} have the same hash. Reword the new one, or give it a context.`);
      const languages = [`{ code: 'en', name: 'English' }`];
      for (const catalog of catalogs) {
        const code = catalog.language;
        const name = catalog.translations.get(languageNameKey)?.[0] ?? code;
        const catalogId = `catalog/${entry}/${fileName}.${code}.js`;
        modules.set(`\0${catalogId}`, generateCatalogModule(catalog, keys));
        languages.push(
          `{ code: '${code}', name: ${JSON.stringify(name)}, load: () => import('${catalogId}') }`,
        );
      }
      const listId = `\0catalog/${entry}/languages.js`;
      modules.set(listId, `export default [${languages.join(', ')}];`);
      return listId;
    },
    load: (id) => modules.get(id) ?? null,
  };
}

function generateCatalogModule(catalog: Catalog, keys: ReadonlySet<string>): string {
  // Texts compress better without hashes between them, and in the order of the source code.
  const translated = [...keys].filter((key) => catalog.translations.has(key));
  const texts = translated.map((key) => catalog.translations.get(key));
  return `
    const hashes = ${JSON.stringify(translated.map(hashKey))};
    export const translations = {};
    ${JSON.stringify(texts)}.forEach((forms, index) => (translations[hashes[index]] = forms));
    export const selectPluralForm = (n) => Number(${catalog.plurals?.expression ?? 'n !== 1'});`;
}

/** Returns the catalog keys of a module, of all modules that it imports, and of the page that loads it. */
function findKeys(webRoot: string, entry: string): Set<string> {
  const read = (file: string) => readFileSync(join(webRoot, file), 'utf8');
  const pages = readdirSync(webRoot).filter((file) => file.endsWith('.html') && read(file).includes(entry));
  const files = new Set([entry, ...pages, ...pages.flatMap((page) => listIncludes(read(page)))]);
  for (const file of files) {
    for (const [, staticPath, dynamicPath] of read(file).matchAll(relativeImport)) {
      const path = posix.join(posix.dirname(file), staticPath ?? dynamicPath ?? '');
      const source = [`${path}.ts`, `${path}/index.ts`].find((name) => existsSync(join(webRoot, name)));
      if (source) files.add(source);
    }
  }
  return new Set([...files].flatMap((file) => extract(file, read(file)).messages.map(getKey)));
}
