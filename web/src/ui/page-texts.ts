import type { Language } from '../i18n/preference';
import { byId, create } from './dom';

type Values = Readonly<Record<string, string | number>>;

/** `files` of `files.one` and `files.other`. */
export type PluralKey<Key extends string> = Key extends `${infer Plural}.other` ? Plural : never;

type Dictionaries<Spoken extends string, Key extends string> = Readonly<
  Record<Spoken, Readonly<Record<Key, string>>>
>;

/** The dictionary of each language, from texts that stand side by side in the order of the languages. */
export function dictionaries<const Spoken extends readonly string[], Key extends string>(
  spoken: Spoken,
  texts: Readonly<Record<Key, { readonly [Place in keyof Spoken]: string }>>,
): Dictionaries<Spoken[number], Key> {
  const rows = Object.entries<{ readonly [place: number]: string }>(texts);
  return Object.fromEntries(
    spoken.map((language, place) => [
      language,
      Object.fromEntries(rows.map(([key, row]) => [key, row[place]])),
    ]),
  ) as Dictionaries<Spoken[number], Key>;
}

/** The words of a page in each language; which of them is spoken may change. */
export class Texts<Key extends string, Spoken extends string = Language> {
  constructor(
    public language: Spoken,
    private readonly words: Dictionaries<Spoken, Key>,
  ) {}

  get languages(): Spoken[] {
    return Object.keys(this.words) as Spoken[];
  }

  /**
   * The language with the visitor's region, for dates and hours. Plain `en` is American to `Intl`, and browsers
   * in other languages list `en-US` as a fallback: English is American only for those who put it first.
   */
  get locale(): string {
    const own = (globalThis.navigator?.languages ?? []).filter(
      (tag, place) => place === 0 || tag !== 'en-US',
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

  /** In the form that the number asks for, which is the text's {count}. */
  plural(key: PluralKey<Key>, count: number): string {
    const form = `${key}.${new Intl.PluralRules(this.language).select(count)}`;
    return this.text(this.has(form) ? form : (`${key}.other` as Key), { count: this.number(count) });
  }

  number(value: number, digits = 0): string {
    return new Intl.NumberFormat(this.language, {
      minimumFractionDigits: digits,
      maximumFractionDigits: digits,
    }).format(value);
  }
}

/** The same with days and hours, for all pages but the readers'. */
export class PageTexts<Key extends string, Spoken extends string = Language> extends Texts<Key, Spoken> {
  /** A day, and no word of an hour. */
  date(iso: string): string {
    return unbroken(new Intl.DateTimeFormat(this.locale, { dateStyle: 'medium' }).format(new Date(iso)));
  }

  moment(time: string | Date): string {
    return new Intl.DateTimeFormat(this.locale, { dateStyle: 'medium', timeStyle: 'short' }).format(
      new Date(time),
    );
  }

  /** A day of the calendar, from `yyyy-mm-dd`. */
  day(iso: string): string {
    const format = new Intl.DateTimeFormat(this.locale, { dateStyle: 'long', timeZone: 'UTC' });
    return unbroken(format.format(new Date(iso)));
  }
}

/** Stays on one line. */
const unbroken = (date: string): string => date.replaceAll(' ', '\u00a0');

interface Speaker {
  readonly language: string;
  text(key: string): string;
}

/** Fills every element that names its text: data-text for the content, data-label for aria-label and title. */
export function translate(texts: Speaker, root: ParentNode): void {
  for (const element of root.querySelectorAll<HTMLElement>('[data-text]')) {
    element.textContent = texts.text(element.dataset['text']!);
  }
  for (const element of root.querySelectorAll<HTMLElement>('[data-label]')) {
    element.title = texts.text(element.dataset['label']!);
    element.setAttribute('aria-label', element.title);
  }
}

export function translatePage(texts: Speaker): void {
  document.documentElement.lang = texts.language;
  translate(texts, document);
}

const languageNames: Readonly<Record<string, string>> = { fr: 'Français', en: 'English', ru: 'Русский' };

/** Shows a page in the person's language, with a button for each other one. */
export function showPage<Key extends string, Spoken extends string>(
  texts: Texts<Key, Spoken>,
  choose: (language: Spoken) => void,
  show: () => void,
): void {
  const others = () => texts.languages.filter((language) => language !== texts.language);
  const buttons = others().map((_, place) => {
    const button = create('button', 'top-button');
    button.addEventListener('click', () => {
      choose((texts.language = others()[place]!));
      speak();
    });
    return button;
  });
  const speak = () => {
    others().forEach((lang, place) =>
      Object.assign(buttons[place]!, { lang, textContent: languageNames[lang] }),
    );
    translatePage(texts);
    show();
  };
  byId('language').replaceChildren(...buttons);
  speak();
}
