import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { getDayEndAfter } from '../../src/tallying/admission/days';
import { decide } from '../../src/tallying/admission/decide';
import { fold, getVisit, type AdmissionEvent } from '../../src/tallying/admission/fold';
import {
  defaultZone,
  policies,
  weekdays,
  type Rules,
  type Ticket,
  type Zone,
} from '../../src/tallying/admission/rules';

const hour = 3600;
const day = 24 * hour;
/** Paris puts its clocks back 29 hours later. */
const start = Date.parse('2026-10-23T20:00Z') / 1000;
const zoneIds = ['main', 'vip'];
const ticket = { revoked: false, validityStart: null, validityEnd: null };

const zones = fc
  .record({
    policy: fc.constantFrom(...policies),
    max: fc.integer({ min: 1, max: 4 }),
    dayEnds: fc.constantFrom('00:00', '02:30', '04:00'),
    checkOut: fc.boolean(),
    weekStarts: fc.constantFrom(...weekdays),
  })
  .map((zone): Zone => ({ ...defaultZone, ...zone }));

const rulesArbitrary = fc.tuple(zones, zones).map(([main, vip]): Rules => ({
  timeZone: 'Europe/Paris',
  zones: new Map(Object.entries({ main, vip })),
  types: new Map([['card', { name: null, colour: null, windows: null, policy: 'limited', max: 2 }]]),
}));

const stepArbitrary = fc.record({
  type: fc.constantFrom('seen', 'seen', 'seen', 'exit', 'exit', 'undo'),
  zone: fc.constantFrom('main', 'main', 'vip'),
  reader: fc.constantFrom('a', 'b', 'c'),
  isOnline: fc.boolean(),
  wait: fc.constantFrom(0, 0.001, 1, 60, hour, 2.5 * hour, 9 * hour, 2 * day),
  clockError: fc.constantFrom(0, 0, -2, 2, -hour, hour),
  pick: fc.nat(99),
});
const stepsArbitrary = fc.array(stepArbitrary, { maxLength: 30, size: 'max' });
type Step = typeof stepArbitrary extends fc.Arbitrary<infer T> ? T : never;

/** A card at each step, after top-ups, renewals and their undos in any order. */
const cardVersions = fc.array(
  fc
    .record({
      extraEntries: fc.nat(8),
      validityEnd: fc.constantFrom(null, start + day, start + 9 * day),
      sessionId: fc.constantFrom(undefined, 'session'),
    })
    .map((terms) => ({ ...ticket, type: 'card', ...terms })),
  { minLength: 30, maxLength: 30 },
);

/** Plays a history. An online door knows all earlier events, and an offline door only its own. */
function play(rules: Rules, steps: readonly Step[], versions: readonly Ticket[] = []): AdmissionEvent[] {
  const events: AdmissionEvent[] = [];
  let now = start;
  for (const [index, { type, zone, reader, isOnline, wait, clockError, pick }] of steps.entries()) {
    now += wait;
    const event = { id: `${pick}-${index}`, type, zone, reader, time: isOnline ? now : now + clockError };
    if (type === 'undo') {
      events.push({
        ...event,
        reader: pick % 3 ? reader : 'staff',
        related: events[pick % events.length]?.id,
      });
      continue;
    }
    const known = events.filter((other) => isOnline || other.reader === reader);
    events.push(decide(rules, versions[index] ?? ticket, getVisit(fold(known), zone), event));
  }
  return events;
}

// The oracle below shares no code with the model.

const wallClock = new Intl.DateTimeFormat('sv', {
  timeZone: 'Europe/Paris',
  dateStyle: 'short',
  timeStyle: 'short',
});
const dayNumbersByDayEnd = new Map<string, number[]>();

/** Numbers the days of a zone by reading the wall clock every half hour. */
function getDayNumber(time: number, dayEnds: string): number {
  const numbers = dayNumbersByDayEnd.get(dayEnds) ?? [0];
  dayNumbersByDayEnd.set(dayEnds, numbers);
  const origin = start - 2 * day;
  const slot = Math.floor((time - origin) / (hour / 2));
  while (numbers.length <= slot) {
    const [date = '', clock = ''] = wallClock
      .format((origin + (numbers.length * hour) / 2) * 1000)
      .split(' ');
    const dayNumber = Date.parse(date) / 1000 / day - (clock < dayEnds ? 1 : 0);
    numbers.push(Math.max(numbers.at(-1)!, dayNumber));
  }
  return numbers[slot]!;
}

function listPassages(events: readonly AdmissionEvent[], zone: string): AdmissionEvent[] {
  const isUndone = (event: AdmissionEvent) =>
    events.some(({ related, reader }) => related === event.id && [event.reader, 'staff'].includes(reader));
  return events
    .filter((event) => event.zone === zone && (event.type === 'exit' || event.answer === 'admitted'))
    .filter((event) => !isUndone(event))
    .sort((a, b) => a.time - b.time || (a.id < b.id ? -1 : 1));
}

/** Counts the entries minus the allowances that they used: one per day, per stay, or per entry up to the limit. */
function countExcess(
  passages: readonly AdmissionEvent[],
  { policy, max, dayEnds, checkOut, weekStarts }: Zone,
): number {
  const allowances: unknown[] = [];
  let exits = 0;
  for (const { type, time } of passages) {
    if (type === 'exit') {
      exits++;
      continue;
    }
    const dayNumber = getDayNumber(time, dayEnds);
    const allowanceByPolicy = {
      once: 0,
      limited: Math.min(allowances.length, max! - 1),
      daily: dayNumber,
      // Day number 4 is a Monday.
      weekly: Math.floor((dayNumber - 4 - weekdays.indexOf(weekStarts!)) / 7),
      monthly: new Date(dayNumber * day * 1000).getUTCMonth(),
      afterExit: `${exits} ${checkOut && dayNumber}`,
      unlimited: allowances.length,
    };
    allowances.push(allowanceByPolicy[policy]);
  }
  return allowances.length - new Set(allowances).size;
}

describe('Admission properties', () => {
  it('any order and repetition of delivery gives one state', async () => {
    const histories = fc.tuple(rulesArbitrary, stepsArbitrary, fc.oneof(fc.constant([]), cardVersions));
    const deliveries = histories.chain(([rules, steps, versions]) => {
      const events = play(rules, steps, versions);
      const repeated = [...events, ...events.filter((_, index) => index % 3 === 0)];
      return fc.tuple(fc.constant(events), fc.shuffledSubarray(repeated, { minLength: repeated.length }));
    });
    await fc.assert(
      fc.property(deliveries, ([events, delivered]) => {
        expect(fold(delivered)).toEqual(fold(events));
      }),
    );
  });

  it('online, no policy is exceeded and no entry is refused without need', async () => {
    await fc.assert(
      fc.property(rulesArbitrary, stepsArbitrary, (rules, steps) => {
        const scans = steps
          .filter(({ type }) => type !== 'undo')
          .map((step) => ({ ...step, isOnline: true }));
        const events = play(rules, scans);
        for (const [index, event] of events.entries()) {
          const passages = [...listPassages(events.slice(0, index), event.zone), event];
          expect(countExcess(passages, rules.zones.get(event.zone)!)).toBe(
            event.answer === 'duplicate' ? 1 : 0,
          );
        }
        expect(fold(events).conflicts).toEqual([]);
      }),
    );
  });

  it('online, a card enters exactly while it is valid and has entries left', async () => {
    await fc.assert(
      fc.property(rulesArbitrary, stepsArbitrary, cardVersions, (rules, steps, versions) => {
        const online = steps.map((step) => ({ ...step, zone: 'main' as const, isOnline: true }));
        const events = play(rules, online, versions);
        for (const [index, event] of events.entries()) {
          if (event.type !== 'seen') continue;
          const { extraEntries, validityEnd } = versions[index]!;
          const used = listPassages(events.slice(0, index), 'main').filter(
            ({ type }) => type === 'seen',
          ).length;
          expect(event.answer === 'admitted').toBe(
            used < 2 + extraEntries && event.time < (validityEnd ?? Infinity),
          );
        }
        expect(fold(events).conflicts).toEqual([]);
      }),
    );
  });

  it('every excess is exactly one conflict', async () => {
    await fc.assert(
      fc.property(rulesArbitrary, stepsArbitrary, (rules, steps) => {
        const events = play(rules, steps);
        const { conflicts } = fold(events);
        for (const zone of zoneIds) {
          const excess = countExcess(listPassages(events, zone), rules.zones.get(zone)!);
          expect(conflicts.filter(({ entry }) => entry.zone === zone)).toHaveLength(excess);
        }
      }),
    );
  });

  it('a day ends once, in any time zone', async () => {
    const clockChanges = fc.constantFrom(
      ['Europe/Paris', '2026-03-29'],
      ['Europe/Paris', '2026-10-25'],
      ['America/Santiago', '2026-09-06'],
      ['America/Santiago', '2026-04-05'],
      ['America/Nuuk', '2026-03-29'],
      ['America/Havana', '2026-11-01'],
      ['Australia/Lord_Howe', '2026-10-04'],
      ['Pacific/Chatham', '2026-04-05'],
    );
    const otherDays = fc.tuple(
      fc.constantFrom(...Intl.supportedValuesOf('timeZone')),
      fc.constant('2026-06-13'),
    );
    const dayEnds = fc.constantFrom('00:00', '00:30', '02:15', '02:30', '03:00', '23:30');
    const property = fc.property(
      fc.oneof(clockChanges, otherDays),
      dayEnds,
      ([timeZone, date], localTime) => {
        const middle = Date.parse(date) / 1000;
        let end = getDayEndAfter(middle - day, timeZone, localTime);
        for (let time = middle - day; time < middle + day; time += hour / 2) {
          const next = getDayEndAfter(time, timeZone, localTime);
          if (time < end) expect(next).toBe(end);
          else expect(Math.abs(next - end - day)).toBeLessThanOrEqual(hour);
          end = next;
        }
      },
    );
    await fc.assert(property, { numRuns: 60 });
  });
});
