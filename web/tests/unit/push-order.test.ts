import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { getReplacementOptions, parsePushPayload, type PushPayload } from '../../src/notifications/push/push';
import { createOrderedDisplay } from '../../src/notifications/push/push-order';

const stored = new Map<string, string>();
/** The displayed notifications by tag, with the one that alerted last at the end. */
const tray = new Map<string, string | undefined>();

beforeEach(() => {
  stored.clear();
  tray.clear();
  vi.stubGlobal('caches', {
    match: (key: string) => (stored.has(key) ? new Response(stored.get(key)) : undefined),
    open: () => ({ put: async (key: string, response: Response) => stored.set(key, await response.text()) }),
  });
});
afterEach(() => void vi.unstubAllGlobals());

function show(payload: PushPayload | null): Promise<void> {
  if (payload?.id === 'bad') return Promise.reject(new Error('Not shown.'));
  const { tag, renotify } = getReplacementOptions(payload);
  if (renotify) tray.delete(tag);
  tray.set(tag, payload?.summary);
  return Promise.resolve();
}

const startWorker = (isPublic = true) =>
  createOrderedDisplay({ isPublic, show, loadLanguage: () => Promise.resolve() });

const push = (id: string, timestamp: number, topicId?: string, tag?: string) =>
  parsePushPayload(JSON.stringify({ id, summary: id, timestamp, topicId, tag }));

test.each(['123', '132', '213', '231', '312', '321'])('the burst %s ends with the newest', async (order) => {
  const display = startWorker();
  await Promise.all(order.split('').map((id) => display(push(id, Number(id), 'etel'))));
  expect([tray.size, [...tray.values()].at(-1)]).toEqual([3, '3']);
});

test.each([
  ['etel', 'etel', ['Earlier message: open', 'closed']],
  [undefined, 'etel', ['Earlier message: open', 'closed']],
  ['etel', undefined, ['Earlier message: open', 'closed']],
  ['etel', 'vilaine', ['open']],
])(
  'after a restart and a dismissed message to %s, an older one to %s shows %j',
  async (first, late, shown) => {
    await startWorker()(push('closed', 2, first));
    tray.clear();
    await startWorker()(push('open', 1, late));
    expect([...tray.values()]).toEqual(shown);
  },
);

test('an expired message is not shown again on top of an older one', async () => {
  const reminder = { id: 'bin', summary: 'bin', timestamp: 2, validTo: '2001-01-01T00:00:00Z' };
  await startWorker()(parsePushPayload(JSON.stringify(reminder)));
  tray.clear();
  await startWorker()(push('works', 1));
  expect([...tray.values()]).toEqual(['Earlier message: works']);
});

test('a personal message is neither replaced by an older one nor stored', async () => {
  await startWorker(false)(push('refused', 2, undefined, 'topic:permit'));
  await startWorker(false)(push('granted', 1, undefined, 'topic:permit'));
  expect([...tray.values()]).toEqual(['refused', 'Earlier message: granted']);
  expect([...stored.values()].join()).not.toContain('refused');
});

test('a failure, a wrong clock, a copy and blocked storage do not affect other messages', async () => {
  vi.stubGlobal('caches', undefined);
  const pushes = [push('bad', 1e12), push('closed', 2), push('closed', 2), push('open', 1)];
  await Promise.allSettled(pushes.map(startWorker()));
  expect([...tray.values()]).toEqual(['Earlier message: open', 'closed']);
});
