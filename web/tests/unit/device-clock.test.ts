import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DeviceClock } from '../../src/tallying/scanner/session/device-clock';
import { parseRules } from '../../src/tallying/admission/parsing';
import { getClockOrigin } from '../../src/shared/browser/clock-jumps';
import { estimateApiTime } from '../../src/tallying/common/clock';
import type { StoredReader } from '../../src/tallying/storage/database';
import { fetchReaderConfiguration } from '../../src/tallying/api/configuration-requests';
import { createRecord } from '../../src/tallying/scans/records';
import { localData } from '../../src/shared/browser/site-data';
import { north, scanOf, storedReader } from '../kit/readers';
import { createScanner, type Scanner } from '../kit/scanner';

const hour = 3_600;
const day = 24 * hour;
const syncedAt = 1_800_000_000;
const synced: StoredReader = { ...storedReader(north, 'Nord'), configuredAt: syncedAt };

const setDeviceTime = (secondsAfterSync: number) => vi.setSystemTime((syncedAt + secondsAfterSync) * 1000);

afterEach(() => {
  localData.removeItem('actors.confirmed-time');
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('the clock of a phone that is reopened offline', () => {
  it.each([
    [-400 * day, 'behind'],
    [-3 * hour, 'behind'],
    [-30, 'plausible'],
    [3 * day, 'plausible'],
    [30 * day, 'ahead'],
    [400 * day, 'ahead'],
  ])('%i seconds after its last sync is %s', (seconds, state) => {
    setDeviceTime(seconds);
    expect(new DeviceClock(synced).getState(synced)).toBe(state);
  });

  it.each([-400 * day, -3 * hour, 5 * hour, 400 * day])(
    'is right once an error of %i seconds is corrected',
    (error) => {
      setDeviceTime(error);
      const clock = new DeviceClock(synced);
      setDeviceTime(0);
      const reader = clock.applyJump(synced, -error);
      expect([clock.getState(reader), estimateApiTime(reader)]).toEqual(['plausible', syncedAt]);
    },
  );

  it.each([-400 * day, 400 * day])('drops an offset of %i seconds that no longer applies', (clockOffset) => {
    setDeviceTime(hour);
    const reader = { ...synced, clockOffset };
    expect(new DeviceClock(reader).dropObsoleteOffset(reader).clockOffset).toBe(0);
  });

  it('can be confirmed if it is ahead, but not if it is behind', () => {
    const states = [30 * day, -day].map((seconds) => {
      setDeviceTime(seconds);
      new DeviceClock(synced).confirm(synced);
      return new DeviceClock(synced).getState(synced);
    });
    expect(states).toEqual(['plausible', 'behind']);
  });
});

it.each([
  [-400 * day, 'measured', 0],
  [5 * hour, 'plausible', 5 * hour],
  [400 * day, 'ahead', 400 * day],
])('a measured clock that jumps by %i seconds is %s', (jump, state, error) => {
  setDeviceTime(0);
  const clock = new DeviceClock({ ...synced, clockOrigin: getClockOrigin() });
  setDeviceTime(jump);
  const reader = clock.applyJump(synced, jump);
  expect([clock.getState(reader), estimateApiTime(reader)]).toEqual([state, syncedAt + error]);
});

describe('a phone that sleeps overnight', () => {
  it.each([0, 90, -hour])('dates its next scan correctly with an offset of %i seconds', (clockOffset) => {
    setDeviceTime(-clockOffset);
    const reader = { ...synced, clockOffset, clockOrigin: getClockOrigin() };
    const clock = new DeviceClock(reader);
    setDeviceTime(day - clockOffset);

    const scan = createRecord(clock.applyJump(reader, clock.jumps.takeJumpSeconds()), 'seen', 'ticket');

    expect([scan.time, scan.timestamp + clockOffset]).toEqual([syncedAt + day, syncedAt + day]);
  });

  it.each([
    [1, 'ok'],
    [day, 'unknown'],
    [-hour, 'unknown'],
  ])('takes the time in a response that it reads after %i seconds as %s', async (seconds, kind) => {
    setDeviceTime(0);
    vi.stubGlobal('fetch', () => {
      setDeviceTime(seconds);
      return Promise.resolve(Response.json({ reader: {}, campaign: {}, now: syncedAt }));
    });

    expect((await fetchReaderConfiguration(north)).kind).toBe(kind);
  });
});

describe.each([true, false])('an offline scan (check-in: %s)', (tally) => {
  let scanner: Scanner;

  beforeEach(async () => {
    scanner = await createScanner();
    scanner.session.reader = { ...scanner.session.reader, configuredAt: syncedAt, tally };
    scanner.session.isApiDown = true;
    scanner.session.configuration.refreshRulesAndCertificates = () => Promise.resolve();
  });

  function scan(secondsAfterSync: number, ticket: object = {}) {
    setDeviceTime(secondsAfterSync);
    scanner.session.clockState = new DeviceClock(synced).getState(synced);
    return scanner.evaluator.evaluateCertificate({ ...scanOf('ticket').certificate, ...ticket });
  }

  it.each([
    [-400 * day, { validityStart: syncedAt - day, validityEnd: syncedAt + day }, 'clock-behind'],
    [-400 * day, { validityEnd: syncedAt - day }, 'clock-behind'],
    [400 * day, { validityEnd: syncedAt + day }, 'clock-ahead'],
    [400 * day, { validityStart: syncedAt + day }, 'clock-ahead'],
  ])('at %i seconds gives no verdict on %j', async (seconds, ticket, reason) => {
    expect(await scan(seconds, ticket)).toMatchObject({ tone: 'unchecked', reason });
    expect(await scanner.db.count('pointage')).toBe(0);
  });

  it.each([{ policy: 'daily' }, { checkOut: true }])('gives no verdict under the rule %j', async (main) => {
    scanner.session.reader = { ...scanner.session.reader, rules: parseRules({ zones: { main } }) };
    expect(await scan(400 * day)).toMatchObject({ tone: 'unchecked' });
  });

  it('gives the verdicts that do not depend on the time', async () => {
    expect((await scan(-400 * day, { validityStart: syncedAt - day })).tone).toBe(
      tally ? 'admitted' : 'valid',
    );
    expect((await scan(0)).tone).toBe(tally ? 'duplicate' : 'valid');
    const revoked = { certificate: 'other', revoked: true, validityEnd: syncedAt + day };
    expect(await scan(-400 * day, revoked)).toMatchObject({ tone: 'refused', reason: 'revoked' });
  });

  it('says that a verdict relies on a clock that could not be checked', async () => {
    const result = await scan(5 * hour, { validityEnd: syncedAt + hour });
    expect(result).toMatchObject({ reason: 'expired', reliesOnClock: true });
  });
});
