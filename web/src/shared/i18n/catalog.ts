/** The translations that one page needs in one language. The build generates them from `locales/`. */
export interface Catalog {
  /**
   * Maps the `hashKey` of each English text to its translations, one per plural form. A context is part of the
   * key: `P('verb', 'Open')` looks up `verb\u0004Open`.
   */
  readonly translations: Readonly<Record<string, readonly string[]>>;
  /** Returns which plural form to use for `count`. In French, it returns 0 for one item and 1 for five. */
  readonly selectPluralForm: (count: number) => number;
}

/** Shortens a key, so that a visitor does not download each English text again with its translation. */
export function hashKey(key: string): number {
  let hash = 0;
  for (const character of key) hash = (hash * 131 + character.charCodeAt(0)) % 99_999_989;
  return hash;
}

/** A language that a page offers. */
export interface OfferedLanguage {
  /** The language tag, such as `fr`. */
  readonly code: string;
  /** The language's own name, such as "Français". */
  readonly name: string;
  /** Downloads the catalog. English needs no catalog, because the texts in the source code are English. */
  readonly load?: () => Promise<Catalog>;
}
