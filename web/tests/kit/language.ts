import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { readCatalog } from '../../build/translations/catalog.mjs';
import { hashKey } from '../../src/i18n/catalog';
import { activateLanguage } from '../../src/i18n/translate';

const root = join(import.meta.dirname, '../../..');

/** Translates with the real catalog of a language from now on. `en` restores the source texts. */
export function useLanguage(code: string): void {
  if (code === 'en') return activateLanguage(code, undefined);
  const catalog = readCatalog(root, code);
  if (!catalog.plurals) throw new Error(`There is no valid catalog for "${code}".`);
  const { expression } = catalog.plurals;
  activateLanguage(code, {
    translations: Object.fromEntries([...catalog.translations].map(([key, forms]) => [hashKey(key), forms])),
    selectPluralForm: (n) => Number(runInNewContext(expression, { n })),
  });
}
