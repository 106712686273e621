/** The translations that one page needs in one language. The build generates them from `locales/`. */
export interface Catalog {
  /**
   * Maps each English text to its translations, one per plural form. A text with a context has a longer key:
   * `P('verb', 'Open')` looks up `verb\u0004Open`.
   */
  readonly translations: Readonly<Record<string, readonly string[]>>;
  /** Returns which plural form to use for `count`. In French, it returns 0 for one item and 1 for five. */
  readonly selectPluralForm: (count: number) => number;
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
