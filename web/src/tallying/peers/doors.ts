import type { ReaderLastSeen } from '../api/last-seen-requests';

/** Another reader of the same campaign, as seen from this phone. */
export interface Door {
  readonly reader: string;
  readonly name: string;
  /**
   * How this door's scans reach this phone.
   * - `linked`: over a working direct link.
   * - `broken`: the direct link is down and reconnecting.
   * - `relayed`: through other phones.
   * - `server`: through the API, because both phones are online.
   * - `silent`: no scans are arriving.
   */
  readonly route: 'linked' | 'broken' | 'relayed' | 'server' | 'silent';
  /** This phone has every scan that the door made up to this time, in Unix seconds (API clock). */
  readonly upToDateAt: number;
}

/** Another phone that this phone knows about, through a direct link or through other phones. */
export interface PeerPhone {
  readonly reader: string;
  readonly name: string;
  readonly upToDateAt: number;
  readonly linkState: 'up' | 'down' | null;
}

/**
 * A door counts as reachable for this long after the last news of it. Keep this longer than the gaps between
 * updates: 20 seconds from other phones and 30 seconds from the API.
 */
const reachableWithinSeconds = 70;
/** A door is hidden after 12 hours without news, because it is probably no longer in use. */
const hideAfterSeconds = 12 * 3600;

/**
 * Lists the other doors, worst connected first.
 * @param lastSync When this phone last downloaded the scan log from the API.
 */
export function listDoors(
  phones: readonly PeerPhone[],
  contacts: readonly ReaderLastSeen[],
  { now, lastSync, isOnline }: { now: number; lastSync: number; isOnline: boolean },
): Door[] {
  const hasLink = phones.some(({ linkState }) => linkState === 'up');
  const doors = new Map<string, Door>();
  const addOrMerge = (door: Door) => {
    const known = doors.get(door.reader);
    const best = known && getConnectionRank(known) <= getConnectionRank(door) ? known : door;
    doors.set(door.reader, { ...best, upToDateAt: Math.max(door.upToDateAt, known?.upToDateAt ?? 0) });
  };
  for (const { reader, name, upToDateAt, linkState } of phones) {
    // Recent news of a phone with no direct link must have come through other phones. A link that has just
    // gone down is the exception: the news may have come over that link before it failed.
    const isRelayed = hasLink && upToDateAt > now - (linkState === 'down' ? 0 : reachableWithinSeconds);
    addOrMerge({ reader, name, route: getPeerRoute(linkState, isRelayed), upToDateAt });
  }
  for (const { reader, name, contact } of contacts) {
    const knownAt = Math.min(contact, lastSync);
    addOrMerge({
      reader,
      name,
      route: isOnline && knownAt > now - reachableWithinSeconds ? 'server' : 'silent',
      upToDateAt: knownAt,
    });
  }
  return [...doors.values()]
    .filter(({ route, upToDateAt }) => route === 'linked' || upToDateAt > now - hideAfterSeconds)
    .sort((a, b) => getConnectionRank(b) - getConnectionRank(a) || a.name.localeCompare(b.name));
}

function getPeerRoute(link: PeerPhone['linkState'], isRelayed: boolean): Door['route'] {
  if (link === 'up') return 'linked';
  if (isRelayed) return 'relayed';
  return link === 'down' ? 'broken' : 'silent';
}

const getConnectionRank = ({ route }: Door): number =>
  ['linked', 'server', 'relayed', 'broken', 'silent'].indexOf(route);
