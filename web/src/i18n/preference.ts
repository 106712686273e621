import { localData } from '../ui/site-data';

export type Language = 'fr' | 'en';
/** The pages of printing speak Russian too. */
export type PrintLanguage = 'ru' | Language;

export const printLanguages: readonly PrintLanguage[] = ['ru', 'fr', 'en'];

const storageKey = 'actors.language';
const printStorageKey = 'actors.print.language';

/** French where the browser has neither, as the server has it. */
export const preferredLanguage = (): Language => preferred(storageKey, ['fr', 'en'], 'fr');

export const preferredPrintLanguage = (): PrintLanguage => preferred(printStorageKey, printLanguages, 'en');

export const chooseLanguage = (language: Language): void => void localData.setItem(storageKey, language);

export const choosePrintLanguage = (language: PrintLanguage): void =>
  void localData.setItem(printStorageKey, language);

/** What the person chose here before, else the first of the browser's languages that we speak. */
function preferred<Spoken extends string>(key: string, spoken: readonly Spoken[], otherwise: Spoken): Spoken {
  const wanted = [localData.getItem(key), ...navigator.languages.map((language) => language.split('-')[0])];
  const known = wanted.map((name) => spoken.find((language) => language === name?.toLowerCase()));
  return known.find((language) => language !== undefined) ?? otherwise;
}
