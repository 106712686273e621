import { Texts, type PluralKey as Plural } from '../ui/page-texts';
import type { Language } from './preference';
import { words, type MessageKey } from './texts';

export type { MessageKey } from './texts';
export * from './preference';
export { translatePage } from '../ui/page-texts';
export type PluralKey = Plural<MessageKey>;

/** Provides the localised texts of the reader page. */
export class Translator extends Texts<MessageKey> {
  constructor(language: Language) {
    super(language, words);
  }

  /**
   * Returns the translated message for an API error code, or the API's English description if there is none.
   */
  describeApiError({ code, description }: { readonly code: string; readonly description: string }): string {
    const key = `reason.${code}`;
    return this.has(key) ? this.text(key) : description || code;
  }

  /** Formats how long ago something happened, such as "il y a 1 minute". */
  formatAgo(seconds: number): string {
    if (seconds < 5) return this.text('time.now');
    const [value, unit] = toLargestUnit(seconds);
    const style = unit === 'second' ? 'short' : 'long';
    const format = new Intl.RelativeTimeFormat(this.language, { numeric: 'always', style });
    return format.format(-value, unit);
  }

  /** Formats a Unix time in seconds, omitting the date if it is today. */
  formatTime(seconds: number, now = new Date()): string {
    const date = new Date(seconds * 1000);
    const isToday = date.toDateString() === now.toDateString();
    const hour: Intl.DateTimeFormatOptions = { hour: '2-digit', minute: '2-digit' };
    const day: Intl.DateTimeFormatOptions = { day: 'numeric', month: 'long', year: 'numeric' };
    return new Intl.DateTimeFormat(
      this.locale,
      isToday ? { ...hour, second: '2-digit' } : { ...day, ...hour },
    ).format(date);
  }
}

function toLargestUnit(seconds: number): [number, Intl.RelativeTimeFormatUnit] {
  if (seconds < 60) return [Math.floor(seconds), 'second'];
  if (seconds < 3600) return [Math.floor(seconds / 60), 'minute'];
  if (seconds < 86_400) return [Math.floor(seconds / 3600), 'hour'];
  return [Math.floor(seconds / 86_400), 'day'];
}
