/** The translations that one page needs in one language. The build generates them from `locales/`. */
export interface Catalog {
  /**
   * Maps each English text to its translations, one per plural form. For a text with a context (see `P`), the
   * key is the context, the character U+0004 and the text.
   */
  readonly translations: Readonly<Record<string, readonly string[]>>;
  /** Returns the index of the plural form for a number. */
  readonly selectPluralForm: (count: number) => number;
}

/** A language that a page offers. */
export interface OfferedLanguage {
  /** The BCP 47 tag. */
  readonly code: string;
  /** The name of the language in that language. */
  readonly name: string;
  /** Downloads the catalog. English has none, because the source code contains its texts. */
  readonly load?: () => Promise<Catalog>;
}
