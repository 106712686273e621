import type { OfferedLanguage } from './catalog';

/**
 * Returns the first of a person's preferred languages that is offered, or else English.
 * infrastructure/Localization/Languages.cs applies the same rule in the API.
 * @param preferred BCP 47 tags, the most preferred first.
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
