import { localData } from '../shared/browser/site-data';

/** Actors 0.0 and 0.1 kept the chosen language under these keys. The second was for the print pages. */
const storageKeys = ['actors.language', 'actors.print.language'];

/** Removes the language from local storage, and returns it for the cookie that replaces it. */
export function takeLanguageFromLocalStorage(): string | undefined {
  const languages = storageKeys.map((key) => localData.getItem(key));
  for (const key of storageKeys) localData.removeItem(key);
  return languages.find((language) => language !== null);
}
