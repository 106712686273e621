import { create } from '../ui/dom';
import { isRightToLeft } from './bidi';
import type { OfferedLanguage } from './catalog';
import { translateElements } from './elements';
import { chooseLanguage } from './negotiation';
import { getPreferredLanguages, saveLanguage } from './preference';
import { activateLanguage, getLanguage, L } from './translate';

let offeredLanguages: readonly OfferedLanguage[] = [];
let onLanguageChange = (): void => {};
let selector: HTMLSelectElement | undefined;
let latestRequestId = 0;

/**
 * Translates the page into the visitor's language. The page is invisible until then (see base.css). If the
 * page has a `#language` element, a language selector is added to it.
 * @param languages The default export of `virtual:catalogs/<name>`.
 * @param onChange Called after each later language change. It should redraw the texts that scripts have set.
 */
export async function setUpLanguage(
  languages: readonly OfferedLanguage[],
  onChange: () => void = () => {},
): Promise<void> {
  // The API fills these in from the organisation's settings (see build/layout.ts).
  const { languages: codes, fallbackLanguage = 'en' } = document.documentElement.dataset;
  offeredLanguages = languages.filter(({ code }) => codes?.split(' ').includes(code) ?? true);
  selector = createSelector();
  if (offeredLanguages.length > 1) document.getElementById('language')?.replaceChildren(selector);
  await loadLanguage(chooseLanguage(offeredLanguages, [...getPreferredLanguages(), fallbackLanguage]));
  translatePage();
  delete document.documentElement.dataset['untranslated'];
  onLanguageChange = onChange;
}

export const getOfferedLanguages = (): readonly OfferedLanguage[] => offeredLanguages;

/**
 * Downloads every language's catalog now, and returns the codes of the languages that failed. Use it on a
 * page that stays open for a long time. After a server upgrade, that page's catalog files no longer exist.
 */
export async function preloadCatalogs(): Promise<string[]> {
  const results = await Promise.allSettled(offeredLanguages.map(async ({ load }) => load?.()));
  return offeredLanguages.filter((_, index) => results[index]?.status === 'rejected').map(({ code }) => code);
}

/**
 * Switches the page to another language. If its catalog cannot be downloaded, the selector says so.
 */
export async function setLanguage(code: string, { save = true } = {}): Promise<void> {
  const language = chooseLanguage(offeredLanguages, [code]);
  if (save) saveLanguage(language.code);
  await loadLanguage(language);
  translatePage();
  onLanguageChange();
  selector?.reportValidity();
}

async function loadLanguage({ code, load }: OfferedLanguage): Promise<void> {
  const requestId = ++latestRequestId;
  selector?.setCustomValidity('');
  try {
    const catalog = await load?.();
    // Ignore a slow download if the visitor has selected another language in the meantime.
    if (requestId === latestRequestId) activateLanguage(code, catalog);
  } catch (error) {
    console.warn(`The texts for "${code}" could not be downloaded.`, error);
    // Browsers remember a failed import until the next page load.
    selector?.setCustomValidity(L('This language could not be loaded. Reload the page when you are online.'));
  }
}

function translatePage(): void {
  document.documentElement.lang = getLanguage();
  document.documentElement.dir = isRightToLeft(getLanguage()) ? 'rtl' : 'ltr';
  translateElements(document);
  if (selector) {
    selector.value = getLanguage();
    selector.setAttribute('aria-label', L('Language'));
  }
}

function createSelector(): HTMLSelectElement {
  const options = offeredLanguages.map(({ code, name }) =>
    Object.assign(create('option', '', name), { value: code, lang: code }),
  );
  const select = create('select', 'language-select', ...options);
  select.addEventListener('change', () => void setLanguage(select.value));
  return select;
}
