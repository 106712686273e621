import { localData } from '../ui/site-data';

/**
 * The cookie that stores the chosen language. The API and the console also read it
 * (api/Pages/RequestLanguage.cs).
 */
const cookieName = 'actors-language';
const cookieLifetimeSeconds = 365 * 86_400;
const queryParameter = 'language';

/**
 * Version 0.1.0 saved the chosen language under these local storage keys. They are now only read. The second
 * key is for the print and terminal pages.
 */
const legacyKey = 'actors.language';
const legacyPrintKey = 'actors.print.language';

/**
 * Returns the visitor's languages as BCP 47 tags, in order of priority: the `language` query parameter, the
 * saved choice, and the browser's languages.
 */
export function getPreferredLanguages({ isPrintPage = false } = {}): string[] {
  return [
    new URLSearchParams(location.search).get(queryParameter),
    readCookie(),
    isPrintPage ? localData.getItem(legacyPrintKey) : null,
    localData.getItem(legacyKey),
    ...navigator.languages,
  ].filter((tag) => tag !== null);
}

/**
 * Saves the chosen language for all pages. If cookies are blocked, the choice lasts until the next page load.
 */
export function saveLanguage(code: string): void {
  const url = new URL(location.href);
  if (url.searchParams.has(queryParameter)) {
    // Remove `?language=` from the URL, because it would override the saved choice after a reload.
    url.searchParams.delete(queryParameter);
    history.replaceState(history.state, '', url);
  }
  // Version 0.1.0 set a cookie with the same name for `/console`. Delete it, or the console would keep using
  // it.
  document.cookie = `${cookieName}=; path=/console; max-age=0`;
  document.cookie = `${cookieName}=${code}; path=/; max-age=${cookieLifetimeSeconds}; samesite=lax`;
}

function readCookie(): string | null {
  const cookie = document.cookie.split('; ').find((pair) => pair.startsWith(`${cookieName}=`));
  return cookie?.slice(cookieName.length + 1) ?? null;
}
