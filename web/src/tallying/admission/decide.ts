import type { Answer } from './answers';
import { answerExit, findFault, isInside, type AdmissionEvent, type Visit } from './fold';
import { getZone, type Rules, type Ticket } from './rules';
import { computeTerms } from './terms';

export type DecidedEvent = AdmissionEvent & { readonly answer: Answer };

/**
 * Answers an entry or exit with the same rules as the API. Returns the scan with its answer, time and terms.
 * @param visit The ticket's state in the scan's zone.
 * @param occupancy How many attendees are in the zone, as far as the caller knows.
 */
export function decide(
  rules: Rules,
  ticket: Ticket,
  visit: Visit,
  scan: AdmissionEvent,
  occupancy = 0,
): DecidedEvent {
  const time = getTimeAfterLastPassage(visit, scan.time);
  if (scan.type === 'exit') return { ...scan, time, answer: answerExit(visit, time) };

  const entry = { ...scan, time, terms: computeTerms(rules, ticket, { ...scan, time }) };
  const fault = findFault(visit, entry);
  if (fault) return { ...entry, answer: fault };

  const { capacity, refuseWhenFull } = getZone(rules, scan.zone);
  const isFull = refuseWhenFull && capacity !== null && occupancy >= capacity;
  const needsPlace = !isInside(visit, time) && !scan.override?.includes('full');
  return { ...entry, answer: isFull && needsPlace ? 'full' : 'admitted' };
}

/** An answer must sort after every passage that it was based on, even if the clocks disagree. */
function getTimeAfterLastPassage({ last }: Visit, now: number): number {
  if (!last) return now;
  const nextMillisecond = (Math.round(last.time * 1000) + 1) / 1000;
  return Math.max(now, nextMillisecond);
}
