/** Who is on a zone's roll, and in which order. The API has the same rules: see tests/admission/roll-cases.json. */
import { splitNameIntoWords } from '../certificates/names';
import { getDayEndAfter } from './days';
import { getExitDeadline, getInsideUntil, type Visit } from './fold';
import {
  findTicketType,
  getZone,
  getZoneFor,
  listDueSessions,
  mainZone,
  type Rules,
  type Ticket,
} from './rules';

/**
 * An attendee is present while inside the zone, whatever has happened to the ticket since. After a stay that ended
 * without an exit, the attendee is "not checked out" for a day, and not missing. Only a head count has attendees who
 * are away: they are due, but never came or have left the group.
 */
export const rollStates = ['missing', 'present', 'not-checked-out', 'away'] as const;
export type RollState = (typeof rollStates)[number];

/** What a roll needs of an attendee's visit to one zone. Times are Unix seconds. */
export interface Stay {
  readonly zone: string;
  /** When the attendee stops being present. */
  readonly until: number;
  /** When "not checked out" ends. */
  readonly exitDeadline: number;
  readonly entries: number;
  readonly enteredAt: number;
  /** The time of the last passage, and whether that is an exit. */
  readonly seenAt: number;
  readonly isExit: boolean;
}

export const toStay = (zone: string, visit: Visit): Stay => ({
  zone,
  until: getInsideUntil(visit),
  exitDeadline: getExitDeadline(visit),
  entries: visit.entries,
  enteredAt: visit.lastEntry?.time ?? -Infinity,
  seenAt: visit.last?.time ?? -Infinity,
  isExit: visit.last?.type === 'exit',
});

const findLatest = (stays: readonly Stay[], time: 'enteredAt' | 'seenAt'): Stay | undefined =>
  stays.reduce<Stay | undefined>(
    (latest, stay) => (latest && latest[time] >= stay[time] ? latest : stay),
    undefined,
  );

export const findLastSeen = (stays: readonly Stay[]): Stay | undefined => findLatest(stays, 'seenAt');

/** Returns a function that gives an attendee's part of a zone's roll, or null for one who is not on it. */
export function createRollRule(
  rules: Rules,
  zone: string,
  now: number,
): (ticket: Ticket, stays: readonly Stay[]) => RollState | null {
  const { headCount, types } = getZone(rules, zone);
  const isExpected = createExpectation(rules, zone, now);
  const isInside = ({ until }: Stay) => now < until;
  const awaitsExit = ({ exitDeadline }: Stay) => now < exitDeadline;
  return (ticket, stays) => {
    const here = stays.find((stay) => stay.zone === zone);
    if (headCount && hasLeftGroup(rules, stays)) return isExpected(ticket, here) ? 'away' : null;
    if (here && isInside(here)) return 'present';
    if (!headCount) {
      if (here && awaitsExit(here)) return 'not-checked-out';
      return isExpected(ticket, here) ? 'missing' : null;
    }
    // Any ticket can be with the group, as any ticket can be present.
    const isAdmitted = !types || types.includes(ticket.type ?? '');
    if (isAdmitted && stays.some(awaitsExit)) return stays.some(isInside) ? 'missing' : 'not-checked-out';
    return isExpected(ticket, here) ? 'away' : null;
  };
}

/**
 * Returns whether, since the last entry to any zone, the attendee has checked out of the main zone or of the head
 * count that made that entry. An exit from another zone, such as a lounge, does not leave the group.
 */
function hasLeftGroup(rules: Rules, stays: readonly Stay[]): boolean {
  const last = findLatest(stays, 'enteredAt');
  if (!last) return false;
  const endsGroup = (zone: string) =>
    zone === mainZone || (zone === last.zone && getZone(rules, zone).headCount);
  return stays.some(({ zone, isExit, seenAt }) => isExit && seenAt > last.enteredAt && endsGroup(zone));
}

/**
 * Returns a test of whether a ticket's holder is expected in a zone, and so is missing unless present. The zone's
 * opening times do not count, because the roll matters most after the doors have closed.
 */
function createExpectation(
  rules: Rules,
  zone: string,
  now: number,
): (ticket: Ticket, stay?: Stay) => boolean {
  const { types, dayEnds } = getZone(rules, zone);
  const dayEnd = getDayEndAfter(now, rules.timeZone, dayEnds);
  const due = listDueSessions(rules, now);
  const sessionIds = new Set(due.map(({ id }) => id));
  /** The rule of `Expectation` in C#. A scanner knows a ticket only after its issue, so that plays no part. */
  const isDue = (ticket: Ticket) =>
    ticket.sessionId
      ? sessionIds.has(ticket.sessionId)
      : !rules.sessions ||
        (!ticket.anySession && due.some(({ start, end }) => isValidBetween(rules, ticket, start, end)));
  const wasUsedUpBeforeToday = (ticket: Ticket, { entries, enteredAt }: Stay) => {
    const { policy, max } = getZoneFor(rules, zone, ticket);
    const allowance = policy === 'once' ? 1 : policy === 'limited' ? max : null;
    return (
      entries > 0 &&
      entries >= (allowance ?? Infinity) &&
      getDayEndAfter(enteredAt, rules.timeZone, dayEnds) <= now
    );
  };
  return (ticket, stay) => {
    if (ticket.revoked || ticket.blocked) return false;
    if (stay && !ticket.sessionId && wasUsedUpBeforeToday(ticket, stay)) return false;
    if (types && !types.includes(ticket.type ?? '')) return false;
    return isDue(ticket) && isValidBetween(rules, ticket, now, dayEnd);
  };
}

/** Returns whether a ticket and its type are valid at some moment of a period. */
function isValidBetween(rules: Rules, ticket: Ticket, start: number, end: number): boolean {
  const from = Math.max(start, ticket.validityStart ?? start);
  const until = Math.min(end, ticket.validityEnd ?? end);
  if (from >= until) return false;
  const windows = findTicketType(rules, ticket)?.windows;
  return !windows || windows.some(([opens, closes]) => opens < until && from < closes);
}

/** Matches a name with a comma, or one that begins in hiragana, Han characters or hangul. */
const surnameFirst = /, |^[\u3041-\u309f\u3400-\u9fff\uac00-\ud7a3]/;

/** Most names take the first path, which is several times faster. */
const toKey = (text: string): string =>
  /^[a-z]*$/i.test(text) ? text.toLowerCase() : splitNameIntoWords(text).join('');

/**
 * Returns a key that sorts by surname, like `PersonName.SortKey` in C#. A scanner has only the full name, so it
 * takes the last word for the surname.
 */
export function getSurnameKey(name: string): string {
  const words = name.split(' ').map(toKey);
  if (words.length === 1 || surnameFirst.test(name)) return words.join(' ');
  return [words.at(-1), words.slice(0, -1).join('')].join(' ');
}
