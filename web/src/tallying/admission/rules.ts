/** The zone that every campaign has. */
export const mainZone = 'main';

export const policies = ['afterExit', 'once', 'limited', 'daily', 'weekly', 'monthly', 'unlimited'] as const;
export type Policy = (typeof policies)[number];

export const weekdays = [
  'monday',
  'tuesday',
  'wednesday',
  'thursday',
  'friday',
  'saturday',
  'sunday',
] as const;
export type Weekday = (typeof weekdays)[number];

/** A period in Unix seconds. The start is included and the end is not. */
export type TimeWindow = readonly [from: number, until: number];

export interface Zone {
  readonly name: string | null;
  readonly policy: Policy;
  /** The number of entries that the policy `limited` allows. */
  readonly max: number | null;
  /** The first day of the week for the policy `weekly`. Default: Monday. */
  readonly weekStarts?: Weekday | undefined;
  /** The allowed ticket types, or null for all. */
  readonly types: readonly string[] | null;
  /** The opening times, or null if the zone is always open. */
  readonly windows: readonly TimeWindow[] | null;
  /** The local time at which a day ends, as `hh:mm`. */
  readonly dayEnds: string;
  /** Whether attendees are checked out when the day ends. */
  readonly checkOut: boolean;
  /** Whether that includes the attendees of a session that is still running. Default: false. */
  readonly checkOutDuringSessions?: true;
  /** Whether the zone counts a group that checked in elsewhere. It admits expired tickets for a day. Default: false. */
  readonly headCount?: true;
  readonly capacity: number | null;
  readonly refuseWhenFull: boolean;
}

export interface TicketType {
  readonly name: string | null;
  readonly colour: string | null;
  /** When tickets of this type are valid, or null for always. */
  readonly windows: readonly TimeWindow[] | null;
  /** Replaces the policy of the main zone, together with `max` and `weekStarts`. */
  readonly policy?: Policy | null;
  readonly max?: number | null;
  readonly weekStarts?: Weekday | undefined;
  /** Whether these are cards or season passes, which are for many sessions. */
  readonly isPass?: true;
  /** How long a ticket lasts if it is issued without an end. */
  readonly validFor?: PassPeriod;
}

export interface PassPeriod {
  readonly months: number;
  readonly days: number;
}

/** One date or time slot of an event. Times are Unix seconds. */
export interface EventSession {
  readonly id: string;
  readonly start: number;
  readonly end: number;
  /** When its tickets are valid. */
  readonly validityStart: number;
  readonly validityEnd: number;
  readonly calledOff: boolean;
}

/** One version of a campaign's entry rules. Phones hold only the current version. */
export interface Rules {
  /** An IANA time zone name. */
  readonly timeZone: string;
  readonly zones: ReadonlyMap<string, Zone>;
  readonly types: ReadonlyMap<string, TicketType>;
  /** The nearby sessions in order, if the event has sessions. No answer depends on them. */
  readonly sessions?: readonly EventSession[] | undefined;
  /** Set even if the API could not list the sessions. */
  readonly hasSessions?: true;
}

/** The properties of a certificate that the rules read. Times are Unix seconds. */
export interface Ticket {
  readonly type?: string | null;
  readonly revoked: boolean;
  readonly blocked?: boolean;
  /** The entries that top-ups have added to a limited allowance in the main zone, less deductions. */
  readonly extraEntries?: number;
  readonly sessionId?: string | undefined;
  /** Whether a ticket without a session is for any session, so that its holder is never missing. */
  readonly anySession?: boolean | undefined;
  readonly validityStart: number | null;
  readonly validityEnd: number | null;
}

export const defaultZone: Zone = {
  name: null,
  policy: 'afterExit',
  max: null,
  types: null,
  windows: null,
  dayEnds: '00:00',
  checkOut: false,
  capacity: null,
  refuseWhenFull: false,
};

export const defaultRules: Rules = { timeZone: 'UTC', zones: new Map(), types: new Map() };

export const getZone = (rules: Rules, zone: string): Zone => rules.zones.get(zone) ?? defaultZone;

/** Returns a ticket's type, or undefined if it has none or the rules do not declare it. */
export const findTicketType = (rules: Rules, { type }: Ticket): TicketType | undefined =>
  type ? rules.types.get(type) : undefined;

/** Returns a zone as it applies to one ticket. In the main zone, its type and top-ups set the allowance. */
export function getZoneFor(rules: Rules, id: string, ticket: Ticket | undefined): Zone {
  const zone = getZone(rules, id);
  if (id !== mainZone || !ticket) return zone;
  const type = findTicketType(rules, ticket);
  const max = type?.policy ? (type.max ?? null) : zone.max;
  return {
    ...zone,
    policy: type?.policy ?? zone.policy,
    weekStarts: type?.policy ? type.weekStarts : zone.weekStarts,
    max: max === null ? null : max + (ticket.extraEntries ?? 0),
  };
}

/** Returns the highest number of entries that a ticket without top-ups can have in a zone, or 0 if none is limited. */
export function getHighestLimit(rules: Rules, zone: string): number {
  const types = zone === mainZone ? [...rules.types.values()] : [];
  return Math.max(...[getZone(rules, zone), ...types].map(({ max }) => max ?? 0));
}

export const isWithin = (windows: readonly TimeWindow[] | null, time: number): boolean =>
  windows === null || windows.some(([from, until]) => from <= time && time < until);

/** Returns all running sessions, or else the next to start among those whose doors are open. */
export function listDueSessions({ sessions = [] }: Rules, now: number): EventSession[] {
  const open = sessions.filter(
    ({ calledOff, validityStart, end }) => !calledOff && validityStart <= now && now < end,
  );
  return open.filter(({ start }) => start <= now || start === open[0]?.start);
}

/** Returns the running session that started last, or else the next one whose doors are open. */
export function findCurrentSession(rules: Rules, now: number): EventSession | undefined {
  const due = listDueSessions(rules, now);
  return due.filter(({ start }) => start <= now).pop() ?? due[0];
}
