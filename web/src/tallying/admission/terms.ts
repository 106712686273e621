import type { OverridableRefusal } from './answers';
import { findEntryPeriod, getDayEndAfter } from './days';
import {
  findTicketType,
  getZone,
  getZoneFor,
  isWithin,
  type Policy,
  type Rules,
  type Ticket,
  type Zone,
} from './rules';

/**
 * What the rules said at the time of an entry. Terms are stored with the entry, so that a later change of the
 * rules does not rewrite history. Times are Unix seconds.
 */
export interface Terms {
  readonly policy: Policy;
  readonly max: number | null;
  /** The end of the entry's day. */
  readonly dayEnd: number;
  /** When the stay ends even without an exit, or null for never. */
  readonly until: number | null;
  /** A reason to refuse the entry that does not depend on other scans and was not overridden. */
  readonly objection: OverridableRefusal | null;
  /** For a weekly or monthly policy, when the entry's week or month began. */
  readonly periodStart?: number;
  /** Whether staff have closed the stay, which had ended without an exit. */
  readonly cleared?: true;
}

/** How long after the end of a stay an attendee without an exit counts as not checked out. */
export const lateExitSeconds = 24 * 3600;

/** Where and when a ticket is presented, and which refusals a supervisor has waived. */
export interface EntryRequest {
  readonly zone: string;
  readonly time: number;
  readonly override?: readonly OverridableRefusal[] | undefined;
}

export function computeTerms(rules: Rules, ticket: Ticket, request: EntryRequest): Terms {
  const zone = getZoneFor(rules, request.zone, ticket);
  const { policy, max, dayEnds } = zone;
  const dayEnd = getDayEndAfter(request.time, rules.timeZone, dayEnds);
  const objection = findObjection(rules, ticket, request);
  const until = ticket.sessionId
    ? getEndOfSessionStay(zone, ticket, request.time, dayEnd)
    : getEndOfOtherStay(rules, zone, dayEnd);
  const period = findEntryPeriod(request.time, rules.timeZone, zone);
  return { policy, max, dayEnd, until, objection, ...(period && { periodStart: period.start }) };
}

/** An attendee who is let in this early waits inside for the session, even if a day ends first. */
const longestWaitSeconds = 4 * 3600;

/**
 * An attendee of a session stays until the ticket ends, even on a later day. A stay that is no part of the session
 * ends that night.
 */
function getEndOfSessionStay(
  zone: Zone,
  { validityStart, validityEnd }: Ticket,
  time: number,
  dayEnd: number,
): number {
  const isForAnotherDay = (validityStart ?? time) > Math.max(dayEnd, time + longestWaitSeconds);
  if (isForAnotherDay || validityEnd === null || time >= validityEnd) return dayEnd;
  return zone.checkOut && zone.checkOutDuringSessions ? Math.min(validityEnd, dayEnd) : validityEnd;
}

/** A ticket for all dates stays until the day ends, or until the end of a session that is running then. */
function getEndOfOtherStay({ sessions = [] }: Rules, zone: Zone, dayEnd: number): number | null {
  if (!zone.checkOut) return null;
  if (zone.checkOutDuringSessions) return dayEnd;
  const started = sessions.filter(({ calledOff, start }) => !calledOff && start < dayEnd);
  return Math.max(dayEnd, ...started.map(({ validityEnd }) => validityEnd));
}

/** Returns the terms of an entry that was recorded before campaigns had rules. */
export function getDefaultTerms(time: number): Terms {
  const nextUtcMidnight = (Math.floor(time / 86_400) + 1) * 86_400;
  return { policy: 'afterExit', max: null, dayEnd: nextUtcMidnight, until: null, objection: null };
}

/**
 * Returns whether a scan of a ticket, or a later scan that follows from it, can be answered differently at different
 * times after `earliest`.
 */
export function dependsOnTime(rules: Rules, ticket: Ticket, zoneId: string, earliest: number): boolean {
  const { windows, checkOut, policy } = getZoneFor(rules, zoneId, ticket);
  const hasValidity = ticket.validityEnd !== null || (ticket.validityStart ?? earliest) > earliest;
  const hasWindows = Boolean(windows ?? findTicketType(rules, ticket)?.windows);
  // A card is not charged twice within a minute.
  const hasTimedPolicy = !['afterExit', 'once', 'unlimited'].includes(policy);
  return hasValidity || hasWindows || checkOut || hasTimedPolicy;
}

/** Returns the first reason to refuse a ticket that does not depend on other scans, or null. */
export function findObjection(
  rules: Rules,
  ticket: Ticket,
  request: EntryRequest,
): OverridableRefusal | null {
  const { time, override = [] } = request;
  const zone = getZone(rules, request.zone);
  const objections: OverridableRefusal[] = [];
  if (ticket.revoked) objections.push('revoked');
  if (ticket.blocked) objections.push('blocked');
  // A head count lets no one in, and must be able to count an attendee who is not checked out.
  const endedBy = zone.headCount ? time - lateExitSeconds : time;
  if (ticket.validityEnd !== null && endedBy >= ticket.validityEnd) objections.push('expired');
  if (ticket.validityStart !== null && time < ticket.validityStart) objections.push('early');
  if (zone.types && !zone.types.some((type) => type === ticket.type)) objections.push('wrong-type');
  const typeWindows = findTicketType(rules, ticket)?.windows;
  if (typeWindows?.every(([from, until]) => time < from || until <= endedBy)) objections.push('wrong-time');
  if (!isWithin(zone.windows, time)) objections.push('closed');
  return objections.find((objection) => !override.includes(objection)) ?? null;
}
