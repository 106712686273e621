import type { Language } from '../i18n/preference';
import { byId, create } from './dom';

type Values = Readonly<Record<string, string | number>>;

/** The key of a text with plural forms, without the suffix: `files` for `files.one` and `files.other`. */
export type PluralKey<Key extends string> = Key extends `${infer Plural}.other` ? Plural : never;

type Dictionaries<Lang extends string, Key extends string> = Readonly<
  Record<Lang, Readonly<Record<Key, string>>>
>;

/** Builds one dictionary per language. Each entry of `texts` lists its translations in the order of `languages`. */
export function createDictionaries<const Lang extends readonly string[], Key extends string>(
  languages: Lang,
  texts: Readonly<Record<Key, { readonly [Index in keyof Lang]: string }>>,
): Dictionaries<Lang[number], Key> {
  const rows = Object.entries<{ readonly [index: number]: string }>(texts);
  return Object.fromEntries(
    languages.map((language, index) => [
      language,
      Object.fromEntries(rows.map(([key, row]) => [key, row[index]])),
    ]),
  ) as Dictionaries<Lang[number], Key>;
}

/** Provides a page's texts in the current language, which can change. */
export class Texts<Key extends string, Lang extends string = Language> {
  constructor(
    public language: Lang,
    private readonly words: Dictionaries<Lang, Key>,
  ) {}

  get languages(): Lang[] {
    return Object.keys(this.words) as Lang[];
  }

  /**
   * The locale for dates and times: the page's language plus the visitor's region, such as `fr-CA`. For
   * English, the default is `en-GB`. Many browsers list `en-US` as a fallback, so it counts only if it is
   * listed first.
   */
  get locale(): string {
    const own = (globalThis.navigator?.languages ?? []).filter(
      (tag, index) => index === 0 || tag !== 'en-US',
    );
    const regional = own.find((tag) => /^[a-z]{2}-[A-Za-z]{2}$/.test(tag) && tag.startsWith(this.language));
    return regional ?? (this.language === 'en' ? 'en-GB' : this.language);
  }

  text(key: Key, values: Values = {}): string {
    return this.words[this.language][key].replace(/\{(\w+)\}/g, (whole, name: string) =>
      String(values[name] ?? whole),
    );
  }

  has(key: string): key is Key {
    return key in this.words[this.language];
  }

  /** Returns the singular or plural text that fits `count`, with `count` in place of `{count}`. */
  plural(key: PluralKey<Key>, count: number): string {
    const form = `${key}.${new Intl.PluralRules(this.language).select(count)}`;
    return this.text(this.has(form) ? form : (`${key}.other` as Key), { count: this.formatNumber(count) });
  }

  formatNumber(value: number, digits = 0): string {
    return new Intl.NumberFormat(this.language, {
      minimumFractionDigits: digits,
      maximumFractionDigits: digits,
    }).format(value);
  }
}

/** Extends `Texts` with date and time formatting. The reader page has its own formatting in `Translator`. */
export class PageTexts<Key extends string, Lang extends string = Language> extends Texts<Key, Lang> {
  /** Formats a date without a time. */
  formatDate(iso: string): string {
    return withNonBreakingSpaces(
      new Intl.DateTimeFormat(this.locale, { dateStyle: 'medium' }).format(new Date(iso)),
    );
  }

  formatDateTime(time: string | Date): string {
    return new Intl.DateTimeFormat(this.locale, { dateStyle: 'medium', timeStyle: 'short' }).format(
      new Date(time),
    );
  }

  /** Formats a calendar date given as `yyyy-mm-dd`. */
  formatCalendarDate(iso: string): string {
    const format = new Intl.DateTimeFormat(this.locale, { dateStyle: 'long', timeZone: 'UTC' });
    return withNonBreakingSpaces(format.format(new Date(iso)));
  }
}

/** Replaces spaces with non-breaking ones, so that a date stays on one line. */
const withNonBreakingSpaces = (date: string): string => date.replaceAll(' ', '\u00a0');

interface TextSource {
  readonly language: string;
  text(key: string): string;
}

/**
 * Translates the elements under `root`. An element's `data-text` attribute holds the text key for its
 * content, and `data-label` holds the key for its tooltip and `aria-label`.
 */
export function translate(texts: TextSource, root: ParentNode): void {
  for (const element of root.querySelectorAll<HTMLElement>('[data-text]')) {
    element.textContent = texts.text(element.dataset['text']!);
  }
  for (const element of root.querySelectorAll<HTMLElement>('[data-label]')) {
    element.title = texts.text(element.dataset['label']!);
    element.setAttribute('aria-label', element.title);
  }
}

export function translatePage(texts: TextSource): void {
  document.documentElement.lang = texts.language;
  translate(texts, document);
}

const languageNames: Readonly<Record<string, string>> = { fr: 'Français', en: 'English', ru: 'Русский' };

/** Translates the page and adds a button for each other language. */
export function setUpLocalisedPage<Key extends string, Lang extends string>(
  texts: Texts<Key, Lang>,
  choose: (language: Lang) => void,
  show: () => void,
): void {
  const others = () => texts.languages.filter((language) => language !== texts.language);
  const buttons = others().map((_, index) => {
    const button = create('button', 'top-button');
    button.addEventListener('click', () => {
      texts.language = others()[index]!;
      choose(texts.language);
      applyLanguage();
    });
    return button;
  });
  const applyLanguage = () => {
    others().forEach((lang, index) =>
      Object.assign(buttons[index]!, { lang, textContent: languageNames[lang] }),
    );
    translatePage(texts);
    show();
  };
  byId('language').replaceChildren(...buttons);
  applyLanguage();
}
