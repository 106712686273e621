import { formatNumber, isolate, joinFacts, L } from '../../../shared/i18n';
import type { Door } from '../../peers/doors';
import { listDueSessions } from '../../admission/rules';
import type { StoredReader } from '../../storage/database';
import { isClockDoubt, type ClockState } from '../session/device-clock';
import { describeSessionStart, formatShortTime, getZoneName } from '../result/refusal-texts';
import { formatAgo } from '../ui/time-format';
import type { RollLine } from './roll-loader';

const maxNamedDoors = 3;

/** What this phone knows of the other doors. Times are Unix seconds. */
export interface RollKnowledge {
  /** When it last had all tickets and scans of the API, or null while it lacks some. */
  readonly syncedAt: number | null;
  readonly doors: readonly Door[];
}

/** Says how old the roll is, and whose scans it may lack. */
export function describeAge(
  {
    syncedAt,
    doors,
    clockState = 'measured',
    isStorageFull,
  }: RollKnowledge & { readonly clockState?: ClockState; readonly isStorageFull?: boolean },
  isOnline: boolean,
  now: number,
): { readonly text: string; readonly isWarning: boolean } {
  if (isClockDoubt(clockState))
    return { text: L('This list may be wrong, because it depends on the device’s clock.'), isWarning: true };
  if (syncedAt === null)
    return { text: L('This scanner has not downloaded all tickets and scans yet.'), isWarning: true };
  const sentences = [L('List synced {ago}.', { ago: formatAgo(now - syncedAt) })];
  if (isStorageFull)
    return { text: `${sentences[0]} ${L('Later scans are not included.')}`, isWarning: true };
  // A sync does not bring the scans of a door that is offline itself.
  const cutOff = doors.filter(({ route }) => route === 'silent' || route === 'broken');
  if (cutOff.length > 0) sentences.push(describeCutOffDoors(cutOff, now));
  else if (!isOnline && doors.length > 0) sentences.push(L('Scans on connected phones are included.'));
  else if (!isOnline) sentences.push(L('Later scans on other phones are not included.'));
  return { text: sentences.join(' '), isWarning: !isOnline || cutOff.length > 0 };
}

function describeCutOffDoors(doors: readonly Door[], now: number): string {
  const names = doors.slice(0, maxNamedDoors).map(({ name }) => name || L('another scanner'));
  if (doors.length > maxNamedDoors) names.push('…');
  const ago = formatAgo(now - Math.min(...doors.map(({ upToDateAt }) => upToDateAt)));
  return L('Scans may be missing from: {names} (last contact {ago}).', { names: names.join(', '), ago });
}

/** Says what the list of a phone that stores no names leaves out. */
export function describeUnknownNames(count: number): string {
  const caution = L(
    'This list may be incomplete. This scanner knows only the names that it has scanned or found.',
  );
  return count > 0
    ? `${L('Not listed by name: {count}.', { count: formatNumber(count) })} ${caution}`
    : caution;
}

/** Names the zone and the session, if the event has several. */
export function describePlace(reader: StoredReader, now: number): string {
  const { rules, zone } = reader;
  const parts = rules.zones.size > 1 ? [getZoneName(rules, zone)] : [];
  const sessions = describeDueSessions(reader, now);
  if (sessions.length === 0 && rules.hasSessions) parts.push(L('No session is running'));
  return joinFacts(...parts, ...sessions);
}

export function describeDueSessions({ rules, zone }: StoredReader, now: number): string[] {
  const starts = new Set(listDueSessions(rules, now).map(({ start }) => start));
  return [...starts].map((start) => describeSessionStart(start, { rules, zone, now }));
}

/** Says where a head count should look for an attendee. Only for one who is away does an exit mean more than that. */
export function describeLastSeen(
  { state, lastSeen }: RollLine,
  { rules }: StoredReader,
  now: number,
): string {
  if (!lastSeen) return L('Not arrived');
  const zone = isolate(getZoneName(rules, lastSeen.zone));
  const time = formatShortTime(lastSeen.seenAt, { rules, zone: lastSeen.zone, now });
  return lastSeen.isExit && state === 'away'
    ? L('Checked out: {zone}, {time}', { zone, time })
    : L('Last seen: {zone}, {time}', { zone, time });
}
