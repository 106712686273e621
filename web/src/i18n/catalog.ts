/** The translations that one page needs in one language. The build generates them from `locales/`. */
export interface Catalog {
  /** The translations, one for each plural form, by English text. A context precedes the text, ended by U+0004. */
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
