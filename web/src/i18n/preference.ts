import { localData } from '../ui/site-data';

export type Language = 'fr' | 'en';
/** The printing pages also support Russian. */
export type PrintLanguage = 'ru' | Language;

export const printLanguages: readonly PrintLanguage[] = ['ru', 'fr', 'en'];

const storageKey = 'actors.language';
const printStorageKey = 'actors.print.language';

/** Returns the user's preferred language. The default is French, as in the API. */
export const getPreferredLanguage = (): Language => findPreferredLanguage(storageKey, ['fr', 'en'], 'fr');

export const getPreferredPrintLanguage = (): PrintLanguage =>
  findPreferredLanguage(printStorageKey, printLanguages, 'en');

export const saveLanguage = (language: Language): void => void localData.setItem(storageKey, language);

export const savePrintLanguage = (language: PrintLanguage): void =>
  void localData.setItem(printStorageKey, language);

/** Returns the saved language, or else the first supported language in the browser's preferences. */
function findPreferredLanguage<Lang extends string>(
  key: string,
  supported: readonly Lang[],
  fallback: Lang,
): Lang {
  const wanted = [localData.getItem(key), ...navigator.languages.map((language) => language.split('-')[0])];
  const known = wanted.map((name) => supported.find((language) => language === name?.toLowerCase()));
  return known.find((language) => language !== undefined) ?? fallback;
}
