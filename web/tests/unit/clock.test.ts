import { expect, it } from 'vitest';
import { estimateOffsetAfterJump } from '../../src/tallying/common/clock';

it.each([
  ['a fast clock that is corrected', -7200, -7200, 0],
  ['a slow clock that is corrected by hand', 7200, 7170, 30],
  ['a right clock that is set back', 0, -3600, 3600],
  ['a short sleep', 0, 60, 0],
  ['a sleep with a slow clock', 7200, 600, 7200],
])('the offset after %s', (_, offset, jump, expected) => {
  expect(estimateOffsetAfterJump(offset, jump)).toBe(expected);
});

it('keeps the offset when the clock is set forward and back again', () => {
  expect(estimateOffsetAfterJump(0, -86_390, [60, 86_400])).toBe(0);
});
