import 'fake-indexeddb/auto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { saveDeviceRegistration } from '../../src/notifications/push/push';

vi.mock('virtual:catalogs/notifications', () => ({ default: {} }));

// A static import would check the worker's code against the types of a page.
const { listenToPushMessages } = await vi.importActual<{ listenToPushMessages: () => void }>(
  '../../src/notifications/service-worker/push',
);

type Listener = (event: unknown) => void;

const listeners = new Map<string, Listener>();
/** The data of the displayed notifications, by title. */
const tray = new Map<string, unknown>();
let answerUnread: () => Promise<Response>;

const setUnread = (...ids: string[]) => (answerUnread = () => Promise.resolve(Response.json({ items: ids })));

function receive(id: string): Promise<void> {
  return new Promise((resolve) => {
    const data = { text: () => JSON.stringify({ id, summary: id }) };
    listeners.get('push')?.({ data, waitUntil: resolve });
  });
}

beforeEach(async () => {
  tray.clear();
  vi.stubGlobal('self', {
    location: new URL('https://portal.example.org'),
    addEventListener: (type: string, listener: Listener) => listeners.set(type, listener),
    registration: {
      showNotification: (title: string, { data }: { data: unknown }) => tray.set(title, data),
      getNotifications: () => [...tray].map(([title, data]) => ({ data, close: () => tray.delete(title) })),
    },
  });
  vi.stubGlobal('navigator', { locks: { request: (_: string, act: () => Promise<unknown>) => act() } });
  vi.stubGlobal('fetch', (url: string) =>
    url.endsWith('/unread') ? answerUnread() : Promise.resolve(new Response(null, { status: 204 })),
  );
  await saveDeviceRegistration({ base: 'https://counter.example.org', id: 'd1', token: 'usr_x', key: 'AA' });
  listenToPushMessages();
  setUnread('read', 'unread');
  await receive('read');
  await receive('unread');
});
afterEach(() => void vi.unstubAllGlobals());

test('a push closes what is no longer unread, but not the portal’s own notifications', async () => {
  tray.set('own', { id: 'own' });
  setUnread('unread', 'new');
  await receive('new');
  expect([...tray.keys()]).toEqual(['unread', 'own', 'new']);
});

test('a burst of pushes that were all read leaves one notification visible', async () => {
  setUnread();
  await Promise.all(['a', 'b', 'c'].map(receive));
  expect(tray.size).toBe(1);
});

test.each([
  ['no answer', () => Promise.reject(new TypeError('no network'))],
  ['an error', () => Promise.resolve(Response.json({ items: [] }, { status: 503 }))],
  ['a captive portal', () => Promise.resolve(new Response('<html>'))],
])('%s from the API closes nothing', async (_, answer) => {
  answerUnread = answer;
  await receive('new');
  expect([...tray.keys()]).toEqual(['read', 'unread', 'new']);
});
