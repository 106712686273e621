import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { readCatalog } from '../../build/translations/catalog.mjs';
import { hashKey, type Catalog } from '../../src/shared/i18n/catalog';
import { activateLanguage } from '../../src/shared/i18n/translate';

const root = join(import.meta.dirname, '../../..');
const loadedCatalogs = new Map<string, Catalog>();

/** Translates with the real catalog of a language from now on. `en` restores the source texts. */
export function useLanguage(code: string): void {
  activateLanguage(code, code === 'en' ? undefined : loadedCatalogs.getOrInsertComputed(code, loadCatalog));
}

function loadCatalog(code: string): Catalog {
  const catalog = readCatalog(root, code);
  if (!catalog.plurals) throw new Error(`There is no valid catalog for "${code}".`);
  const selectForm = compileFunction(`return ${catalog.plurals.expression};`, ['n']) as (
    n: number,
  ) => unknown;
  return {
    translations: Object.fromEntries([...catalog.translations].map(([key, forms]) => [hashKey(key), forms])),
    selectPluralForm: (n) => Number(selectForm(n)),
  };
}
