import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { getApiTime, request } from '../../src/shared/network/http';
import { OutageNotice } from '../../src/shared/network/outage-notice';

const start = new Date(2026, 10, 23, 10, 42);

let notice: OutageNotice;

function poll(url: string, answer: Promise<Response>): Promise<unknown> {
  vi.stubGlobal('fetch', () => answer);
  return request(url, { isPoll: true });
}

const respond = (status: number, headers = {}) => Promise.resolve(new Response('{}', { status, headers }));

beforeEach(() => {
  vi.useFakeTimers({ now: start });
  vi.stubGlobal('navigator', { onLine: true, languages: ['en-GB'] });
  notice = new OutageNotice(() => undefined);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('says after three seconds that a poll is silent, and since when the page is out of date', async () => {
  await poll('/state', respond(200));
  await vi.advanceTimersByTimeAsync(120_000);
  let answer: (response: Response) => void = () => undefined;
  const late = poll('/state', new Promise((resolve) => (answer = resolve)));

  await vi.advanceTimersByTimeAsync(2_900);
  expect(notice.describe()).toBe('');
  await vi.advanceTimersByTimeAsync(100);
  expect(notice.describe()).toMatch(/^No answer yet\..* Not updated since 10:42\./);

  answer(await respond(200));
  await late;
  expect(notice.describe()).toBe('');
});

it('blames the device only if it knows that it is offline', async () => {
  await poll('/state', Promise.reject(new TypeError('Failed to fetch')));
  expect(notice.outage).toBe('unreachable');

  vi.stubGlobal('navigator', { onLine: false });
  await poll('/state', Promise.reject(new TypeError('Failed to fetch')));
  expect(notice.outage).toBe('offline');
});

it('keeps reporting a route’s fault while another route answers', async () => {
  await poll('/from-the-database', respond(503));
  await poll('/from-memory', respond(200));
  expect(notice.outage).toBe('service');

  await poll('/from-the-database', respond(200));
  expect(notice.outage).toBeNull();
});

it('forgets the fault of a route that is no longer polled', async () => {
  await poll('/deleted-file', respond(503));
  await vi.advanceTimersByTimeAsync(11_000);
  await poll('/other-file', respond(200));
  expect(notice.outage).toBeNull();
});

it('takes the time from the API if the device’s date is wrong', async () => {
  const later = new Date(2027, 11, 28, 10, 42);
  await poll('/state', respond(200, { date: later.toUTCString() }));
  expect(getApiTime()).toBe(later.getTime());

  await poll('/state', respond(200, { date: new Date(start.getTime() - 1_000).toUTCString() }));
  expect(getApiTime()).toBe(start.getTime());
});
