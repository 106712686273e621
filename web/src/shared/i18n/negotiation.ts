import type { OfferedLanguage } from './catalog';

/**
 * Returns the first language in `preferred` that the page offers, or English if there is none. The API uses
 * the same rule (infrastructure/Localization/Languages.cs).
 * @param preferred Language tags, best first, such as `['fr-CA', 'en']`.
 */
export function chooseLanguage(
  offered: readonly OfferedLanguage[],
  preferred: readonly string[],
): OfferedLanguage {
  for (const tag of preferred) {
    const match =
      offered.find(({ code }) => code.toLowerCase() === tag.toLowerCase()) ??
      offered.find(({ code }) => getPrimaryTag(code) === getPrimaryTag(tag));
    if (match) return match;
  }
  return { code: 'en', name: 'English' };
}

const getPrimaryTag = (tag: string) => tag.toLowerCase().split(/[-_]/)[0];
