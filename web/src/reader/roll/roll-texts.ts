import { L } from '../../i18n';
import { findCurrentSession } from '../../shared/admission/rules';
import type { StoredReader } from '../../shared/database';
import { describeSessionStart, getZoneName } from '../refusal-texts';
import { formatAgo } from '../time-format';

/** What this phone knows of the other doors. Times are Unix seconds. */
export interface RollKnowledge {
  /** When it last had all tickets and scans of the API, or null while it lacks some. */
  readonly syncedAt: number | null;
  /** It has the scans of all other doors up to this time. Null if no phone is linked. */
  readonly doorsKnownAt: number | null;
}

export function describeAge(
  { syncedAt, doorsKnownAt }: RollKnowledge,
  isOnline: boolean,
  now: number,
): string {
  if (syncedAt === null) return L('This scanner has not downloaded all tickets and scans yet.');
  const synced = L('List synced {ago}.', { ago: formatAgo(now - syncedAt) });
  if (isOnline) return synced;
  if (doorsKnownAt === null) return `${synced} ${L('Later scans on other phones are not included.')}`;
  // The time of the door that this phone knows least about, so that a silent door is not hidden by a linked one.
  const ago = formatAgo(now - Math.max(syncedAt, doorsKnownAt));
  return `${synced} ${L('Scans from all other phones received {ago}.', { ago })}`;
}

/** Names the zone and the session, if the event has several. */
export function describePlace({ rules, zone }: StoredReader, now: number): string {
  const parts = rules.zones.size > 1 ? [getZoneName(rules, zone)] : [];
  const session = findCurrentSession(rules, now);
  if (session) parts.push(describeSessionStart(session.start, { rules, zone, now }));
  else if (rules.hasSessions) parts.push(L('No session is running'));
  return parts.join(' · ');
}
