import { getDateFormat, getLanguage, L } from '../../../shared/i18n';

/** Formats how long ago something happened, such as "1 minute ago". */
export function formatAgo(seconds: number): string {
  if (seconds < 5) return L('just now');
  const [value, unit] = toLargestUnit(seconds);
  const style = unit === 'second' ? 'short' : 'long';
  const format = new Intl.RelativeTimeFormat(`${getLanguage()}-u-nu-latn`, { numeric: 'always', style });
  return format.format(-value, unit);
}

/**
 * Formats a Unix timestamp. Shows only the time if it is today, and otherwise the date and time.
 * @param timeZone Defaults to the device's time zone.
 */
export function formatTime(seconds: number, now = new Date(), timeZone?: string): string {
  const date = new Date(seconds * 1000);
  const dateFormat = getDateFormat({ timeZone });
  const isToday = dateFormat.format(date) === dateFormat.format(now);
  const hour: Intl.DateTimeFormatOptions = { hour: '2-digit', minute: '2-digit' };
  const day: Intl.DateTimeFormatOptions = { day: 'numeric', month: 'long', year: 'numeric' };
  const options: Intl.DateTimeFormatOptions = isToday ? { ...hour, second: '2-digit' } : { ...day, ...hour };
  return getDateFormat({ ...options, timeZone }).format(date);
}

/** Formats an exclusive end. For midnight, it is only the date of the day that ends. */
export function formatEnd(seconds: number, now = new Date(), timeZone?: string): string {
  const dateFormat = getDateFormat({ day: 'numeric', month: 'long', year: 'numeric', timeZone });
  const lastDay = dateFormat.format(seconds * 1000 - 1);
  return lastDay === dateFormat.format(seconds * 1000) ? formatTime(seconds, now, timeZone) : lastDay;
}

function toLargestUnit(seconds: number): [number, Intl.RelativeTimeFormatUnit] {
  if (seconds < 60) return [Math.floor(seconds), 'second'];
  if (seconds < 3600) return [Math.floor(seconds / 60), 'minute'];
  if (seconds < 86_400) return [Math.floor(seconds / 3600), 'hour'];
  return [Math.floor(seconds / 86_400), 'day'];
}
