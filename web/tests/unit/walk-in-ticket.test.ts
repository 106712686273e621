import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parseRules } from '../../src/tallying/admission/parsing';
import { recordWalkIn } from '../../src/tallying/scans/walk-ins';
import { createScanner, type Scanner } from '../kit/scanner';

const at = (time: string) => Date.parse(`2027-${time}`) / 1000;
const start = at('01-13T10:00+01:00');
const session = {
  id: 'gym',
  start,
  end: start + 3600,
  validityStart: start - 900,
  validityEnd: start + 4500,
};
const types = {
  single: {},
  card: { policy: 'limited', max: 3, isPass: true },
  month: { isPass: true, validFor: { months: 1 } },
  season: { isPass: true, validFor: { months: 3 } },
  weekend: { policy: 'once', validFor: { days: 2 } },
};
let scanner: Scanner;

beforeEach(async () => {
  scanner = await createScanner();
  scanner.session.isApiDown = true;
  scanner.session.configuration.refreshRulesAndCertificates = () => Promise.resolve();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function addWalkIn(type: string, time: string, hasSessions = true) {
  vi.setSystemTime(at(time) * 1000);
  const sessions = hasSessions ? [session] : undefined;
  const rules = parseRules({ timeZone: 'Europe/Paris', types, hasSessions, sessions });
  scanner.session.reader = { ...scanner.session.reader, rules };
  const details = { certificate: 'walk-in', firstName: 'Ada', surname: '', email: null, type };
  return recordWalkIn(scanner.db, scanner.session.reader, details);
}

it('admits a card that it issued itself again, days later and still offline', async () => {
  const card = await addWalkIn('card', '01-13T09:50+01:00');
  const tones = [];
  for (const date of [13, 16, 17, 18]) {
    vi.setSystemTime(at(`01-${date}T09:50+01:00`) * 1000);
    tones.push((await scanner.evaluator.evaluateCertificate(card)).tone);
  }
  expect(tones).toEqual(['admitted', 'admitted', 'admitted', 'duplicate']);
});

it.each([
  ['single', '01-13T09:50+01:00', 'gym', '01-13T11:15+01:00'],
  ['weekend', '01-13T09:50+01:00', 'gym', '01-13T11:15+01:00'],
  ['single', '01-13T15:00+01:00', undefined, '01-14T03:00+01:00'],
  ['weekend', '01-13T15:00+01:00', undefined, '01-14T03:00+01:00'],
  ['card', '01-13T15:00+01:00', undefined, null],
  ['month', '01-13T09:50+01:00', undefined, '02-13T00:00+01:00'],
  ['month', '01-31T00:30+01:00', undefined, '03-01T00:00+01:00'],
  ['season', '01-13T09:50+01:00', undefined, '04-13T00:00+02:00'],
])('a walk-in of the type %s at %s has the session %s and ends at %s', async (type, time, id, end) => {
  const { sessionId, validityEnd } = await addWalkIn(type, time);
  expect([sessionId, validityEnd]).toEqual([id, end && at(end)]);
});

it.each([
  ['single', null],
  ['weekend', '01-15T00:00+01:00'],
])('without sessions, a walk-in of the type %s ends at %s', async (type, end) => {
  const { validityEnd } = await addWalkIn(type, '01-13T09:50+01:00', false);
  expect(validityEnd).toBe(end && at(end));
});
