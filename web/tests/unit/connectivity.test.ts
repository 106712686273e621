import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  ConnectivityTracker,
  type Connectivity,
} from '../../src/tallying/scanner/session/connectivity-tracker';
import { SyncLoop } from '../../src/tallying/sync/sync-loop';
import { fetchCertificates } from '../../src/tallying/api/certificate-requests';
import { silenceMs } from '../../src/tallying/api/request';
import { getBackoffMs, type SyncResult } from '../../src/tallying/sync/sync';

describe('backoffMs', () => {
  it('grows, is capped, and differs between phones', () => {
    const highest = [1, 2, 3, 10, 1000].map((failures) => getBackoffMs(failures, () => 1));
    expect(highest).toEqual([2_000, 4_000, 8_000, 120_000, 120_000]);
    expect(getBackoffMs(3, () => 0)).toBe(4_000);
  });
});

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  vi.stubGlobal('self', globalThis);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('LinkState', () => {
  const network = (onLine: boolean) => vi.stubGlobal('navigator', { onLine });
  let seen: Connectivity[];
  let link: ConnectivityTracker;

  beforeEach(() => {
    network(true);
    seen = [];
    link = new ConnectivityTracker((state) => seen.push(state));
  });

  it('skips the API after two timeouts until it answers', () => {
    link.recordResult('unknown');
    expect(link.isKnownToBeDown).toBe(false);
    link.recordResult('unknown');
    expect(link.isKnownToBeDown).toBe(true);
    vi.advanceTimersByTime(3_600_000);
    link.handleNetworkChange();
    link.recordResult('busy');
    expect(link.isKnownToBeDown).toBe(true);
    link.recordResult('ok');
    expect(link.isKnownToBeDown).toBe(false);
    expect(seen.at(-1)).toBe('online');
    link.recordResult('unknown');
    expect(link.isKnownToBeDown).toBe(false);
  });

  it('skips the API after one unanswered question until it answers', () => {
    link.recordUnansweredQuestion();
    expect([link.status, link.isKnownToBeDown]).toEqual(['slow', true]);
    link.recordResult('synced');
    expect([link.status, link.isKnownToBeDown]).toEqual(['online', false]);
  });

  it('skips the API after a network error until a request succeeds', () => {
    link.recordResult('offline');
    expect([link.status, link.isKnownToBeDown]).toEqual(['offline', true]);
    vi.advanceTimersByTime(11_000);
    expect(link.isKnownToBeDown).toBe(false);
    link.recordResult('offline');
    link.recordResult('ok');
    expect([link.status, link.isKnownToBeDown]).toEqual(['online', false]);
  });

  it('reports an overdue response until it arrives', async () => {
    let respond!: (response: Response) => void;
    vi.stubGlobal('fetch', () => new Promise((resolve) => (respond = resolve)));
    const reply = fetchCertificates('reader', undefined);
    expect(link.status).toBe('online');
    vi.advanceTimersByTime(silenceMs);
    expect([link.status, link.isKnownToBeDown]).toEqual(['slow', false]);
    respond(new Response('{}'));
    await reply;
    expect(link.status).toBe('online');
  });

  it('is offline without a network and retries when it returns', () => {
    network(false);
    link.handleNetworkChange();
    expect([link.status, link.isKnownToBeDown]).toEqual(['offline', true]);
    network(true);
    link.handleNetworkChange();
    expect(link.isKnownToBeDown).toBe(false);
  });
});

describe('SyncLoop', () => {
  const settle = () => vi.advanceTimersByTimeAsync(0);

  function start(results: SyncResult[]) {
    const startedAt: number[] = [];
    const loop = new SyncLoop(
      () => Promise.resolve(results[Math.min(startedAt.push(Date.now()), results.length) - 1]!),
      () => {},
    );
    return { loop, startedAt };
  }

  it('coalesces requests made during a sync into one more sync', async () => {
    const { loop, startedAt } = start([{ kind: 'synced', unconfirmedCount: 0 }]);
    for (let i = 0; i < 5; i++) loop.requestSync();
    await settle();
    expect(startedAt).toEqual([0, 0]);
    await vi.advanceTimersByTimeAsync(30_000);
    expect(startedAt).toEqual([0, 0, 30_000]);
  });

  it('does not report a failure of this device as one of the API', async () => {
    const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
    const onChange = vi.fn();
    new SyncLoop(() => Promise.reject(new Error('storage')), onChange).requestSync();
    await settle();
    logged.mockRestore();
    expect(onChange.mock.calls).toEqual([[null], [null]]);
  });

  it('backs off after each failure and honours Retry-After', async () => {
    const { loop, startedAt } = start([
      { kind: 'offline' },
      { kind: 'offline' },
      { kind: 'unknown', retryAfterSeconds: 300 },
      { kind: 'synced', unconfirmedCount: 0 },
    ]);
    loop.requestSync();
    await vi.advanceTimersByTimeAsync(340_000);
    const delays = startedAt.slice(1).map((at, i) => at - startedAt[i]!);
    expect(delays[0]).toBeLessThanOrEqual(2_000);
    expect(delays[1]).toBeGreaterThanOrEqual(2_000);
    expect(delays[2]).toBe(300_000);
    expect(delays[3]).toBe(30_000);
  });
});
