import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { BadgeReprinter, canReprintBadge } from '../../src/tallying/scanner/history/badge-reprinter';

const shown = vi.hoisted(() => new Map<string, () => string>());

vi.mock('../../src/tallying/scanner/ui/notices', () => ({
  notices: {
    show: (id: string, { text }: { text: () => string }) => shown.set(id, text),
    hide: (id: string) => shown.delete(id),
  },
  showDismissibleNotice: (id: string, text: () => string) => shown.set(id, text),
}));

const requestIds: string[] = [];
const queued = () => Response.json({ err: 0, data: { jobId: 'job' } });
const getNotices = () => [...shown.values()].map((text) => text());

function respondWith(respond: () => Response): void {
  vi.stubGlobal('fetch', (_: string, init: RequestInit) => {
    requestIds.push((JSON.parse(init.body as string) as { requestId: string }).requestId);
    return Promise.resolve().then(respond);
  });
}

beforeEach(() => {
  vi.useFakeTimers();
  requestIds.length = 0;
  shown.clear();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('BadgeReprinter', () => {
  it('says that it is offline, and repeats the same request on the next tap', async () => {
    const reprinter = new BadgeReprinter('reader');
    respondWith(() => {
      throw new TypeError('Failed to fetch');
    });
    await reprinter.reprint('ada');
    expect(getNotices()).toEqual(['No connection. Reprint the badge when you are back online.']);

    respondWith(queued);
    await reprinter.reprint('ada');

    expect(getNotices()).toEqual(['Badge sent to the printer.']);
    expect(requestIds[1]).toBe(requestIds[0]);
  });

  it('prints one badge for a double tap, and another for a later tap', async () => {
    const reprinter = new BadgeReprinter('reader');
    respondWith(queued);

    await reprinter.reprint('ada');
    await reprinter.reprint('ada');
    vi.runAllTimers();
    expect(getNotices()).toEqual([]);
    await reprinter.reprint('ada');

    expect(requestIds[1]).toBe(requestIds[0]);
    expect(requestIds[2]).not.toBe(requestIds[0]);
  });

  it.each([
    [409, 'terminal_offline', 'The print terminal is offline.'],
    [409, 'printer_out_of_paper', 'out of paper'],
    [409, 'printer_stopped', 'has stopped'],
    [409, 'not_checked_in', 'has not synced yet'],
    [409, 'badge_printer_none', 'no longer prints badges'],
    [429, 'too_many_requests', 'Too many badges'],
    [403, 'reader_expired', 'has expired'],
  ])('explains %i %s', async (status, code, expected) => {
    respondWith(() => Response.json({ err: 1, err_class: code }, { status }));

    await new BadgeReprinter('reader').reprint('ada');

    expect(getNotices()).toEqual([expect.stringContaining(expected)]);
  });
});

describe('canReprintBadge', () => {
  it.each([
    ['admitted', false, true],
    ['duplicate', false, true],
    ['admitted', true, false],
    ['left', false, false],
    ['revoked', false, false],
    ['unconfirmed', false, false],
  ] as const)('for %s (undone: %s) is %s', (answer, isUndone, expected) => {
    expect(canReprintBadge({ answer, isUndone })).toBe(expected);
  });
});
