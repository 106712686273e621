/** Caches `Intl` formatters. Creating one is slow, and the scanner formats times and numbers after every key. */

type DateFormat = Pick<Intl.DateTimeFormat, 'format'>;

/** Some regions default to another calendar or other digits, which would differ from tickets and emails. */
const systems = { calendar: 'gregory', numberingSystem: 'latn' };

const dateFormats = new Map<string, DateFormat>();
const numberFormats = new Map<string, Intl.NumberFormat>();

export const getDateFormatIn = (locale: string, options: Intl.DateTimeFormatOptions): DateFormat =>
  getOrCreate(dateFormats, [locale, options], () => createDateFormat(locale, options));

export const getNumberFormat = (locale: string, options: Intl.NumberFormatOptions): Intl.NumberFormat =>
  getOrCreate(
    numberFormats,
    [locale, options],
    () => new Intl.NumberFormat(locale, { ...systems, ...options }),
  );

/** French writes the first day of a month as "1er", which `Intl` does not. In Canada, "1 h" is a time. */
function createDateFormat(locale: string, options: Intl.DateTimeFormatOptions): DateFormat {
  // Arabic defaults to 12 hours, but its tickets and emails have 24.
  const clock: Intl.DateTimeFormatOptions = locale.startsWith('ar') ? { hourCycle: 'h23' } : {};
  const intl = new Intl.DateTimeFormat(locale, { ...systems, ...clock, ...options });
  if (!locale.startsWith('fr')) return intl;
  return { format: (date) => intl.format(date).replace(/\b1(?=\s[adfjmnos])/, '1er') };
}

function getOrCreate<Format>(cache: Map<string, Format>, parameters: unknown, create: () => Format): Format {
  const key = JSON.stringify(parameters);
  const format = cache.get(key) ?? create();
  cache.set(key, format);
  return format;
}
