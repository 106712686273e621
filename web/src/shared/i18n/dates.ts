import { getDateFormatIn } from './formats';
import { getLanguage } from './translate';

/**
 * Returns the locale for dates and times: the page's language plus the browser's region, such as `fr-CA`.
 * English without a region becomes `en-GB`.
 *
 * `en-US` counts only if it is the browser's first language. Many browsers outside the US also list it.
 */
function getLocale(): string {
  const language = getLanguage();
  const tags = (globalThis.navigator?.languages ?? []).filter((tag, index) => index === 0 || tag !== 'en-US');
  const regional = tags.find((tag) => /^[a-z]{2}-[A-Za-z]{2}$/.test(tag) && tag.startsWith(language));
  return regional ?? (language === 'en' ? 'en-GB' : language);
}

/** Returns a format for dates that people read. Pages have no other way to make one, so none misses the region. */
export const getDateFormat = (options: Intl.DateTimeFormatOptions): Pick<Intl.DateTimeFormat, 'format'> =>
  getDateFormatIn(getLocale(), options);

export const formatDateTime = (time: string | Date): string =>
  format(time, { dateStyle: 'medium', timeStyle: 'short' });

/** Formats a calendar date given as `yyyy-mm-dd`. */
export const formatCalendarDate = (iso: string): string =>
  withNonBreakingSpaces(format(iso, { dateStyle: 'long', timeZone: 'UTC' }));

const format = (time: string | Date, options: Intl.DateTimeFormatOptions): string =>
  getDateFormat(options).format(new Date(time));

/** Replaces spaces with non-breaking ones, so that a date stays on one line. */
const withNonBreakingSpaces = (date: string): string => date.replaceAll(' ', '\u00a0');
