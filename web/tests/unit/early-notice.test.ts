import { beforeEach, describe, expect, it, vi } from 'vitest';
import { EarlyNotice } from '../../src/tallying/scanner/status/early-notice';

const shown = vi.hoisted(() => new Set<string>());

vi.mock('../../src/tallying/scanner/ui/notices', () => ({
  notices: { hide: (id: string) => shown.delete(id) },
  showDismissibleNotice: (id: string) => shown.add(id),
}));

const reader = { tally: true, direction: 'entry', earlyUntil: 100 } as const;

describe('the warning before the event', () => {
  beforeEach(() => shown.clear());

  it('goes away when attendees may arrive', () => {
    const notice = new EarlyNotice();
    notice.render(reader, 99);
    expect([...shown]).toEqual(['early']);
    notice.render(reader, 100);
    expect(shown.size).toBe(0);
  });

  it('stays dismissed', () => {
    const notice = new EarlyNotice();
    notice.render(reader, 1);
    shown.clear();
    notice.render(reader, 2);
    expect(shown.size).toBe(0);
  });

  it.each([{ tally: false }, { direction: 'exit' }, { earlyUntil: undefined }] as const)(
    'is not shown with %o',
    (settings) => {
      new EarlyNotice().render({ ...reader, ...settings }, 1);
      expect(shown.size).toBe(0);
    },
  );
});
