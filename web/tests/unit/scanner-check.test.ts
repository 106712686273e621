import { afterEach, describe, expect, it, vi } from 'vitest';
import {
  checkBrowser,
  checkLink,
  checkOpenedOffline,
  checkScreen,
  checkStorage,
  storeForOfflineUse,
} from '../../src/tallying/scanner-check/checks';
import { outcomes, summarise, type CheckStatus } from '../../src/tallying/scanner-check/outcomes';
import { CheckResults } from '../../src/tallying/scanner-check/results';

afterEach(() => vi.unstubAllGlobals());

describe('the checks', () => {
  it('fail an old browser and an insecure address', () => {
    vi.stubGlobal('self', { isSecureContext: false });
    expect([checkBrowser(true), checkBrowser(false)]).toEqual(['browser-old', 'browser-insecure']);
  });

  it.each([
    [true, 'passed'],
    [false, 'storage-not-persistent'],
  ])('report storage with persistence %s as %s, and leave nothing behind', async (isGranted, expected) => {
    vi.stubGlobal('navigator', { storage: { persist: () => Promise.resolve(isGranted) } });
    expect(await checkStorage()).toBe(expected);
    expect(await indexedDB.databases()).toEqual([]);
  });

  it('fail without throwing if the browser lacks an API', async () => {
    vi.stubGlobal('indexedDB', undefined);
    const found = await Promise.all([checkStorage(), checkLink(), storeForOfflineUse()]);
    expect(found).toEqual(['storage-failed', 'link-failed', 'offline-failed']);
  });

  it.each([
    ['17_5', false, 'passed'],
    ['17_5', true, 'screen-may-lock'],
    ['18_4', true, 'passed'],
  ])('report a wake lock on iOS %s, installed: %s, as %s', async (version, standalone, expected) => {
    vi.stubGlobal('navigator', { userAgent: `(iPhone; CPU iPhone OS ${version} like Mac OS X)`, standalone });
    expect(await checkScreen({ acquire: () => Promise.resolve(true) })).toBe(expected);
  });

  it('pass the offline check only if the API is unreachable', async () => {
    vi.stubGlobal('navigator', { serviceWorker: { controller: {} } });
    vi.stubGlobal('fetch', () => Promise.resolve(new Response('', { status: 503 })));
    expect(await checkOpenedOffline()).toBe('offline-still-online');
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('offline')));
    expect(await checkOpenedOffline()).toBe('offline-passed');
  });
});

describe('the results', () => {
  it('survive a reload, except for checks that were running', () => {
    const before = new CheckResults(() => {});
    before.set('sound', 'passed');
    before.set('camera', 'camera-searching');
    const after = new CheckResults(() => {});
    expect([after.get('sound'), after.get('camera')]).toEqual(['passed', 'untested']);
  });

  it('say what to do about every problem', () => {
    const problems = Object.values(outcomes).filter(({ status }) => ['failed', 'warning'].includes(status));
    expect(problems.map((problem) => problem.describe())).not.toContain('');
  });

  it.each<CheckStatus>(['passed', 'untested', 'waiting', 'warning', 'failed'])(
    'are %s overall if the worst check is',
    (status) => expect(summarise(['passed', status]).status).toBe(status),
  );
});
