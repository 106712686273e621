import { afterEach, expect, test, vi } from 'vitest';
import { throttle } from '../../src/tallying/scanner/session/throttle';

afterEach(() => vi.useRealTimers());

test('runs at once, and combines later calls into one run at the end of the interval', () => {
  vi.useFakeTimers();
  const action = vi.fn();
  const request = throttle(1000, action);

  for (let call = 0; call < 5; call++) request();
  expect(action).toHaveBeenCalledTimes(1);

  vi.advanceTimersByTime(10_000);
  expect(action).toHaveBeenCalledTimes(2);
});
