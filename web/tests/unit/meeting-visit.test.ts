import { afterEach, describe, expect, it, vi } from 'vitest';
import { trackVisit } from '../../src/meetings/visit';

function openPage(hidden: boolean) {
  const page = new EventTarget();
  const calls: string[] = [];
  vi.useFakeTimers();
  vi.stubGlobal('document', { hidden });
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page));
  trackVisit(
    () => calls.push('report'),
    () => calls.push('leave'),
  );
  return { calls, fire: (type: string) => page.dispatchEvent(new Event(type)) };
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('a visit to the lobby', () => {
  it.each([
    ['a scanner', false, 5_000, []],
    ['a prerendered page', true, 60_000, []],
    ['a guest who only reads', false, 30_000, ['report', 'report', 'leave']],
  ])('is reported as expected for %s', (_, hidden, ms, expected) => {
    const { calls, fire } = openPage(hidden);
    vi.advanceTimersByTime(ms);
    fire('pagehide');
    expect(calls).toEqual(expected);
  });

  it('begins at the first key or touch', () => {
    const { calls, fire } = openPage(false);
    fire('keydown');
    fire('pointerdown');
    expect(calls).toEqual(['report']);
  });
});
