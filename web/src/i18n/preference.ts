import { localData } from '../ui/site-data';

export type Language = 'fr' | 'en';
/** The printing pages also support Russian. */
export type PrintLanguage = 'ru' | Language;

export const printLanguages: readonly PrintLanguage[] = ['ru', 'fr', 'en'];

const storageKey = 'actors.language';
const printStorageKey = 'actors.print.language';

/** Returns the user's preferred language. The default is French, as in the API. */
export const preferredLanguage = (): Language => preferred(storageKey, ['fr', 'en'], 'fr');

export const preferredPrintLanguage = (): PrintLanguage => preferred(printStorageKey, printLanguages, 'en');

export const chooseLanguage = (language: Language): void => void localData.setItem(storageKey, language);

export const choosePrintLanguage = (language: PrintLanguage): void =>
  void localData.setItem(printStorageKey, language);

/** Returns the saved language, or else the first supported language in the browser's preferences. */
function preferred<Lang extends string>(key: string, supported: readonly Lang[], fallback: Lang): Lang {
  const wanted = [localData.getItem(key), ...navigator.languages.map((language) => language.split('-')[0])];
  const known = wanted.map((name) => supported.find((language) => language === name?.toLowerCase()));
  return known.find((language) => language !== undefined) ?? fallback;
}
