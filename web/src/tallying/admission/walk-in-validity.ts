import { getPassEnd } from './days';
import { findCurrentSession, type Rules, type Ticket } from './rules';

/** How long a walk-in's ticket is valid if it needs a session and none is running. */
const secondsWithoutSession = 12 * 3600;

/** Returns whether a walk-in's ticket is only for one visit to an event with sessions. */
export function needsSession(rules: Rules, type: string | null): boolean {
  const hasSessions = rules.hasSessions === true || rules.sessions !== undefined;
  return hasSessions && !rules.types.get(type ?? '')?.isPass;
}

/** Returns the session and validity that the API will give a walk-in. See `WalkInSessions` and `WalkInIssuer` in C#. */
export function getWalkInValidity(
  rules: Rules,
  type: string | null,
  now: number,
): Pick<Ticket, 'sessionId' | 'validityStart' | 'validityEnd'> {
  if (!needsSession(rules, type)) {
    const period = rules.types.get(type ?? '')?.validFor;
    return { validityStart: null, validityEnd: period ? getPassEnd(now, rules.timeZone, period) : null };
  }
  const session = findCurrentSession(rules, now);
  if (!session) return { validityStart: null, validityEnd: now + secondsWithoutSession };
  return { sessionId: session.id, validityStart: session.validityStart, validityEnd: session.validityEnd };
}
