import { afterEach, describe, expect, it } from 'vitest';
import {
  describeUsage,
  explainDuplicate,
  explainRefusal,
  getTypeName,
  getZoneName,
  isReplacedByTicketType,
} from '../../src/tallying/scanner/result/refusal-texts';
import { parseRules } from '../../src/tallying/admission/parsing';
import { useLanguage } from '../kit/language';

/** Returns a time in June 2026 in Tokyo, where the date differs from UTC in the morning. */
const at = (day: number, time = '00:00') => Date.parse(`2026-06-${day}T${time}+09:00`) / 1000;
const now = at(11, '08:00');

function createContext(zone: object = {}, windows: number[][] | null = null) {
  const types = { vip: { name: 'VIP' }, day: { windows } };
  const rules = parseRules({ timeZone: 'Asia/Tokyo', zones: { lab: { name: 'Workshop', ...zone } }, types });
  const ticket = { type: 'day', revoked: false, validityStart: null, validityEnd: null };
  return { rules, zone: 'lab', ticket, now };
}

/** Some versions of ICU put a comma after the weekday. */
const withoutComma = (text: string) => text.replace('day,', 'day');

afterEach(() => useLanguage('en'));

describe('getTypeName', () => {
  it.each([
    ['vip', 'VIP'],
    ['carte-5-seances-016eeb3e', 'carte 5 seances'],
    ['early-bird', 'early bird'],
  ])('shows %s as %s', (type, expected) => expect(getTypeName(createContext().rules, type)).toBe(expected));
});

describe('explainRefusal', () => {
  it('names the last valid day of a ticket that ended at midnight', () => {
    const context = createContext();
    const ticket = { ...context.ticket, validityEnd: at(11) };
    expect(explainRefusal('expired', { ...context, ticket })).toBe('Ticket expired: 10 June 2026');
  });

  it.each([
    ['Valid tomorrow only', [[at(12), at(13)]]],
    ['Valid tomorrow only', [[at(12, '18:00'), at(13, '04:00')]]],
    ['Valid yesterday only', [[at(10), at(11)]]],
    ['Valid on Saturday 13 June only', [[at(13), at(14)]]],
    ['Valid from 14:00', [[at(11, '14:00'), at(12)]]],
    ['Valid until 07:30 only', [[at(11), at(11, '07:30')]]],
    ['Not valid until Saturday 13 June', [[at(13), at(15)]]],
    [
      'Not valid until Saturday 13 June',
      [
        [at(13), at(14)],
        [at(10), at(11)],
      ],
    ],
    ['Not valid at this time', []],
    ['Not valid at this time', null],
  ])('says "%s" for a ticket type with the windows %j', (expected, windows) => {
    expect(withoutComma(explainRefusal('wrong-time', createContext({}, windows)))).toBe(expected);
  });

  it.each([
    ['wrong-type', { types: ['vip'] }, 'VIP tickets only'],
    ['wrong-type', { types: ['vip', 'press'] }, 'VIP or press tickets only'],
    ['wrong-type', {}, 'This ticket type is not accepted here'],
    ['closed', { windows: [[at(11, '14:00'), at(12)]] }, 'Opens at 14:00'],
    ['closed', { windows: [[at(12, '09:00'), at(13)]] }, 'Opens tomorrow at 09:00'],
    ['closed', { windows: [[at(13, '09:00'), at(14)]] }, 'Opens on Saturday 13 June at 09:00'],
    ['closed', { windows: [] }, 'Workshop is closed'],
    ['full', { capacity: 30 }, 'Workshop is full (30 places)'],
    ['blocked', {}, 'Ticket blocked: send to the desk'],
    ['expired', {}, 'Ticket expired.'],
  ] as const)('explains %s in the zone %j', (reason, zone, expected) => {
    expect(withoutComma(explainRefusal(reason, createContext(zone)))).toBe(expected);
  });

  it('gives the end of the validity in the time zone of the event', () => {
    const context = createContext();
    const ticket = { ...context.ticket, validityEnd: at(11, '07:00') };
    expect(explainRefusal('expired', { ...context, ticket })).toBe('Ticket expired: 07:00:00');
  });

  it('is translated', () => {
    useLanguage('fr');
    expect(explainRefusal('wrong-time', createContext({}, [[at(13), at(14)]]))).toBe(
      'Valable uniquement le samedi 13 juin',
    );
  });
});

describe('explainDuplicate', () => {
  it.each([
    [{ policy: 'limited', max: 10 }, at(10), 'All 10 entries used'],
    [{ policy: 'daily' }, at(11, '07:12'), 'Already checked in today at 07:12'],
    [{ policy: 'once' }, at(10, '23:00'), 'Already checked in yesterday at 23:00'],
    [{ policy: 'afterExit' }, at(11, '07:12'), ''],
    [{ policy: 'once' }, null, ''],
  ])('explains the policy %j', (zone, enteredAt, expected) => {
    expect(explainDuplicate(enteredAt, createContext(zone))).toBe(expected);
  });
});

describe('isReplacedByTicketType', () => {
  it.each([
    ['category', 'VIP', true],
    ['category', ' Day ', true],
    ['category', 'Speaker', false],
    ['table', 'VIP', false],
  ])('decides for the field %s with the value %j', (key, value, expected) => {
    expect(isReplacedByTicketType([key, value], createContext())).toBe(expected);
  });

  it.each([
    ['fri-pass', 'Fri pass'],
    ['16-aout-0a1b2c3d', '16 août'],
    ['day-1', 'Vendredi'],
  ])('replaces the former name of the moved type %s', (type, category) => {
    const context = createContext();
    const types = new Map(
      [...context.rules.types.values()].map((known) => [type, { ...known, windows: [] }]),
    );
    const moved = { ...context, rules: { ...context.rules, types }, ticket: { ...context.ticket, type } };
    expect(isReplacedByTicketType(['category', category], moved)).toBe(true);
  });

  it('keeps the category of a ticket that has no type', () => {
    const context = createContext();
    const ticket = { ...context.ticket, type: null };
    expect(isReplacedByTicketType(['category', 'VIP'], { ...context, ticket })).toBe(false);
  });
});

it('describeUsage counts the entries of a limited pass', () => {
  expect(describeUsage(3, 10)).toBe('Entry 3 of 10');
});

it('getZoneName names a main zone that has no name', () => {
  expect(getZoneName(createContext().rules, 'main')).toBe('Main entrance');
});
