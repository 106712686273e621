import {
  asNumberOrNull,
  asObjectList,
  asString,
  isJsonObject,
  parseMap,
  parseUnixSeconds,
  type JsonObject,
} from '../common/json';
import { answers, isOverridable, type Answer, type OverridableRefusal } from './answers';
import { isKnownTimeZone } from './days';
import {
  defaultRules,
  defaultZone,
  policies,
  weekdays,
  type EventSession,
  type PassPeriod,
  type Policy,
  type Rules,
  type TimeWindow,
  type Zone,
} from './rules';
import type { Terms } from './terms';

/** Parses the `rules` of a reader's configuration. Missing values get their defaults. */
export function parseRules(value: unknown): Rules {
  if (!isJsonObject(value)) return defaultRules;
  const timeZone = asString(value.timeZone);
  return {
    timeZone: isKnownTimeZone(timeZone) ? timeZone : defaultRules.timeZone,
    zones: parseMap(value.zones, parseZone),
    types: parseMap(value.types, (type) => ({
      name: asString(type.name) || null,
      colour: asString(type.colour) || null,
      windows: parseWindows(type.windows),
      policy: policies.find((policy) => policy === type.policy) ?? null,
      max: asNumberOrNull(type.max),
      weekStarts: weekdays.find((day) => day === type.weekStarts),
      ...(type.isPass === true && { isPass: true }),
      ...(isJsonObject(type.validFor) && { validFor: parsePassPeriod(type.validFor) }),
    })),
    ...(value.hasSessions === true && { hasSessions: true }),
    ...(Array.isArray(value.sessions) && { sessions: asObjectList(value.sessions).map(parseSession) }),
  };
}

const parsePassPeriod = ({ months, days }: JsonObject): PassPeriod => ({
  months: asNumberOrNull(months) ?? 0,
  days: asNumberOrNull(days) ?? 0,
});

const parseSession = (session: JsonObject): EventSession => ({
  id: asString(session.id),
  start: parseUnixSeconds(session.start) ?? 0,
  end: parseUnixSeconds(session.end) ?? 0,
  validityStart: parseUnixSeconds(session.validityStart) ?? 0,
  validityEnd: parseUnixSeconds(session.validityEnd) ?? 0,
  calledOff: session.calledOff === true,
});

function parseZone(zone: JsonObject): Zone {
  return {
    name: asString(zone.name) || null,
    policy: parsePolicy(zone.policy),
    max: asNumberOrNull(zone.max),
    weekStarts: weekdays.find((day) => day === zone.weekStarts),
    types: Array.isArray(zone.types) ? zone.types.map(asString) : null,
    windows: parseWindows(zone.windows),
    dayEnds: /^\d\d:\d\d/.exec(asString(zone.dayEnds))?.[0] ?? defaultZone.dayEnds,
    checkOut: zone.checkOut === true,
    ...(zone.checkOutDuringSessions === true && { checkOutDuringSessions: true }),
    ...(zone.headCount === true && { headCount: true }),
    capacity: asNumberOrNull(zone.capacity),
    refuseWhenFull: zone.refuseWhenFull === true,
  };
}

const parsePolicy = (value: unknown): Policy =>
  policies.find((policy) => policy === value) ?? defaultZone.policy;

/** Parses pairs of times, and sorts them by their start. */
function parseWindows(value: unknown): TimeWindow[] | null {
  if (!Array.isArray(value)) return null;
  const windows: TimeWindow[] = [];
  for (const pair of value.filter(Array.isArray)) {
    const from = parseUnixSeconds(pair[0]);
    const until = parseUnixSeconds(pair[1]);
    if (from !== null && until !== null) windows.push([from, until]);
  }
  return windows.sort(([a], [b]) => a - b);
}

export function parseTerms(value: unknown): Terms | undefined {
  if (!isJsonObject(value)) return undefined;
  const dayEnd = parseUnixSeconds(value.dayEnd);
  if (dayEnd === null) return undefined;
  return {
    policy: parsePolicy(value.policy),
    max: asNumberOrNull(value.max),
    dayEnd,
    until: parseUnixSeconds(value.until),
    objection: isOverridable(value.objection) ? value.objection : null,
    ...(typeof value.periodStart === 'number' && { periodStart: value.periodStart }),
    ...(value.cleared === true && { cleared: true }),
  };
}

export const parseAnswer = (value: unknown): Answer | undefined => answers.find((answer) => answer === value);

export const parseOverride = (value: unknown): OverridableRefusal[] | undefined =>
  Array.isArray(value) ? value.filter(isOverridable) : undefined;
