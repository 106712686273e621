import {
  asNumberOrNull,
  asObjectList,
  asString,
  isJsonObject,
  parseMap,
  parseUnixSeconds,
  asNumber,
  type JsonObject,
} from '../common/json';

interface Counts {
  readonly inside: number;
  readonly entries: number;
  readonly exits: number;
  /** The capacity, or null if there is no limit. */
  readonly limit: number | null;
}

export interface ZoneCounters extends Counts {
  /** At the time `at` (Unix seconds), `count` of the attendees inside are checked out automatically. */
  readonly checkOuts: readonly { readonly at: number; readonly count: number }[];
}

/** The occupancy counters, as computed by the API. The top-level counts are those of the main zone. */
export interface Counters extends Counts {
  readonly gates: readonly { readonly gate: string; readonly entries: number; readonly exits: number }[];
  readonly zones: ReadonlyMap<string, ZoneCounters>;
}

export function parseCounters(value: unknown): Counters | null {
  if (!isJsonObject(value) || typeof value.inside !== 'number') return null;
  return {
    ...parseCounts(value),
    zones: parseMap(value.zones, parseZoneCounters),
    gates: asObjectList(value.gates).map(({ gate, entries, exits }) => ({
      gate: asString(gate),
      entries: asNumber(entries),
      exits: asNumber(exits),
    })),
  };
}

const parseCounts = (value: JsonObject): Counts => ({
  inside: asNumber(value.inside),
  entries: asNumber(value.entries),
  exits: asNumber(value.exits),
  limit: asNumberOrNull(value.limit),
});

const parseZoneCounters = (value: JsonObject): ZoneCounters => ({
  ...parseCounts(value),
  checkOuts: asObjectList(value.checkOuts).map(({ at, count }) => ({
    at: parseUnixSeconds(at) ?? Infinity,
    count: asNumber(count),
  })),
});
