import type { ReaderContact } from '../shared/server';
import { keptSeconds } from '../shared/tally';

/** Another reader of the campaign, and how well this phone knows what it saw. */
export interface Door {
  readonly reader: string;
  readonly name: string;
  /**
   * linked: directly, and it works; broken: it did, and is being mended; relayed: its scans come through other phones;
   * server: both are online; silent: nothing comes.
   */
  readonly way: 'linked' | 'broken' | 'relayed' | 'server' | 'silent';
  /** Until when all its scans are known here, seconds of true time. */
  readonly knownAt: number;
}

/** One phone of a door, as far as links told of it. */
export interface HeardPhone {
  readonly reader: string;
  readonly name: string;
  readonly knownAt: number;
  readonly link: 'up' | 'down' | null;
}

/** A beat takes 20 seconds from phone to phone; the server's contacts are fetched every 30. */
const freshSeconds = 70;
/** A door that is silent for longer was one of another day. */
const forgottenSeconds = keptSeconds / 2;

/**
 * The least known first.
 * @param lastSync when this phone last read the server's log
 */
export function listDoors(
  phones: readonly HeardPhone[],
  contacts: readonly ReaderContact[],
  { now, lastSync, isOnline }: { now: number; lastSync: number; isOnline: boolean },
): Door[] {
  const hasLink = phones.some(({ link }) => link === 'up');
  const doors = new Map<string, Door>();
  const consider = (door: Door) => {
    const known = doors.get(door.reader);
    const best = known && rank(known) <= rank(door) ? known : door;
    doors.set(door.reader, { ...best, knownAt: Math.max(door.knownAt, known?.knownAt ?? 0) });
  };
  for (const { reader, name, knownAt, link } of phones) {
    // while a link is down, what it brought last is fresh for a while, but nothing follows
    const isRelayed = hasLink && knownAt > now - (link === 'down' ? 0 : freshSeconds);
    const way = link === 'up' ? 'linked' : isRelayed ? 'relayed' : link === 'down' ? 'broken' : 'silent';
    consider({ reader, name, way, knownAt });
  }
  for (const { reader, name, contact } of contacts) {
    const knownAt = Math.min(contact, lastSync);
    consider({ reader, name, way: isOnline && knownAt > now - freshSeconds ? 'server' : 'silent', knownAt });
  }
  return [...doors.values()]
    .filter(({ way, knownAt }) => way === 'linked' || knownAt > now - forgottenSeconds)
    .sort((a, b) => rank(b) - rank(a) || a.name.localeCompare(b.name));
}

const rank = ({ way }: Door): number => ['linked', 'server', 'relayed', 'broken', 'silent'].indexOf(way);
