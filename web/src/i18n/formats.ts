/** Caches `Intl` formatters. Creating one is slow, and the scanner formats times and numbers after every key. */

const dateFormats = new Map<string, Intl.DateTimeFormat>();
const numberFormats = new Map<string, Intl.NumberFormat>();

export const getDateFormat = (locale: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat =>
  getOrCreate(dateFormats, [locale, options], () => new Intl.DateTimeFormat(locale, options));

export const getNumberFormat = (locale: string, options: Intl.NumberFormatOptions): Intl.NumberFormat =>
  getOrCreate(numberFormats, [locale, options], () => new Intl.NumberFormat(locale, options));

function getOrCreate<Format>(cache: Map<string, Format>, parameters: unknown, create: () => Format): Format {
  const key = JSON.stringify(parameters);
  const format = cache.get(key) ?? create();
  cache.set(key, format);
  return format;
}
