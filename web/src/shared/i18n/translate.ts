import { isolateIn } from './bidi';
import { hashKey, type Catalog } from './catalog';
import { getNumberFormat } from './formats';

/** The values to insert into a text. For example, `{ name: 'Ada' }` turns "Hello {name}" into "Hello Ada". */
export type PlaceholderValues = Readonly<Record<string, string | number>>;

let language = 'en';
let catalog: Catalog | undefined;

/** Returns the BCP 47 tag of the current language. */
export const getLanguage = (): string => language;

/** Switches to a language. Texts that are missing from its catalog stay in English. */
export function activateLanguage(code: string, texts: Catalog | undefined): void {
  language = code;
  catalog = texts;
}

/**
 * Translates a text. Pass a string literal, because the build finds the texts by scanning the source code.
 */
export function L(english: string, values: PlaceholderValues = {}): string {
  return fillPlaceholders(findTranslations(english)?.[0] ?? english, values);
}

/** Translates a text that has a singular and a plural: `N('{count} file', '{count} files', 3)`. */
export function N(singular: string, plural: string, count: number, values: PlaceholderValues = {}): string {
  const translation = catalog && findTranslations(singular)?.[catalog.selectPluralForm(Math.abs(count))];
  const english = count === 1 ? singular : plural;
  return fillPlaceholders(translation ?? english, { ...values, count: formatNumber(count) });
}

/** Translates an ambiguous text. `context` tells translators which meaning is meant: `P('verb', 'Open')`. */
export function P(context: string, english: string, values: PlaceholderValues = {}): string {
  return fillPlaceholders(findTranslations(`${context}\u0004${english}`)?.[0] ?? english, values);
}

export function formatNumber(value: number, digits = 0): string {
  const options = { minimumFractionDigits: digits, maximumFractionDigits: digits };
  return getNumberFormat(language, options).format(value);
}

/** Keeps a value in order inside a text. Placeholders get this without asking. */
export const isolate = (value: string): string => isolateIn(language, value);

/** Joins the facts of one line, so that none can reorder its neighbour. */
export const joinFacts = (...facts: readonly string[]): string => facts.map(isolate).join(' · ');

const findTranslations = (key: string) => catalog?.translations[hashKey(key)];

const fillPlaceholders = (text: string, values: PlaceholderValues): string =>
  text.replace(/\{(\w+)\}/g, (placeholder, name: string) => isolate(String(values[name] ?? placeholder)));
