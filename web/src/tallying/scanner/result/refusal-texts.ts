import { formatNumber, getDateFormat, getLanguage, L, N } from '../../../shared/i18n';
import type { StoredCertificate } from '../../storage/database';
import { findEntryPeriod, getLocalDay } from '../../admission/days';
import {
  findTicketType,
  getZone,
  getZoneFor,
  mainZone,
  type EventSession,
  type Rules,
  type Ticket,
  type TimeWindow,
} from '../../admission/rules';
import type { FullSession } from '../../api/walk-in-requests';
import { isPermit } from './permit-ticket';
import type { RejectionReason } from '../evaluation/scan-result';
import { formatEnd, formatTime } from '../ui/time-format';

/** What the explanation of a refusal depends on. */
export interface RefusalContext {
  readonly rules: Rules;
  readonly zone: string;
  readonly ticket?: (Ticket & Partial<Pick<StoredCertificate, 'data'>>) | undefined;
  /** The current time, in Unix seconds. */
  readonly now: number;
}

/** A window up to this long counts as one day, even if it ends after midnight or the clocks go back. */
const longestDaySeconds = 25 * 3600;

/** The longest time by which a ticket's validity precedes its session. */
const maxDoorsOpenSeconds = 3600;

const dayFields = { weekday: 'long', day: 'numeric', month: 'long' } as const;

/** Looked up on first use, because loading the time zone data would delay the start of the page. */
let deviceTimeZone: string | undefined;

/**
 * Returns the time zone in which to show times. UTC is the default of a campaign that has no time zone, and would
 * mislead the operator, so the device's time zone replaces it.
 */
function getDisplayTimeZone({ timeZone }: Rules): string {
  if (timeZone !== 'UTC') return timeZone;
  deviceTimeZone ??= new Intl.DateTimeFormat().resolvedOptions().timeZone;
  return deviceTimeZone;
}

export function getZoneName(rules: Rules, zone: string): string {
  return getZone(rules, zone).name ?? (zone === mainZone ? L('Main entrance') : zone);
}

/** Returns the name of a ticket type. A deleted type is shown by the words that its ID was made from. */
export function getTypeName(rules: Rules, type: string): string {
  const declared = rules.types.get(type);
  return declared ? (declared.name ?? type) : withoutHash(type).replaceAll('-', ' ');
}

const withoutHash = (type: string): string => type.replace(/-[0-9a-f]{8}$/, '');

/**
 * Returns whether a field of the QR code is a category that names a ticket type. The ticket's current type replaces
 * such a field on the screen, because the QR code does not change when the ticket is upgraded or the event moves.
 */
export function isReplacedByTicketType(
  [key, value]: readonly [string, string],
  { rules, ticket }: RefusalContext,
): boolean {
  if (key !== 'category' || !ticket?.type) return false;
  const category = normalizeName(value);
  if (rules.types.get(ticket.type)?.windows && WEEKDAY.test(category)) return true;

  // A renamed type keeps the ID that was made from its first name, which can end in a hash.
  const names = [...rules.types].flatMap(([id, { name }]) => [withoutHash(id), name ?? id]);
  return [ticket.type, withoutHash(ticket.type), ...names].some((name) => normalizeName(name) === category);
}

const WEEKDAY =
  /\b((mon|tues|wednes|thurs|fri|satur|sun)day|(lun|mar|mercre|jeu|vendre|same)di|dimanche|(mon|diens|donners|frei|sams|sonn)tag|mittwoch)\b/;

const normalizeName = (name: string): string =>
  name
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .replace(/[\s\p{P}\p{S}]+/gu, ' ')
    .trim()
    .toLowerCase();

/** Explains a refusal in words that the operator can repeat to the visitor. */
export function explainRefusal(reason: RejectionReason, context: RefusalContext): string {
  switch (reason) {
    case 'malformed':
      return L('This code is not a ticket.');
    case 'too-large':
      return L('This code is too long to be a ticket.');
    case 'forged':
      return L('Fake or damaged ticket.');
    case 'foreign':
      return L('Ticket for another event, or a fake.');
    case 'unknown':
      return L('Ticket not recognised.');
    case 'unknown-barcode':
      return L('This barcode is not on the list of tickets.');
    case 'revoked':
      return findSession(context)?.calledOff ? L('This session has been called off.') : L('Ticket revoked.');
    case 'blocked':
      return L('Ticket blocked: send to the desk');
    case 'expired':
      return describeSession(context) ?? explainExpired(context);
    case 'early':
      return describeSession(context) ?? explainEarly(context);
    case 'wrong-type':
      return explainWrongType(context);
    case 'wrong-time':
      return explainWrongTime(context);
    case 'closed':
      return explainClosed(context);
    case 'full':
      return explainFull(context);
    case 'declined':
      return L('Turned away because of the note on this ticket');
    case 'absent':
      return L('This attendee is not checked in.');
    case 'direction':
      return L('This scanner is not set up for this direction.');
  }
}

/**
 * Explains why the zone's policy allows no further entry. Returns an empty string if there is nothing to add to
 * "Already checked in".
 * @param enteredAt The time of the earlier entry, in Unix seconds, if known.
 */
export function explainDuplicate(enteredAt: number | null, context: RefusalContext): string {
  const { policy, max } = getZoneFor(context.rules, context.zone, context.ticket);
  if (policy === 'limited' && max !== null)
    return max > 0 ? N('{count} entry allowed, already used', 'All {count} entries used', max) : '';
  if (policy === 'afterExit' || enteredAt === null) return '';
  const time = formatClock(enteredAt, context);
  switch (countDaysFromToday(enteredAt, context)) {
    case 0:
      return L('Already checked in today at {time}', { time });
    case -1:
      return L('Already checked in yesterday at {time}', { time });
    default:
      return L('Already checked in on {date} at {time}', { date: formatDay(enteredAt, context), time });
  }
}

/** Names the ticket's session, such as "For 14:30" or "For Wednesday 13 January". Returns null if it has none. */
export function describeSession(context: RefusalContext): string | null {
  const { sessionId, validityStart, validityEnd } = context.ticket ?? {};
  if (!sessionId || !validityStart || !validityEnd) return null;
  const session = findSession(context);
  if (session) return describeSessionStart(session.start, context);

  // This device knows only the nearby sessions. Doors may open on the eve of the session's day.
  const nearStart = Math.min(validityStart + maxDoorsOpenSeconds, (validityStart + validityEnd) / 2);
  return countDaysFromToday(nearStart, context) === 0 ? null : describeSessionStart(nearStart, context);
}

export const describeSessionStart = (start: number, context: RefusalContext): string =>
  countDaysFromToday(start, context) === 0
    ? L('For {time}', { time: formatClock(start, context) })
    : L('For {date}', { date: formatDay(start, context) });

/** After a move, the ticket and the sessions arrive separately. The wording must agree with the ticket, which decides. */
const findSession = ({ rules, ticket }: RefusalContext): EventSession | undefined =>
  rules.sessions?.find(
    ({ id, validityStart }) => id === ticket?.sessionId && validityStart === ticket.validityStart,
  );

/** Says when a ticket that has used its week or month can enter again. Returns null for other policies. */
export function describeNextVisit({ rules, zone, ticket, now }: RefusalContext): string | null {
  const period = findEntryPeriod(now, rules.timeZone, getZoneFor(rules, zone, ticket));
  if (!period) return null;
  const date = getDateFormat({ ...dayFields, timeZone: 'UTC' }).format(period.nextDay * 86_400_000);
  return L('Next visit: from {date}.', { date });
}

export const describeUsage = (used: number, max: number): string =>
  L('Entry {used} of {max}', { used: formatNumber(used), max: formatNumber(max) });

function explainExpired(context: RefusalContext): string {
  const end = context.ticket?.validityEnd ?? null;
  return end === null
    ? L('Ticket expired.')
    : L('Ticket expired: {time}', { time: formatEventEnd(end, context) });
}

function explainEarly(context: RefusalContext): string {
  const start = context.ticket?.validityStart ?? null;
  if (start === null) return L('Ticket not valid yet.');
  if (isPermit(context.ticket?.data)) {
    // A permit starts at midnight in its office's time zone, which may not be the event's.
    const date = format(start + 12 * 3600, context, { day: 'numeric', month: 'long', year: 'numeric' });
    return L('Valid from {date}.', { date });
  }
  return L('Ticket not valid yet. Starts: {time}', { time: formatEventTime(start, context) });
}

function explainWrongType({ rules, zone }: RefusalContext): string {
  const names = (getZone(rules, zone).types ?? []).map((type) => getTypeName(rules, type));
  if (names.length === 0) return L('This ticket type is not accepted here');
  const types = new Intl.ListFormat(getLanguage(), { type: 'disjunction' }).format(names);
  return L('{types} tickets only', { types });
}

function explainWrongTime(context: RefusalContext): string {
  const { rules, ticket, now } = context;
  const windows = (ticket && findTicketType(rules, ticket)?.windows) ?? [];
  const nextStart = findNextStart(windows, now);
  const lastEnd = Math.max(...windows.map(([, until]) => until).filter((until) => until <= now));
  if (nextStart !== undefined && countDaysFromToday(nextStart, context) === 0) {
    return L('Valid from {time}', { time: formatClock(nextStart, context) });
  }
  if (nextStart === undefined && lastEnd === -Infinity) return L('Not valid at this time');

  const [firstStart] = windows[0]!;
  const day = countDaysFromToday(firstStart, context);
  const isSingleDay = windows.every(
    ([from, until]) => countDaysFromToday(from, context) === day && until - from <= longestDaySeconds,
  );
  if (isSingleDay) {
    if (day === 0) return L('Valid until {time} only', { time: formatClock(lastEnd, context) });
    if (day === 1) return L('Valid tomorrow only');
    if (day === -1) return L('Valid yesterday only');
    return L('Valid on {date} only', { date: formatDay(firstStart, context) });
  }
  if (nextStart === undefined) return L('Ticket expired: {time}', { time: formatEventEnd(lastEnd, context) });
  return L('Not valid until {date}', { date: formatDay(nextStart, context) });
}

function explainClosed(context: RefusalContext): string {
  const { rules, zone, now } = context;
  const opensAt = findNextStart(getZone(rules, zone).windows ?? [], now);
  if (opensAt === undefined) return L('{zone} is closed', { zone: getZoneName(rules, zone) });
  const time = formatClock(opensAt, context);
  switch (countDaysFromToday(opensAt, context)) {
    case 0:
      return L('Opens at {time}', { time });
    case 1:
      return L('Opens tomorrow at {time}', { time });
    default:
      return L('Opens on {date} at {time}', { date: formatDay(opensAt, context), time });
  }
}

function explainFull({ rules, zone: id }: RefusalContext): string {
  const { capacity } = getZone(rules, id);
  const zone = getZoneName(rules, id);
  if (capacity === null) return L('{zone} is full', { zone });
  return N('{zone} is full ({count} place)', '{zone} is full ({count} places)', capacity, { zone });
}

/** @param windows Sorted by their start. */
const findNextStart = (windows: readonly TimeWindow[], now: number): number | undefined =>
  windows.find(([from]) => from > now)?.[0];

function countDaysFromToday(time: number, { rules, now }: RefusalContext): number {
  const timeZone = getDisplayTimeZone(rules);
  return getLocalDay(time, timeZone) - getLocalDay(now, timeZone);
}

/** Formats a Unix time in the event's time zone, with the date unless it is today. */
export const formatEventTime = (time: number, { rules, now }: RefusalContext): string =>
  formatTime(time, new Date(now * 1000), getDisplayTimeZone(rules));

/** Formats an exclusive end in the event's time zone. */
export const formatEventEnd = (time: number, { rules, now }: RefusalContext): string =>
  formatEnd(time, new Date(now * 1000), getDisplayTimeZone(rules));

export const isToday = (time: number, context: RefusalContext): boolean =>
  countDaysFromToday(time, context) === 0;

/** Formats a Unix time for a row in a list: without seconds, and with a short date unless it is today. */
export function formatShortTime(time: number, context: RefusalContext): string {
  if (isToday(time, context)) return formatClock(time, context);
  return format(time, context, { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
}

const formatClock = (time: number, context: RefusalContext): string =>
  format(time, context, { hour: '2-digit', minute: '2-digit' });

const formatDay = (time: number, context: RefusalContext): string => format(time, context, dayFields);

function format(time: number, { rules }: RefusalContext, fields: Intl.DateTimeFormatOptions): string {
  return getDateFormat({ ...fields, timeZone: getDisplayTimeZone(rules) }).format(time * 1000);
}

/** Warns that a walk-in has overbooked the session. It refuses no one. */
export function describeFullSession({ places, taken, awaited }: FullSession): string {
  const full = L('This session is full. Places taken: {taken} of {limit}.', { taken, limit: places });
  if (awaited === 0) return full;
  const held = N(
    '{count} place is held for someone who has not come.',
    '{count} places are held for people who have not come.',
    awaited,
  );
  return `${full} ${held}`;
}
