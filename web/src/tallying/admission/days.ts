import { weekdays, type PassPeriod, type Zone } from './rules';

const secondsPerDay = 86_400;

const formatsByTimeZone = new Map<string, Intl.DateTimeFormat>();

function getFormat(timeZone: string): Intl.DateTimeFormat {
  let format = formatsByTimeZone.get(timeZone);
  if (!format) {
    format = new Intl.DateTimeFormat('en-US', {
      timeZone,
      hourCycle: 'h23',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
      second: 'numeric',
    });
    formatsByTimeZone.set(timeZone, format);
  }
  return format;
}

export function isKnownTimeZone(timeZone: string): boolean {
  try {
    getFormat(timeZone);
    return true;
  } catch {
    return false;
  }
}

const maxCachedOffsets = 1_000;
const offsetCache = new Map<string, number>();

/** Returns a time zone's offset from UTC in seconds. It is cached, because a search asks for it for every result. */
function getUtcOffset(time: number, timeZone: string): number {
  if (timeZone === 'UTC') return 0;
  const wholeSeconds = Math.floor(time);
  const key = `${timeZone} ${wholeSeconds}`;
  const offset = offsetCache.get(key) ?? computeUtcOffset(wholeSeconds, timeZone);
  if (offsetCache.size >= maxCachedOffsets) offsetCache.clear();
  offsetCache.set(key, offset);
  return offset;
}

/** Derives the offset from the local date and time, because older versions of Safari cannot format an offset. */
function computeUtcOffset(wholeSeconds: number, timeZone: string): number {
  const parts = getFormat(timeZone).formatToParts(wholeSeconds * 1000);
  const read = (name: Intl.DateTimeFormatPartTypes) => Number(parts.find(({ type }) => type === name)?.value);
  const date = Date.UTC(read('year'), read('month') - 1, read('day')) / 1000;
  return date + read('hour') * 3600 + read('minute') * 60 + read('second') - wholeSeconds;
}

/** Returns the local date of a Unix time, as the number of days since 1 January 1970. */
export const getLocalDay = (time: number, timeZone: string): number =>
  Math.floor((time + getUtcOffset(time, timeZone)) / secondsPerDay);

/**
 * Converts a local time to a Unix time. When the clocks change, a skipped time moves forward by the gap, and a
 * repeated time resolves to its first occurrence.
 */
function toUnixTime(localTime: number, timeZone: string): number {
  const withEarlierOffset = localTime - getUtcOffset(localTime - secondsPerDay, timeZone);
  const withLaterOffset = localTime - getUtcOffset(localTime + secondsPerDay, timeZone);
  const showsLocalTime = (time: number) => time + getUtcOffset(time, timeZone) === localTime;
  return [withEarlierOffset, withLaterOffset].find(showsLocalTime) ?? withEarlierOffset;
}

/**
 * Returns the first end of a day after `time`, in Unix seconds.
 * @param dayEnds The local time at which a day ends, as `hh:mm`.
 */
export function getDayEndAfter(time: number, timeZone: string, dayEnds: string): number {
  // Start with yesterday, because a skipped 23:30 falls on the next date.
  for (let day = getLocalDay(time, timeZone) - 1; ; day++) {
    const end = toUnixTime(day * secondsPerDay + toSeconds(dayEnds), timeZone);
    if (end > time) return end;
  }
}

/** Returns the end of a pass whose first day contains `time`, by the same rule as `PassPeriods` in C#. */
export function getPassEnd(time: number, timeZone: string, { months, days }: PassPeriod): number {
  const first = new Date(getLocalDay(time, timeZone) * secondsPerDay * 1000);
  const year = first.getUTCFullYear();
  const month = first.getUTCMonth() + months;
  // A month that is too short to have the first day's number is included whole.
  const sameDayLater = Math.min(Date.UTC(year, month, first.getUTCDate()), Date.UTC(year, month + 1));
  return toUnixTime(sameDayLater / 1000 + days * secondsPerDay, timeZone);
}

function toSeconds(timeOfDay: string): number {
  const [hours = 0, minutes = 0] = timeOfDay.split(':').map(Number);
  return hours * 3600 + minutes * 60;
}

/** The calendar week or month in which a ticket may enter once. It consists of whole days of a zone. */
export interface EntryPeriod {
  /** Unix seconds. */
  readonly start: number;
  /** The first day of the following period, counted like `getLocalDay`. */
  readonly nextDay: number;
}

/** Returns the period that contains `time`, or null if the policy is neither weekly nor monthly. */
export function findEntryPeriod(time: number, timeZone: string, zone: Zone): EntryPeriod | null {
  const { policy, dayEnds, weekStarts = 'monday' } = zone;
  if (policy !== 'weekly' && policy !== 'monthly') return null;
  // If days end at 04:00, Monday starts on Monday morning. If they end at 22:00, it starts on Sunday evening.
  const startOffset = toSeconds(dayEnds) - (dayEnds > '12:00' ? secondsPerDay : 0);
  const getStart = (day: number) => toUnixTime(day * secondsPerDay + startOffset, timeZone);
  let day = getLocalDay(time, timeZone) + 1;
  while (getStart(day) > time) day--;

  const date = new Date(day * secondsPerDay * 1000);
  if (policy === 'monthly') {
    const nextDay = Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1) / 1000 / secondsPerDay;
    return { start: getStart(day - date.getUTCDate() + 1), nextDay };
  }
  const daysSinceMonday = date.getUTCDay() - 1;
  const firstOfWeek = day - ((daysSinceMonday - weekdays.indexOf(weekStarts) + 7) % 7);
  return { start: getStart(firstOfWeek), nextDay: firstOfWeek + 7 };
}
