import { getZone, mainZone } from '../admission/rules';
import { estimateApiTime } from '../common/clock';
import type { ActorsDb, StoredReader } from './database';
import type { Counters, ZoneCounters } from '../api/counter-format';

interface StoredCounters extends Counters {
  /** When this device received the counters, in Unix seconds (API clock). */
  readonly heardAt: number;
}

/** The counts of a reader's zone, including the scans that have not reached the API. */
export interface Occupancy extends Omit<Counters, 'zones'> {
  /** When the API's counters were received, in Unix seconds (API clock). Null if they never were. */
  readonly heardAt: number | null;
}

export const getCountersKey = (campaign: string): string => `counters-${campaign}`;

export async function saveCounters(
  db: ActorsDb,
  reader: StoredReader,
  counters: Counters | null,
): Promise<void> {
  if (!counters) return;
  const stored: StoredCounters = { ...counters, heardAt: estimateApiTime(reader) };
  await db.put('meta', stored, getCountersKey(reader.campaign.slug));
}

/**
 * Estimates the occupancy of the reader's zone: the API's last count, minus the automatic check-outs since then,
 * plus the scans of this phone and linked phones that the API has not counted.
 */
export async function loadOccupancy(db: ActorsDb, reader: StoredReader, now: number): Promise<Occupancy> {
  const { zone } = reader;
  const stored = (await db.get('meta', getCountersKey(reader.campaign.slug))) as StoredCounters | undefined;
  const { inside, entries, exits, limit, checkOuts } = selectZone(reader, stored);
  const checkedOut = sum(checkOuts.filter(({ at }) => at <= now).map(({ count }) => count));

  const change = await sumUncountedChanges(db, reader, now);
  return {
    inside: Math.max(0, inside - checkedOut + change),
    entries,
    exits,
    limit,
    gates: zone === mainZone ? (stored?.gates ?? []) : [],
    heardAt: stored?.heardAt ?? null,
  };
}

function selectZone(reader: StoredReader, counters: Counters | undefined): ZoneCounters {
  const { zone } = reader;
  const ofZone = counters?.zones.get(zone);
  if (ofZone) return ofZone;
  if (counters && zone === mainZone) return { ...counters, checkOuts: [] };
  return { inside: 0, entries: 0, exits: 0, limit: getZone(reader.rules, zone).capacity, checkOuts: [] };
}

/** Sums the occupancy changes that have not lapsed and that the API has not counted. It reads no records. */
async function sumUncountedChanges(db: ActorsDb, reader: StoredReader, now: number): Promise<number> {
  const changes = db.transaction('pointage').store.index('occupancyChanges');
  const countChanges = (count: 1 | -1) => {
    const prefix = [reader.campaign.slug, reader.zone, count];
    return changes.count(IDBKeyRange.bound([...prefix, now], [...prefix, Infinity], true));
  };
  const [entered, left] = await Promise.all([countChanges(1), countChanges(-1)]);
  return entered - left;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
