import { localData } from '../ui/site-data';

/** The choice is a cookie, so that the API and the console follow it too (api/Pages/RequestLanguage.cs). */
const cookieName = 'actors-language';
const cookieLifetimeSeconds = 365 * 86_400;
const queryParameter = 'language';

/** Where 0.1.0 stored the choice. These keys are only read. */
const legacyStorageKeys = ['actors.language', 'actors.print.language'];

/** Returns the visitor's languages as BCP 47 tags: from the URL, their last choice, and then the browser's. */
export function getPreferredLanguages(): string[] {
  return [
    new URLSearchParams(location.search).get(queryParameter),
    readCookie(),
    ...legacyStorageKeys.map((key) => localData.getItem(key)),
    ...navigator.languages,
  ].filter((tag) => tag !== null);
}

/** Remembers the visitor's choice for all pages. If cookies are blocked, it lasts until the next page load. */
export function saveLanguage(code: string): void {
  const url = new URL(location.href);
  if (url.searchParams.has(queryParameter)) {
    // Otherwise the URL would override the choice after a reload.
    url.searchParams.delete(queryParameter);
    history.replaceState(history.state, '', url);
  }
  // 0.1.0 set a cookie of the same name for the console only, which would take precedence there.
  document.cookie = `${cookieName}=; path=/console; max-age=0`;
  document.cookie = `${cookieName}=${code}; path=/; max-age=${cookieLifetimeSeconds}; samesite=lax`;
}

function readCookie(): string | null {
  const cookie = document.cookie.split('; ').find((pair) => pair.startsWith(`${cookieName}=`));
  return cookie?.slice(cookieName.length + 1) ?? null;
}
