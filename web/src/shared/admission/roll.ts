/** Who is on a zone's roll, and in which order. The API has the same rules: see tests/admission/roll-cases.json. */
import { splitNameIntoWords } from '../names';
import { getDayEndAfter } from './days';
import { findTicketType, getZone, listDueSessions, type Rules, type Ticket } from './rules';

/**
 * An attendee is present while inside the zone, whatever has happened to the ticket since. After a stay that ended
 * without an exit, the attendee is "not checked out" for a day, and not missing.
 */
export const rollStates = ['missing', 'present', 'not-checked-out'] as const;
export type RollState = (typeof rollStates)[number];

/**
 * Returns a test of whether a ticket's holder is expected in a zone, and so is missing unless present. The zone's
 * opening times do not count, because the roll matters most after the doors have closed.
 */
export function createExpectation(rules: Rules, zone: string, now: number): (ticket: Ticket) => boolean {
  const { types, dayEnds } = getZone(rules, zone);
  const dayEnd = getDayEndAfter(now, rules.timeZone, dayEnds);
  const sessionIds = new Set(listDueSessions(rules, now).map(({ id }) => id));
  return (ticket) => {
    if (ticket.revoked || ticket.blocked) return false;
    if (ticket.sessionId && !sessionIds.has(ticket.sessionId)) return false;
    if (types && !types.includes(ticket.type ?? '')) return false;
    const from = Math.max(now, ticket.validityStart ?? now);
    const until = Math.min(dayEnd, ticket.validityEnd ?? dayEnd);
    if (from >= until) return false;
    const windows = findTicketType(rules, ticket)?.windows;
    return !windows || windows.some(([opens, closes]) => opens < until && from < closes);
  };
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
