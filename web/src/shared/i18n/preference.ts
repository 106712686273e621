import { takeLanguageFromLocalStorage } from '../../migrations/saved-language';

/**
 * The cookie that stores the chosen language. The API and the console also read it
 * (api/Platform/Pages/RequestLanguage.cs).
 */
const cookieName = 'actors-language';
const cookieLifetimeSeconds = 365 * 86_400;
const queryParameter = 'language';

/**
 * Returns the visitor's languages as BCP 47 tags, in order of priority: the `language` query parameter, the
 * saved choice, and the browser's languages.
 */
export function getPreferredLanguages(): string[] {
  const converted = takeLanguageFromLocalStorage();
  if (converted && readCookie() === null) writeCookie(converted);
  return [
    new URLSearchParams(location.search).get(queryParameter),
    readCookie(),
    ...navigator.languages,
  ].filter((tag) => tag !== null);
}

/**
 * Saves the chosen language for all pages. If cookies are blocked, the choice lasts until the next page load.
 */
export function saveLanguage(code: string): void {
  // `?language=` would override the saved choice after a reload.
  removeLanguageFromUrl();
  writeCookie(code);
}

/**
 * Saves the chosen language, and loads a server-rendered page in it. The URL names the language too, because
 * a browser may send the request before it has stored the cookie.
 */
export function reloadInLanguage(code: string): void {
  saveLanguage(code);
  const url = new URL(location.href);
  url.searchParams.set(queryParameter, code);
  location.replace(url);
}

/** Removes the parameter that `reloadInLanguage` added, so that copied links do not impose the language. */
export function removeSavedLanguageFromUrl(): void {
  if (new URLSearchParams(location.search).get(queryParameter) === readCookie()) removeLanguageFromUrl();
}

function removeLanguageFromUrl(): void {
  const url = new URL(location.href);
  if (!url.searchParams.has(queryParameter)) return;
  url.searchParams.delete(queryParameter);
  history.replaceState(history.state, '', url);
}

function writeCookie(code: string): void {
  document.cookie = `${cookieName}=${code}; path=/; max-age=${cookieLifetimeSeconds}; samesite=lax`;
}

function readCookie(): string | null {
  const cookie = document.cookie.split('; ').find((pair) => pair.startsWith(`${cookieName}=`));
  return cookie?.slice(cookieName.length + 1) ?? null;
}
