import {
  decodeBase64Url,
  flushOutbox,
  deleteDeviceRegistration,
  saveDeviceRegistration,
  openPushDatabase,
  toHttpUrl,
  loadDeviceRegistration,
  parsePushPayload,
  addToOutbox,
  reportNotificationStatus,
} from '../../src/notifications/push/push';
import 'fake-indexeddb/auto';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { getTestOutcome } from '../../src/notifications/inbox/devices-view';
import { listSenders } from '../../src/notifications/inbox/preferences-view';

describe('a push payload', () => {
  it('is parsed without its optional fields', () => {
    expect(parsePushPayload('{"id":"n1","summary":"Ready"}')).toEqual({
      id: 'n1',
      tag: 'n1',
      topicId: null,
      isRepeated: false,
      summary: 'Ready',
      body: '',
      url: null,
      icon: null,
      image: null,
      locale: '',
      actions: [],
    });
    const whole = parsePushPayload(
      '{"id":"n1","tag":"topic:t","url":"/x","actions":[{"action":"ack","title":"OK"},{"action":"go"},7]}',
    );
    expect(whole?.tag).toBe('topic:t');
    expect(whole?.actions).toEqual([{ action: 'ack', title: 'OK', url: null }]);
  });

  it.each(['', 'null', '7', '[]', '{}', '{"id":7}', '{"id":', '"id"'])(
    'is rejected if malformed: %s',
    (text) => {
      expect(parsePushPayload(text)).toBeNull();
    },
  );

  it('opens only HTTP and HTTPS URLs', () => {
    const base = 'https://portal.example.org/a/';
    expect(toHttpUrl('/b', base)).toBe('https://portal.example.org/b');
    expect(toHttpUrl('https://other.example.org/', base)).toBe('https://other.example.org/');
    for (const url of ['javascript:alert(1)', 'data:text/html,x', 'file:///etc/passwd', 'http://', null]) {
      expect(toHttpUrl(url, base)).toBeNull();
    }
  });

  it('decodes base64url keys', () => {
    expect([...decodeBase64Url('_-8A')]).toEqual([255, 239, 0]);
  });
});

describe('a status report', () => {
  const answers: (number | 'none')[] = [];
  const asked: { readonly url: string; readonly token: string | null }[] = [];

  beforeEach(async () => {
    answers.length = asked.length = 0;
    vi.stubGlobal('navigator', {
      ...navigator,
      locks: { request: (_: string, act: () => Promise<unknown>) => act() },
    });
    vi.stubGlobal('fetch', (url: string, { headers }: RequestInit) => {
      asked.push({ url, token: new Headers(headers).get('Authorization') });
      const answer = answers.shift() ?? 204;
      return answer === 'none'
        ? Promise.reject(new TypeError('no network'))
        : Promise.resolve(new Response(null, { status: answer }));
    });
    await saveDeviceRegistration({
      base: 'https://counter.example.org',
      id: 'd1',
      token: 'usr_x',
      key: 'AA',
    });
  });

  afterEach(async () => {
    vi.unstubAllGlobals();
    await deleteDeviceRegistration();
  });

  it('is sent immediately', async () => {
    expect(await reportNotificationStatus('n 1', 'ack')).toBe(true);
    expect(asked).toEqual([
      { url: 'https://counter.example.org/push/notifications/n%201/ack', token: 'Bearer usr_x' },
    ]);
  });

  it.each(['none', 500, 503, 429, 408] as const)('is retried in order after %s', async (answer) => {
    answers.push(answer, answer);
    expect(await reportNotificationStatus('n1', 'shown')).toBe(false);
    expect(await reportNotificationStatus('n1', 'ack')).toBe(false);
    expect(asked).toHaveLength(2);
    expect(await flushOutbox()).toBe(true);
    expect(asked.slice(2).map(({ url }) => url.split('/').pop())).toEqual(['shown', 'ack']);
  });

  it('is not retried after a rejection', async () => {
    answers.push(404);
    expect(await reportNotificationStatus('n1', 'ack')).toBe(true);
    expect(await (await openPushDatabase()).count('outbox')).toBe(0);
  });

  it('is dropped when the device is no longer registered', async () => {
    answers.push('none', 401);
    await reportNotificationStatus('n1', 'ack');
    expect(await flushOutbox()).toBe(true);
    expect(await loadDeviceRegistration()).toBeUndefined();
    expect(await (await openPushDatabase()).count('outbox')).toBe(0);
  });

  it('is dropped, oldest first, when the outbox is full', async () => {
    for (let i = 0; i < 510; i++) await addToOutbox({ path: `/${i}`, body: null });
    const kept = await (await openPushDatabase()).getAll('outbox');
    expect(kept).toHaveLength(500);
    expect(kept[0]?.path).toBe('/10');
  });
});

describe('the page', () => {
  it('shows the outcome of a test notification', () => {
    const delivery = { deviceId: 'd', state: 'sent', lastStatus: 201, shown: null } as const;
    expect(getTestOutcome(undefined)).toBe('pending');
    expect(getTestOutcome(delivery)).toBe('sent');
    expect(getTestOutcome({ ...delivery, state: 'gone' })).toBe('gone');
    expect(getTestOutcome({ ...delivery, shown: '2026-01-01T00:00:00Z' })).toBe('shown');
  });

  it('lists the services that have sent notifications or are muted', () => {
    const notice = {
      id: 'n',
      summary: '',
      body: '',
      url: null,
      locale: null,
      created: '',
      acked: false,
    };
    const notices = ['permits', 'test', 'permits', 'élus'].map((origin) => ({ ...notice, origin }));
    expect(listSenders(notices, ['library', 'permits'])).toEqual(['élus', 'library', 'permits']);
  });
});
