import type { OfferedLanguage } from '../../shared/i18n/catalog';
import { chooseLanguage } from '../../shared/i18n/negotiation';
import { activateLanguage } from '../../shared/i18n/translate';

/** A service worker cannot read the language cookie, so it uses the browser's languages. */
export async function activateBrowserLanguage(languages: readonly OfferedLanguage[]): Promise<void> {
  const { code, load } = chooseLanguage(languages, navigator.languages);
  activateLanguage(code, await load?.());
}
